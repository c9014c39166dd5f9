import { awardeeMessages } from "#functions/decisions/awardees/awardees.messages.ts";
import { Ceremony } from "#functions/platform/components/documents/ceremony.tsx";
import { CertificateMiniature } from "#functions/platform/components/documents/certificate.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { issuedMessages } from "#functions/platform/messages/issued.messages.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import type { NominationView } from "./status.rules.ts";

type Props = NominationView & {
  readonly award: NonNullable<NominationView["award"]>;
  /** What staff read instead of congratulations. */
  readonly summary?: { readonly caption: string; readonly lead: string } | undefined;
};

export function AwardCeremony({ nomination, award, summary }: Props) {
  const { language } = usePageContext();
  const messages = issuedMessages[language];
  const { number, date, verifyUrl } = award.certificate;
  return (
    <>
      <Ceremony
        caption={summary?.caption ?? messages.congratulations}
        title={printedNominee(nomination).name}
        lead={summary?.lead ?? messages.awarded(getAward(nomination.award).name[language])}
        facts={[
          { label: messages.number, value: formatDecisionNumber(number) },
          { label: messages.date, value: formatShortDate(date) },
        ]}
        miniature={<CertificateMiniature {...award} />}
      >
        <ButtonLink href={routes.nominationCertificatePdf(nomination.id)} download>
          {messages.downloadCertificate}
        </ButtonLink>
        {award.hasOthers && nomination.decisionId !== undefined && (
          <ButtonLink href={routes.decisionCertificatesPdf(nomination.decisionId)} kind="secondary" download>
            {messages.downloadOwnCertificates}
          </ButtonLink>
        )}
        {!summary && nomination.decisionId !== undefined && (
          <ButtonLink href={routes.decisionAwardeesSheet(nomination.decisionId)} kind="secondary" download>
            {awardeeMessages[language].download}
          </ButtonLink>
        )}
        <ButtonLink href={routes.verifyDecisionPdf(number, yearOf(date))} kind="secondary" download>
          {messages.downloadDecision}
        </ButtonLink>
        <ButtonLink href={new URL(verifyUrl).pathname} kind="secondary">
          {messages.verify}
        </ButtonLink>
      </Ceremony>
      {award.certificate.mode !== "mock" && <p class="hint">{messages.unsignedCertificate}</p>}
    </>
  );
}
