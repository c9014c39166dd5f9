import type { Instant } from "../../schemas/primitives.ts";
import type { Session } from "../../schemas/session.ts";
import { StaleWrite } from "../platform/pure/errors.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";

/**
 * Saves what a change makes of a session, read again when somebody else wrote first; undefined when
 * the change has nothing to alter any more.
 */
export const alterSession =
  ({ sessions }: Pick<World, "sessions">) =>
  (
    session: Session,
    change: (latest: Session) => Session | undefined,
  ): Promise<Session | undefined> =>
    retryOnConflict(async (attempt) => {
      const latest = attempt === 1 ? session : await sessions.find(session.id);
      if (!latest) throw new StaleWrite(`Session ${session.id} is no longer stored`);
      const changed = change(latest);
      return changed && sessions.save(changed);
    });

/**
 * Moves the closing of the round that is open: in the box first, which decides between this and a
 * count that begins at the same second, then in the session. Undefined when the count was first. Only
 * the count itself may move one whose time is over.
 */
export const moveClosing =
  ({ sessions, ballotBoxes, clock }: Pick<World, "ballotBoxes" | "clock" | "sessions">) =>
  async (
    session: Session,
    to: Instant,
    moved: (session: Session) => Session,
    isOver = false,
  ): Promise<Session | undefined> => {
    const { id, round } = session;
    const at = isOver ? undefined : clock.now();
    if (!(await ballotBoxes.moveClosing(id, round, to, at))) return undefined;
    return alterSession({ sessions })(session, (latest) =>
      latest.state === "open" && latest.round === round
        ? { ...moved(latest), closesAt: to }
        : undefined,
    );
  };

/**
 * Records that a session whose box was cancelled has ended, and forgets the private halves of its
 * keys, so that its ballots can never be opened. Safe to repeat.
 */
export const endCancelled =
  (world: Pick<World, "sessions">) =>
  async (session: Session): Promise<Session> => {
    let ended = session;
    // The workflow may park its token meanwhile; nobody can count a cancelled box.
    const saved = await alterSession(world)(session, (latest) => {
      ended = latest;
      return latest.state === "cancelled" ? undefined : { ...latest, state: "cancelled", keys: [] };
    });
    return saved ?? ended;
  };
