import type { Person, Seat } from "../../../schemas/registry/registry.ts";
import type { OpenVote } from "../../../schemas/registry/seat-change.ts";
import { withCurrentHolders } from "../../../schemas/rules/votes/current-voters.rules.ts";
import { seatKey } from "../../../schemas/work/obligation.ts";
import type { Deps } from "../../ports/deps.ts";
import { listSessionsOfSeat } from "./sessions-of-seat.ts";

/** A person who votes in an open session. It does not tell whether they have voted. */
export type OpenBallot = { readonly personId: string; readonly vote: OpenVote };

/** Lists who votes in a seat in the sessions that are open or called, the first to close first. */
export async function listOpenBallots(
  deps: Pick<Deps, "registry" | "sessions">,
  seat: Seat,
): Promise<OpenBallot[]> {
  const open = (await listSessionsOfSeat(deps, seat)).filter(({ state }) => state === "open");
  const sessions = await Promise.all(open.map(({ id }) => deps.sessions.find(id)));
  return sessions
    .filter((session) => session !== undefined)
    .filter(({ state }) => state === "open")
    .toSorted((a, b) => a.closesAt.localeCompare(b.closesAt))
    .flatMap((session) =>
      withCurrentHolders(session)
        .electorate.filter((voter) => seatKey(voter) === seatKey(seat))
        .map(({ personId }) => ({
          personId,
          vote: { title: session.title, closesAt: session.closesAt },
        })),
    );
}

/** Finds an open session in which a person votes as somebody's deputy. */
export async function findVoteAsDeputy(
  { seating, sessions }: Pick<Deps, "seating" | "sessions">,
  { id: personId }: Person,
): Promise<OpenVote | undefined> {
  const open = (await sessions.listUnfinished()).filter(({ state }) => state === "open");
  const isDeputy = await Promise.all(
    open.map(({ id, round }) => seating.isDeputy(id, round, personId)),
  );
  const session = open.find((_session, index) => isDeputy[index]);
  return session && { title: session.title, closesAt: session.closesAt };
}
