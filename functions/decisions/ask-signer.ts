import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { Decision } from "../../schemas/decision.ts";
import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { Seat } from "../../schemas/registry.ts";
import { after, dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import type { SeatHolder } from "../ports/registry.ts";
import { signAsked } from "./decision.mails.ts";
import { nobodyMaySign } from "./own-awardees.mails.ts";
import { ownAwardees } from "./own-awardees.ts";

/** The seat that signs every decision of the Alliance. */
export const signingSeat: Seat = { role: "chairman", organisationId: nationalAllianceId };

/** Links outlive the due date: a signature that comes late is better than none. */
const graceSeconds = 60 * 86_400;

/**
 * Asks whoever holds the chairman's seat today, with a link: one mail for each due date, so that a
 * repeat asks nobody twice, and a prolonged or inherited decision is asked for anew. So is one of which
 * somebody reminds by hand; `reminder` tells one such asking from the next. Nobody is asked to honour the
 * own organisation; where nobody else signs, the desk learns of it.
 */
export const askingSigner =
  (world: Pick<World, "clock" | "nominations" | "publicUrl" | "registry">) =>
  async (decision: Decision, again: boolean, reminder?: string): Promise<Mail[]> => {
    const { registry, clock, publicUrl } = world;
    const due = decision.due ?? decision.openedAt;
    const occasion = [dayOf(due), reminder].filter((part) => part !== undefined).join("-");
    const found = await registry.season(decision.seasonId);
    const season = { name: found?.name ?? decision.seasonId };
    const { may, own } = await signersOf(world)(decision);
    if (own.length > 0) {
      const seat = { role: "desk", organisationId: nationalAllianceId } as const;
      const desk = await registry.holdersOf(seat, dayOf(clock.now()));
      return desk.map(({ person: to }) =>
        nobodyMaySign({ decision, season, to }, publicUrl, own, occasion),
      );
    }
    return may.map(({ person: to }) => ({
      ...signAsked({ decision, season, to }, `${publicUrl}/sign/${linkPlace}`, { occasion, again }),
      link: {
        ...signingSeat,
        purpose: "sign",
        subjectId: decision.id,
        occasion: 1,
        personId: to.id,
        email: to.email,
        expires: after(due, graceSeconds),
      },
    }));
  };

/** Who may sign a decision today; where nobody may, the names on its list that forbid it. */
export const signersOf =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (
    decision: Decision,
  ): Promise<{ readonly may: readonly SeatHolder[]; readonly own: readonly string[] }> => {
    const holders = await world.registry.holdersOf(signingSeat, dayOf(world.clock.now()));
    const own = await Promise.all(
      holders.map(({ person }) => ownAwardees(world)(decision, person)),
    );
    const may = holders.filter((_, at) => own[at]?.length === 0);
    const names = own.flat().map(({ nominee }) => nominee.name);
    return { may, own: may.length > 0 ? [] : [...new Set(names)] };
  };
