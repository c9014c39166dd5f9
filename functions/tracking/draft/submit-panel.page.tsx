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
  readonly isNext: boolean;
};

/** Keeps the progress and the submit button in view: beside the checklist, or at the foot of a phone. */
export function SubmitPanel(props: Props) {
  const { nomination, count, hasForm, isNext } = props;
  const messages = draftMessages[usePageContext().language];
  const isReturned = nomination.state === "returned";
  const label = isReturned ? messages.resubmit : messages.checkAndSubmit;
  const kind = isNext ? "primary" : "secondary";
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
      {hasForm ? (
        <Button kind={kind} form={submitFormId}>
          {label}
        </Button>
      ) : (
        <ButtonLink kind={kind} href={routes.nominationSubmit(nomination.id)}>
          {label}
        </ButtonLink>
      )}
      <StagesAhead {...props} />
    </div>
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
