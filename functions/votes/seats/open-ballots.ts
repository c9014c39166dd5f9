import type { Deps } from "#functions/ports/deps.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import type { OpenVote } from "#schemas/registry/seat-change.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import type { Voter } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { listSessionsOfSeat } from "./sessions-of-seat.ts";

/**
 * Finds the open or called session that closes first, of those in which a seat's holder has a ballot. If `holderId` is
 * null, any holder counts. It does not tell whether they have voted.
 */
export async function findOpenVote(
  deps: Pick<Deps, "registry" | "sessions">,
  seat: Seat,
  holderId: string | null,
): Promise<OpenVote | undefined> {
  const open = (await listSessionsOfSeat(deps, seat))
    .filter(({ state }) => state === "open")
    .toSorted((a, b) => a.closesAt.localeCompare(b.closesAt));
  const isHolder = (voter: Voter) =>
    seatKey(voter) === seatKey(seat) && (holderId === null || voter.personId === holderId);
  // One at a time, because a session with its electorate is large.
  for (const { id } of open) {
    const session = await deps.sessions.find(id);
    if (session?.state === "open" && withCurrentHolders(session).electorate.some(isHolder))
      return { title: session.title, closesAt: session.closesAt };
  }
  return undefined;
}

/** Finds an open session in which a person votes as somebody's deputy. */
export async function findVoteAsDeputy(
  { seating, sessions }: Pick<Deps, "seating" | "sessions">,
  { id: personId }: Person,
): Promise<OpenVote | undefined> {
  const open = (await sessions.listUnfinished()).filter(({ state }) => state === "open");
  const isDeputy = await Promise.all(open.map(({ id, round }) => seating.isDeputy(id, round, personId)));
  const session = open.find((_session, index) => isDeputy[index]);
  return session && { title: session.title, closesAt: session.closesAt };
}
