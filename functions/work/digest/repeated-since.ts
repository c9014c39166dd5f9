import { isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { finalResults, isUndecided, listWaitingIds } from "#functions/votes/results/results.rules.ts";
import { isRepeatOf } from "#functions/votes/session/meeting/repeat.rules.ts";
import { isVoteAtMeeting } from "#functions/votes/session/schedule.rules.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { tellsOfUndecidedDossier } from "./stored-notice.rules.ts";

type RepeatDeps = Pick<Deps, "nominations" | "sessions">;

/**
 * Whether a held email says that a vote had no result, although its repeat has one by now, or the meeting is voting
 * again. That repeat usually spans noon, when the held emails leave, and its count sends emails of its own.
 */
export async function isRepeatedSince(deps: RepeatDeps, record: MailRecord): Promise<boolean> {
  const [subjectId] = record.about;
  if (subjectId === undefined) return false;

  const tellsOfCount = record.kind === "result-told" || record.kind === "session-announced";
  if (tellsOfCount) return isVoteRepeated(deps, subjectId, record.at);

  return tellsOfUndecidedDossier(record) && isDossierVotedOnAgain(deps, subjectId, record.at);
}

async function isVoteRepeated({ sessions }: RepeatDeps, sessionId: string, at: Instant): Promise<boolean> {
  const failed = await sessions.find(sessionId);
  if (!failed || !isUndecided(finalResults(failed))) return false;

  const waitingIds = listWaitingIds(failed);
  const { sessions: repeats } = await sessions.listByBody(failed, (vote) => isRepeatOf(failed, vote, waitingIds));
  return repeats.some((repeat) => (isSessionUnfinished(repeat) ? isAtSameMeeting(repeat, at) : hasDecided(repeat)));
}

const isAtSameMeeting = (vote: SessionSummary, at: Instant): boolean =>
  isVoteAtMeeting(vote) && vote.opensAt > at && toLocalDate(vote.opensAt) === toLocalDate(at);

const hasDecided = (vote: Session): boolean => vote.state === "announced" && !isUndecided(finalResults(vote));

async function isDossierVotedOnAgain({ nominations, sessions }: RepeatDeps, id: string, at: Instant): Promise<boolean> {
  const nomination = await nominations.find(id);
  if (!nomination) return false;
  // Leaving the vote resets `since`.
  if (nomination.since > at) return true;

  const running = await sessions.listInProgress([{ seasonId: nomination.seasonId, body: "council" }]);
  return running.some((vote) => isAtSameMeeting(vote, at) && isOnList(vote, nomination));
}
