import type { Session, SessionHead } from "../../schemas/session.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { toOfficers } from "../nominations/tell-people.ts";
import type { World } from "../ports/deps.ts";
import { stageOfBody } from "./session-body.rules.ts";
import { keptForLater } from "./kept-back.mails.ts";

/**
 * Tells whoever nominates that a session left the own nomination out, and why. Lists are often shared among
 * sessions that open one after the other, so who is on a later one by now has nothing to hear.
 */
export const tellKeptBack =
  (
    world: Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry" | "sessions">,
  ) =>
  async (session: Session): Promise<void> => {
    const nominees = session.keptBack?.nominees ?? [];
    if (nominees.length === 0) return;
    const { sessions } = await world.sessions.ofBody(
      session,
      (one) => one.state !== "cancelled" && openedAt(one) > openedAt(session),
    );
    const taken = new Set(
      sessions.flatMap(({ candidates }) => candidates.map(({ nominationId }) => nominationId)),
    );
    const ids = nominees.map(({ nominationId }) => nominationId).filter((id) => !taken.has(id));
    const found = ids.length === 0 ? [] : await world.nominations.findMany(ids);
    const left = found.filter(
      ({ state, route, current }) =>
        state === "in-stage" && route[current]?.name === stageOfBody({ kind: session.body }),
    );
    await fewAtOnce(left, async (nomination) => {
      const mails = await toOfficers(world)(nomination, (facts) => keptForLater(facts, session));
      await world.mailer.send(...mails);
    });
  };

const openedAt = ({ calledAt, opensAt }: SessionHead) => calledAt ?? opensAt;
