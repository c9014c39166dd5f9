import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import type { Session } from "../../../schemas/session.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import { moveClosing } from "../alter-session.ts";
import { pendingOf } from "../pending-ballots.ts";
import { deputiesIn } from "../seats.ts";
import { unreachedVoters } from "../unreached.rules.ts";

/**
 * Gives a round whose time is over more of it while somebody who votes in it was never reached, a set
 * number of times. Whether that person has voted makes no difference, so that nobody learns it.
 */
export const waitForUnreached =
  (
    world: Pick<
      World,
      "ballotBoxes" | "clock" | "mailRecords" | "nominations" | "seating" | "sessions"
    >,
  ) =>
  async (session: Session): Promise<void> => {
    const { id, round, closesAt: from, closedEarly, extensions = [] } = session;
    const at = world.clock.now();
    const times = extensions.filter((one) => one.round === round && one.unreached).length;
    if (from > at || closedEarly?.round === round || times >= sessionRules.timesForUnreached) {
      return;
    }
    const records = await world.mailRecords.about(id);
    const unreached = unreachedVoters(session, records, await deputiesIn(world)(session, round));
    if (unreached.length === 0 || (await pendingOf(world)(session)).idle) return;
    const to = dueAfter(at, sessionRules.daysForUnreached);
    const names = unreached.map(({ name }) => name);
    await moveClosing(world)(
      session,
      to,
      (latest) => ({
        ...latest,
        extensions: [
          ...(latest.extensions ?? []),
          { by: "system", at, round, from, to, unreached: names },
        ],
      }),
      true,
    );
  };
