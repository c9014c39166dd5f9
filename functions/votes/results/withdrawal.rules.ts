import type { Instant } from "../../../schemas/primitives.ts";
import { withdrawnIds } from "../../../schemas/rules/votes/rounds.rules.ts";
import type { Session } from "../../../schemas/votes/session.ts";
import { finalResults } from "./results.rules.ts";

/** Once the result is final, nominees leave the voting stage because it is announced. */
export const isResultPending = ({ state, chairDecision, chairWait }: Session): boolean =>
  state === "open" || (state === "tied" && !chairDecision && chairWait?.lapsed === undefined);

/**
 * Marks the nominees that are `gone` as withdrawn, except those that an earlier round has already
 * turned down. Returns undefined if there is nothing to mark.
 */
export function withWithdrawals(
  session: Session,
  gone: ReadonlySet<string>,
  at: Instant,
): Session | undefined {
  if (!isResultPending(session)) return undefined;
  const turnedDown = finalResults(session)
    .filter(({ outcome, why }) => outcome !== "chosen" && why !== "tie-at-last-place")
    .map(({ nominationId }) => nominationId);
  const ids = gone.difference(withdrawnIds(session)).difference(new Set(turnedDown));
  if (ids.size === 0) return undefined;
  const round = session.results.length + 1;
  const added = [...ids].map((nominationId) => ({ nominationId, at, round }));
  return { ...session, withdrawn: [...(session.withdrawn ?? []), ...added] };
}
