import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { withSeatHolder } from "#schemas/rules/votes/current-voters.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, SessionSummary, Voter } from "#schemas/votes/session.ts";
import { listSessionsOfSeat } from "../sessions-of-seat.ts";
import { loadVoterChanges, startOfReview } from "./load-voter-changes.ts";

export type VoterChangeDeps = Pick<Deps, "clock" | "registry" | "seatChanges" | "sessions">;

/** Brings the lists of changed voters up to date in the sessions where these seats may vote. */
export async function refreshVoterChangesAtSeats(deps: VoterChangeDeps, seats: readonly Seat[]): Promise<void> {
  for (const seat of seats) await refreshVoterChanges(deps, await listSessionsOfSeat(deps, seat));
}

/**
 * Rebuilds the open sessions' lists of changed voters from the registry. Idempotent. The opening digest does not cover
 * that list, but the digest of an ended session does.
 */
export async function refreshVoterChanges(
  deps: VoterChangeDeps,
  listed: readonly Pick<SessionSummary, "id" | "state">[],
): Promise<void> {
  const { clock, sessions } = deps;
  const open = listed.filter(({ state }) => state === "open");
  await mapInBatches(open, ({ id }) =>
    retryOnConflict(async () => {
      const session = await sessions.find(id);
      if (session?.state !== "open") return;
      const since = startOfReview(session.opensAt < clock.now() ? session.opensAt : clock.now());
      const voterChanges = [
        // The list of a session that was called in advance reaches further back.
        ...(session.voterChanges ?? []).filter(({ day }) => day < toLocalDate(since)),
        ...(await loadVoterChanges(deps, listHoldersSinceCall(session), since)),
      ];
      const stored = session.voterChanges;
      if (!stored || canonicalJson(stored) !== canonicalJson(voterChanges))
        await sessions.save({ ...session, voterChanges });
    }),
  );
}

const listHoldersSinceCall = ({ electorate, passed = [] }: Session): Voter[] =>
  electorate.flatMap((member) => {
    const successors = passed
      .filter(({ memberId }) => memberId === member.personId)
      .map((handover) => withSeatHolder(member, handover));
    return [...new Map([member, ...successors].map((one) => [one.personId, one])).values()];
  });
