import { filesMessages } from "#functions/nominations/documents/files.messages.ts";
import { Bar } from "#functions/platform/components/bar.tsx";
import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import type { NominationView } from "../status.rules.ts";
import { draftMessages } from "./draft.messages.ts";
import { submitFormId } from "./text-rows.page.tsx";

type Props = NominationView & {
  readonly count: { readonly ready: number; readonly total: number } | undefined;
  /** Without the form, the button is a link to the final check. */
  readonly hasForm: boolean;
  /** Set for a draft that is submitted with this people list. */
  readonly listId: string | undefined;
  readonly isNext: boolean;
};

/** Keeps the progress and the submit button in view: beside the checklist, or at the foot of a phone. */
export function SubmitPanel(props: Props) {
  const { nomination, count } = props;
  const messages = draftMessages[usePageContext().language];
  const isReturned = nomination.state === "returned";
  return (
    <div class="submit-panel">
      <div>
        <p class="facts">{isReturned ? messages.notResubmitted : messages.notSubmitted}</p>
        {count && (
          <>
            <strong>
              {count.ready > 0 ? messages.ready(count.ready, count.total) : messages.toPrepare(count.total)}
            </strong>
            <Bar parts={[["agree", count.ready]]} whole={count.total} />
          </>
        )}
      </div>
      <SubmitButton {...props} />
      <StagesAhead {...props} />
    </div>
  );
}

function SubmitButton({ nomination, listId, hasForm, isNext }: Props) {
  const { language } = usePageContext();
  const messages = draftMessages[language];
  const label = nomination.state === "returned" ? messages.resubmit : messages.checkAndSubmit;
  const kind = isNext ? "primary" : "secondary";
  if (listId !== undefined)
    return (
      <ButtonLink kind={kind} href={routes.peopleList(listId)}>
        {filesMessages[language].backToList}
      </ButtonLink>
    );
  return hasForm ? (
    <Button kind={kind} form={submitFormId}>
      {label}
    </Button>
  ) : (
    <ButtonLink kind={kind} href={routes.nominationSubmit(nomination.id)}>
      {label}
    </ButtonLink>
  );
}

/** A returned dossier goes straight back to the stage that returned it. */
function StagesAhead({ nomination, trackSteps }: NominationView) {
  const { language } = usePageContext();
  const titles = trackSteps.flatMap(({ stage, state }) =>
    stage === "prepare" || state === "done" ? [] : [getStageTitles(stage, nomination).title[language]],
  );
  return titles.length === 0 ? null : (
    <div class="wide-only">
      <h2>{draftMessages[language].afterSubmit}</h2>
      <ol class="timeline">
        {titles.map((title) => (
          <li>{title}</li>
        ))}
      </ol>
    </div>
  );
}
