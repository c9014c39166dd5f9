import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { issuedMessages } from "#functions/platform/messages/issued.messages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";

/** One download for each decision that honours some of the nominees. */
export function CertificateLinks({ nominations }: { readonly nominations: readonly Nomination[] }) {
  const { language, mock } = usePageContext();
  const { downloadOwnCertificates: label, unsignedCertificate } = issuedMessages[language];
  const numbers = new Map(
    nominations.flatMap((one) =>
      one.decisionId !== undefined && awardStanding(one).state === "held"
        ? [[one.decisionId, one.decisionNumber] as const]
        : [],
    ),
  );
  return (
    <>
      {Array.from(numbers, ([id, number]) => (
        <p>
          <ButtonLink href={routes.decisionCertificatesPdf(id)} download>
            {numbers.size > 1 ? `${label} – ${number}` : label}
          </ButtonLink>
        </p>
      ))}
      {numbers.size > 0 && !mock && <p class="hint">{unsignedCertificate}</p>}
    </>
  );
}
