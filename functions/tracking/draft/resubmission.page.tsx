import { listOpenFacts } from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { findDossierGaps, isOpenPoint } from "#functions/nominations/dossier/checklist.rules.ts";
import { replyForm } from "#functions/nominations/submit/reply-form.rules.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields } from "#functions/platform/forms/form.page.tsx";
import { routes } from "#schemas/routes/routes.ts";
import { FactConfirmationSection } from "../written-facts.page.tsx";
import type { DraftDocumentsProps } from "./draft-slot.page.tsx";
import { draftMessages } from "./draft.messages.ts";

/** Ends a returned dossier's page. While anything is open, its button leads to the final check. */
export function Resubmission(props: DraftDocumentsProps) {
  const { language } = usePageContext();
  const messages = draftMessages[language];
  const { nomination, checklist, uploadStatus } = props;
  const submitUrl = routes.nominationSubmit(nomination.id);
  const isReady =
    uploadStatus.pending.length === 0 &&
    findDossierGaps(checklist).length === 0 &&
    listOpenFacts(props.facts, props.files).length === 0 &&
    checklist.slots.every(({ refused }) => refused.length === 0) &&
    !checklist.isUnchangedSinceVote &&
    !nomination.returnReasons.some((point) => isOpenPoint(checklist, point));
  return (
    <>
      <FactConfirmationSection {...props} />
      <h2>{messages.notResubmitted}</h2>
      <p>{messages.notResubmittedNext}</p>
      {isReady ? (
        <ConfirmStep action={submitUrl} submitLabel={messages.resubmit} values={{ seen: String(nomination.version) }}>
          <FormFields form={replyForm(language).blank({ reply: nomination.press?.reply })} />
        </ConfirmStep>
      ) : (
        <div class="acts">
          <ButtonLink href={submitUrl} kind="secondary">
            {messages.resubmit}
          </ButtonLink>
        </div>
      )}
    </>
  );
}
