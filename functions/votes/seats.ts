import type { Mandate, Succession } from "../../schemas/ballots/ballot-box.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { Candidate, Session } from "../../schemas/session.ts";
import { StaleWrite, Unavailable } from "../platform/pure/errors.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";
import { recusedFrom } from "../../schemas/rules/current-voters.rules.ts";
import { withSuccessors } from "./seats.rules.ts";

/** A session with the members who vote in a round, whoever stood on the list. */
export const seatedIn =
  (world: Pick<World, "seating">) =>
  async (session: Session, round: number): Promise<Session> =>
    withSuccessors(session, await successionsIn(world, session, round));

/** The box is asked about the seats that were passed on, and about no others. */
const successionsIn = async (
  { seating }: Pick<World, "seating">,
  { id, passed = [] }: Session,
  round: number,
): Promise<Succession[]> => {
  const found: Succession[] = [];
  for (const seat of new Set(passed.map(({ memberId }) => memberId))) {
    let next = await seating.successor(id, round, seat);
    while (next) {
      found.push(next);
      next = await seating.successor(id, round, next.personId);
    }
  }
  return found;
};

/** The deputies of a round, member by member: whoever asks need not be allowed to list a box. */
export const deputiesIn =
  ({ seating }: Pick<World, "seating">) =>
  async ({ id, electorate }: Session, round: number): Promise<Mandate[]> => {
    const found = await Promise.all(
      electorate.map(({ personId }) => seating.deputy(id, round, personId)),
    );
    return found.flatMap((mandate) => mandate ?? []);
  };

/** Who answers for the seats of the open round, at one moment. */
export type Seats = {
  /** With the members who vote. */
  readonly session: Session;
  readonly successions: readonly Succession[];
  readonly mandates: readonly Mandate[];
  /** Names that moment to the box. */
  readonly seen: number;
};

/**
 * Changes who answers for a seat in the open round, unless its box is `closed`. What each of two
 * changes may do alone, both together may not; so one that answers `changed`, because another was
 * first, is judged anew.
 */
export const changeSeats =
  (world: Pick<World, "ballotBoxes" | "clock" | "seating" | "sessions">) =>
  <Outcome>(
    { id, round }: Session,
    change: (seats: Seats) => Promise<Outcome | "changed">,
  ): Promise<Outcome | "closed"> =>
    retryOnConflict(
      async (): Promise<Outcome | "closed"> => {
        const box = await world.ballotBoxes.find(id, round);
        const listed = await world.sessions.find(id);
        if (!listed || box?.state !== "open" || box.closesAt <= world.clock.now()) return "closed";
        const successions = await successionsIn(world, listed, round);
        const session = withSuccessors(listed, successions);
        const mandates = await deputiesIn(world)(session, round);
        const outcome = await change({ session, successions, mandates, seen: box.seating ?? 0 });
        if (outcome !== "changed") return outcome;
        throw new StaleWrite(`The seats of session ${id} changed`);
      },
      {
        maxAttempts: 32,
        onExhausted: (cause) => {
          throw new Unavailable(`The seats of session ${id} keep changing`, { cause });
        },
      },
    );

/** The nominees on whom a person with these seats may not vote. */
export const recusalsOf =
  ({ registry }: Pick<World, "registry">) =>
  async (
    seats: readonly Pick<Seat, "organisationId">[],
    nominees: readonly Candidate[],
  ): Promise<string[]> => {
    const ids = new Set(seats.map(({ organisationId }) => organisationId));
    return recusedFrom(await registry.organisations([...ids]), nominees);
  };
