import type { Id } from "../../schemas/primitives.ts";
import type { Person, RoleName } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { Telling } from "../nominations/tell-today.ts";
import type { World } from "../ports/deps.ts";
import { passWorkOn } from "./pass-work-on.ts";

/** What it takes to ask somebody about what waits. */
export type AskingNewcomer = Telling & Pick<World, "decisions">;

/**
 * Tells somebody who got roles that nobody left of everything that waits for them: it may have come before there was
 * anybody to ask. A decision that another holder was asked to sign stays with that one. Safe to repeat.
 */
export const askNewcomer =
  (world: AskingNewcomer) =>
  async (organisationId: string, roles: readonly RoleName[], next: Person): Promise<void> => {
    const { registry, clock, mailRecords } = world;
    const day = dayOf(clock.now());
    for (const role of roles) {
      const seat = { role, organisationId };
      const ids = (await registry.holdersOf(seat, day)).map(({ person }) => person.id);
      if (!ids.includes(next.id)) continue;
      const isUnasked = async (decisionId: Id) =>
        !(await mailRecords.about(decisionId)).some(
          ({ kind, personId, state }) =>
            kind === "sign-asked" &&
            state !== "bounced" &&
            personId !== next.id &&
            ids.includes(personId),
        );
      await passWorkOn(world)(seat, next, undefined, isUnasked);
    }
  };
