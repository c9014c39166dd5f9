import type { Deps } from "#functions/ports/deps.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { listWaitingIds } from "../../results/results.rules.ts";
import { isRepeatOf } from "./repeat.rules.ts";

/** Loads the unfinished votes on the nominees that this one left undecided. */
export async function loadRunningRepeats(
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
): Promise<SessionSummary[]> {
  const waitingIds = listWaitingIds(session);
  if (waitingIds.length === 0) return [];

  const running = await sessions.listInProgress([session]);
  return running.filter((vote) => isRepeatOf(session, vote, waitingIds));
}
