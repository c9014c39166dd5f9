import type { Deps } from "#functions/ports/deps.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";

/**
 * Whether a count must wait, because the members who have not voted cannot reach the system. The round is extended when
 * they can again. A copy waits without a limit: its count would differ from the live system's by the later ballots.
 */
export async function mustCountWait(
  { ballotBoxes, clock, operation }: Pick<Deps, "ballotBoxes" | "clock" | "operation">,
  { id, round, closesAt, closedEarly }: Session,
): Promise<boolean> {
  const { isHeld, unreachableSince } = await operation.load();
  if (!isHeld && unreachableSince === undefined) return false;

  const box = await ballotBoxes.find(id, round);
  const lacksBallots = box?.state === "open" && box.cast < box.members;
  if (!lacksBallots) return false;
  if (isHeld) return true;

  return closedEarly?.round !== round && clock.now() < addSeconds(closesAt, sessionRules.maxLineOutageSeconds);
}
