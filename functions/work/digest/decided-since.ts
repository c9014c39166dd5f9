import type { Deps } from "#functions/ports/deps.ts";
import { finalResults, isUndecided, listWaitingIds } from "#functions/votes/results/results.rules.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import { tellsOfUndecidedDossier } from "./stored-notice.rules.ts";

/** Whether a held email says that a vote had no result, although its repeat has one by now. */
export async function isDecidedSince(
  deps: Pick<Deps, "nominations" | "sessions">,
  record: MailRecord,
): Promise<boolean> {
  const [subjectId] = record.about;
  if (subjectId === undefined) return false;

  const tellsOfCount = record.kind === "result-told" || record.kind === "session-announced";
  if (tellsOfCount) return hasRepeatDecided(deps, subjectId);

  const nomination = tellsOfUndecidedDossier(record) ? await deps.nominations.find(subjectId) : undefined;
  // A dossier's time starts anew when it leaves the vote.
  return nomination !== undefined && nomination.since > record.at;
}

async function hasRepeatDecided({ sessions }: Pick<Deps, "sessions">, sessionId: string): Promise<boolean> {
  const failed = await sessions.find(sessionId);
  if (!failed || !isUndecided(finalResults(failed))) return false;

  const waitingIds = new Set(listWaitingIds(failed));
  const { sessions: repeats } = await sessions.listByBody(
    failed,
    ({ state, opensAt, listedIds = [] }) =>
      state === "announced" && opensAt > failed.opensAt && listedIds.some((id) => waitingIds.has(id)),
  );
  return repeats.some((repeat) => !isUndecided(finalResults(repeat)));
}
