import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findAmendmentObstacle, unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { awardeeMessages } from "../awardees/awardees.messages.ts";
import { grantsAwards } from "../awardees/awardees.rules.ts";
import { confirmCopyMessages } from "../external/confirm-copy.messages.ts";
import { signingMessages } from "../external/signing.messages.ts";
import { isSecondPerson } from "../external/signing.rules.ts";
import { replacementMessages } from "../replace/replacement.messages.ts";
import { hasFiledCopy } from "../replace/replacement.rules.ts";
import type { SignerReminderRefusal } from "../sign/signature-work.rules.ts";
import { decisionDetailMessages } from "./decision.messages.ts";
import { decisionListMessages } from "./decisions.messages.ts";

type Props = {
  readonly decision: Decision;
  readonly mayCancel?: boolean;
  readonly reminderRefusal?: SignerReminderRefusal | undefined;
};

/** Renders the desk's actions: remind or cancel before signing, amend once published. */
export const DecisionActions = ({ decision, mayCancel, reminderRefusal }: Props) => {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const { id, state, version, pending } = decision;
  // Both can last days: an approved decision may wait for a new certificate.
  if (state === "signing" || state === "approved") return null;
  if (state === "cancelled") {
    return decision.amends ? null : (
      <p>
        <a href={`${routes.decisions()}?season=${decision.seasonId}`}>{messages.drawUpAnother}</a>
      </p>
    );
  }
  if (state === "waiting" && reminderRefusal) {
    return (
      <p>
        {messages.noReminder[reminderRefusal]} {mayCancel && <a href={routes.decisionCancel(id)}>{messages.cancel}</a>}
      </p>
    );
  }
  if (state === "waiting") {
    return (
      <form class="confirm" method="post" action={routes.decisionRemind(id)}>
        <CsrfField />
        <input type="hidden" name="form" value={String(version)} />
        <p>{messages.remindNext}</p>
        <div class="acts">
          <Button>{messages.remind}</Button>
          {mayCancel && <a href={routes.decisionCancel(id)}>{messages.cancel}</a>}
        </div>
      </form>
    );
  }
  const replacing = replacementMessages[language];
  const obstacle = findAmendmentObstacle(decision);
  return (
    <section aria-labelledby="acts">
      <h2 id="acts">{messages.actsTitle}</h2>
      {obstacle === undefined ? (
        <>
          <p>{messages.actsLead}</p>
          <LinkList
            items={(["correct", "change", "revoke"] as const).map((act) => ({
              href: routes.decisionAmendment(id, act),
              title: messages.acts[act],
              hint: messages.hints[act],
            }))}
          />
        </>
      ) : (
        <p>
          {messages.blocked[obstacle]}{" "}
          {obstacle === "pending" && pending !== undefined && (
            <a href={routes.decision(pending)}>{messages.seePending}</a>
          )}
        </p>
      )}
      {hasFiledCopy(decision) && (
        <LinkList items={[{ href: routes.decisionReplace(id), title: replacing.title, hint: replacing.lead }]} />
      )}
    </section>
  );
};

export function SigningActions({ decision, mayCancel }: Props) {
  const { language, viewer } = usePageContext();
  const { id, external } = decision;
  const { title, filedTitle } = signingMessages[language];
  const mayConfirm = viewer && external?.filing && isSecondPerson(decision, external.filing, viewer.person);
  return (
    <div class="acts">
      {mayConfirm ? (
        <ButtonLink href={routes.decisionConfirm(id)}>{confirmCopyMessages[language].title}</ButtonLink>
      ) : (
        <ButtonLink href={routes.decisionIssue(id)}>{external?.filing ? filedTitle : title}</ButtonLink>
      )}
      {mayCancel && <a href={routes.decisionCancel(id)}>{decisionDetailMessages[language].cancel}</a>}
    </div>
  );
}

export function AwardeeDownloads({ decision }: Props) {
  const { language } = usePageContext();
  const count = unrevokedAwardees(decision).length;
  return grantsAwards(decision) && count > 0 ? (
    <>
      <ButtonLink href={routes.decisionAwardeesSheet(decision.id)} kind="secondary" download>
        {awardeeMessages[language].download}
      </ButtonLink>
      <ButtonLink href={routes.decisionCertificatesPdf(decision.id)} kind="secondary" download>
        {decisionListMessages[language].certificates(count)}
      </ButtonLink>
    </>
  ) : null;
}
