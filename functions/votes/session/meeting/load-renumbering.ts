import type { Deps } from "#functions/ports/deps.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { findRenumbering, findRepeatedVote, type Renumbering } from "./repeat.rules.ts";

/** Compares a vote that is about to open with the one that it repeats. Only the council has a numbered table. */
export async function loadRenumbering(
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
  earlier: readonly SessionSummary[],
): Promise<Renumbering | undefined> {
  if (session.body !== "council") return undefined;

  const listedIds = session.candidates.map(({ nominationId }) => nominationId);
  const summary = findRepeatedVote(earlier, listedIds);
  const repeated = summary && (await sessions.find(summary.id));
  return repeated && findRenumbering(repeated, session);
}
