import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Cluster, Organisation, PersonRole, Seat } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** Maps the id of each merged alliance to its current successor. */
export type SuccessorMap = ReadonlyMap<string, Organisation>;

/** A seat at a merged alliance and the corresponding seat at its successor. */
export type MovedSeat = { readonly from: PersonRole; readonly to: PersonRole };

/**
 * Maps the seats of merged alliances to seats at the successor. Every holder continues, except that an alliance has a
 * single cluster voter, so the first one keeps that seat. `existing` are the successor's seats. A term that begins
 * later keeps its days.
 */
export function planSeatMoves(
  seats: readonly PersonRole[],
  existing: readonly PersonRole[],
  organisationId: string,
  from: LocalDate,
): MovedSeat[] {
  const held = [...existing];
  const startOf = (seat: PersonRole) => (seat.from > from ? seat.from : from);
  const byStart = seats.toSorted((a, b) => startOf(a).localeCompare(startOf(b)));
  return byStart.map((seat) => {
    const match = held
      .filter((term) => isInForce(term, startOf(seat)))
      .find(({ role, personId }) => role === seat.role && (role === "cluster-voter" || personId === seat.personId));
    const to = match ?? { ...seat, organisationId, from: startOf(seat) };
    if (!match) held.push(to);
    return { from: seat, to };
  });
}

/**
 * Returns a cluster with merged members replaced by their successors. Duplicates are removed, as is a deputy that
 * became the leader.
 */
export function clusterAfterMergers({ deputy, ...cluster }: Cluster, successors: SuccessorMap): Cluster {
  const currentId = (id: string) => successors.get(id)?.id ?? id;
  const leader = currentId(cluster.leader);
  const currentDeputy = deputy === undefined ? leader : currentId(deputy);
  const merged = cluster.members.filter((id) => successors.has(id));
  return {
    ...cluster,
    ...(merged.length > 0 && { mergedMembers: [...(cluster.mergedMembers ?? []), ...merged] }),
    members: [...new Set(cluster.members.map(currentId))],
    leader,
    ...(currentDeputy !== leader && { deputy: currentDeputy }),
  };
}

/**
 * Returns a nomination with its owner and alliance replaced by their successors. The nominee keeps its original name.
 */
export function nominationAfterMergers(nomination: Nomination, successors: SuccessorMap): Nomination {
  const successor = successors.get(nomination.allianceId);
  return {
    ...nomination,
    ownerId: successors.get(nomination.ownerId)?.id ?? nomination.ownerId,
    ...(successor && { allianceId: successor.id, province: successor.province }),
  };
}

/** Returns the same seat at the successor alliance, or the seat unchanged if there was no merger. */
export const seatAfterMergers = ({ role, organisationId }: Seat, successors: SuccessorMap): Seat => ({
  role,
  organisationId: successors.get(organisationId)?.id ?? organisationId,
});
