import type { Instant } from "#schemas/primitives.ts";
import { withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";
import { finalResults } from "./results.rules.ts";

/** Once the result is final, nominees leave the voting stage because it is announced. */
export const isResultPending = ({ state, chairDecision, chairWait }: Session): boolean =>
  state === "open" || (state === "tied" && !chairDecision && chairWait?.lapsed === undefined);

/**
 * Marks the nominees that are `gone` as withdrawn, except those that an earlier round has already turned down. Returns
 * undefined if there is nothing to mark.
 */
export function withWithdrawals(session: Session, gone: ReadonlySet<string>, at: Instant): Session | undefined {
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

/**
 * Applies a ballot's rule to a meeting that awaits confirmation: a nominee that is `gone` takes no place, and those
 * ranked behind it move up. Returns undefined if there is nothing to mark.
 */
export function withMeetingWithdrawals(meeting: BlocMeeting, gone: ReadonlySet<string>): BlocMeeting | undefined {
  const isNew = meeting.entries.some((one) => gone.has(one.nominationId) && !one.withdrawn);
  if (meeting.state !== "waiting" || !isNew) return undefined;
  const places = meeting.entries
    .flatMap(({ rank, runnerUp }) => (rank === undefined ? [] : { rank, ...(runnerUp && { runnerUp }) }))
    .toSorted((a, b) => a.rank - b.rank);
  const vacated = meeting.entries.flatMap(({ nominationId, rank }) => (gone.has(nominationId) ? (rank ?? []) : []));
  const entries = meeting.entries.map(({ rank, runnerUp: _runnerUp, ...entry }) => {
    const withdrawn = gone.has(entry.nominationId) && ({ withdrawn: true } as const);
    if (rank === undefined) return { ...entry, ...withdrawn };
    const steps = vacated.filter((other) => other < rank).length;
    const place = places[places.findIndex((one) => one.rank === rank) - steps];
    const minuted = (withdrawn || steps > 0) && { minutedRank: entry.minutedRank ?? rank };
    return { ...entry, ...minuted, ...(withdrawn || place) };
  });
  // Without a nominee there is nothing to confirm, and the bloc can record its next meeting.
  const state = entries.every(({ withdrawn }) => withdrawn) ? "draft" : "waiting";
  return { ...meeting, entries, state };
}
