import { citeProvinceSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import { formatCurrentEnding, nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import {
  formatAnswerCitation,
  formatSubmissionName,
  submissionFactMessages,
} from "#functions/nominations/dossier/submission-facts.messages.ts";
import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isPaperAward } from "#schemas/catalogue/awards.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding, citeGrantorAnswer } from "#schemas/rules/award-standing.rules.ts";
import type { NominationView } from "./status.rules.ts";
import { traceMessages } from "./trace/trace.messages.ts";

/** Renders what the holder can do with a dossier that awaits its submission. */
export function DispatchActions({ nomination, trace }: NominationView) {
  const { language } = usePageContext();
  if (!trace?.isHolder) return null;

  const messages = traceMessages[language].dispatch;
  const query = new URLSearchParams({
    alliance: nomination.allianceId,
    season: nomination.seasonId,
    kind: nomination.award === "COMMENDATION" ? "decision" : "proposal",
    ...(isPaperAward(nomination.award) && { to: "national" }),
  });
  return (
    <div class="acts">
      <ButtonLink href={`${routes.submissions()}?${query.toString()}`}>{messages.send}</ButtonLink>
      <form method="post" action={routes.openTask()}>
        <CsrfField />
        <input type="hidden" name="task" value="reconsider" />
        <input type="hidden" name="subject" value={nomination.id} />
        <Button kind="secondary">{messages.reconsider}</Button>
      </form>
    </div>
  );
}

/** Renders to whom a nomination was sent, and then what they answered. */
export function Proposed({ nomination, is }: NominationView) {
  const { language } = usePageContext();
  const { voidedGrantId } = nomination;
  const submission = citeProvinceSubmission(nomination);
  const recorded = citeGrantorAnswer(nomination);
  // A decision is its own answer, and its corrected number holds for a line that the correction left out too.
  const answer = recorded && submission?.kind === "decision" ? submission : recorded;
  const { grantedNext, notGrantedNext, voidedNext, voidedWhy } = submissionFactMessages[language];
  const title = formatCurrentEnding(nomination, language);

  if (answer && voidedGrantId !== undefined) {
    const mayReadWhy = is.desk || is.reviewer || (is.owner && !is.writer);
    return (
      <Notice kind="warning" title={title}>
        <p>{formatAnswerCitation(answer, language)}.</p>
        <p>{voidedNext}</p>
        {mayReadWhy && (
          <p class="action">
            <a href={routes.earlierAward(voidedGrantId)}>{voidedWhy}</a>
          </p>
        )}
      </Notice>
    );
  }

  const isHeld = awardStanding(nomination).state === "held";
  const answeredNext = isHeld ? grantedNext : notGrantedNext;
  return (
    <Notice kind={isHeld ? "done" : "info"} title={title}>
      {answer ? (
        <p>{formatAnswerCitation(answer, language)}.</p>
      ) : (
        submission && <p>{formatSubmissionName(submission, language)}.</p>
      )}
      <p>{answer ? answeredNext : nominationMessages[language].endedNext.proposed}</p>
    </Notice>
  );
}
