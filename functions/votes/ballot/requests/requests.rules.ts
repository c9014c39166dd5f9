import { maxQuestionChars } from "#functions/nominations/questions/ask-forms.rules.ts";
import { requestMessages } from "#functions/nominations/questions/council-requests.messages.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";
import { voterPolicy } from "#schemas/catalogue/reminder-policy.ts";
import type { Id, Instant, Language } from "#schemas/primitives.ts";
import { remainingCandidates, withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";

export function requestForm(language: Language) {
  const { request: label, hint, error } = requestMessages[language];
  return defineForm(language, {
    request: field.prose({ label, hint, error, maxChars: maxQuestionChars, rows: 2 }),
  });
}

export type RequestObstacle = "closed" | "recused" | "withdrawn";

/** Says why a member cannot ask about a nominee. Whether the member has voted plays no part. */
export function findRequestObstacle(
  link: { readonly session: Session; readonly round: number; readonly voter: Voter },
  nominationId: Id,
  now: Instant,
): RequestObstacle | undefined {
  const { session, round, voter } = link;
  if (withdrawnIds(session).has(nominationId)) return "withdrawn";
  const isOnBallot = remainingCandidates(session, session.round).some(
    (candidate) => candidate.nominationId === nominationId,
  );
  if (!isOnBallot || session.state !== "open" || session.round !== round || session.closesAt <= now) return "closed";
  return voter.recusedFrom.includes(nominationId) ? "recused" : undefined;
}

const minSecondsBeforeReminder = 2 * 3_600;

/** The unit is reminded once, with the voters' next reminder. Undefined if the vote closes too soon. */
export function findReminderTime(closesAt: Instant, now: Instant): Instant | undefined {
  return voterPolicy.remindHoursBeforeClosing
    .map((hours) => addSeconds(closesAt, -hours * 3_600))
    .find((at) => at >= addSeconds(now, minSecondsBeforeReminder));
}
