import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, InvalidInput } from "../../platform/pure/errors.ts";
import { freezeSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { findReadable } from "../../nominations/find-nomination.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import { toDesk, toHolders, toOfficers } from "../../nominations/tell-people.ts";
import { tellHolders } from "../../nominations/tell-today.ts";
import type { World } from "../../ports/deps.ts";
import { FreezeNominationPage } from "./freeze-nomination.page.tsx";
import {
  frozenInDraft,
  frozenToHolder,
  frozenToOwner,
  unfrozenToHolder,
  unfrozenToOwner,
} from "./freeze.mails.ts";
import { type FreezeActName, readFreeze, typedFreeze } from "./freeze.rules.ts";
import { markFreeze } from "./mark-freeze.ts";

type PageFacts = Omit<Parameters<typeof FreezeNominationPage>[0], "markedBy">;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** Freezes a nomination or lets it go on: its form on GET, the act on POST, once for each showing. */
export const freezeNomination =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = freezeSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const nomination = await findReadable(world)(viewer, params["id"]);
    const underWay = nomination.state === "in-stage" || nomination.state === "returned";
    if (method === "GET") return shown(world, { frame, nomination }, underWay ? 200 : 409);

    const act = actOf(form);
    const eventsShown = shownOf(form);
    const typed = typedFreeze(form);
    const read = readFreeze(act, typed, dayOf(world.clock.now()));
    if (read.outcome === "incomplete") {
      // What is wrong with a form for something that stands otherwise now matters no more.
      const stale = (act === "lift") !== (nomination.frozen !== undefined);
      return stale || !underWay
        ? shown(world, { frame, nomination, typed, stale: true }, 409)
        : shown(world, { frame, nomination, typed, errors: read.errors }, 422);
    }
    const done = await markFreeze(world)({
      nominationId: nomination.id,
      seat,
      shown: eventsShown,
      wanted: read.wanted,
      tell: (marked, stage) => toldOfFreeze(world)(act, marked, stage, String(eventsShown)),
    });
    if (done.outcome === "stale" || done.outcome === "not-under-way") {
      return shown(world, { frame, nomination: done.nomination, typed, stale: true }, 409);
    }
    if (act === "lift" && done.stage?.kind === "review")
      await tellHolders(world)(done.stage.holder);
    return seeOther(saidAt(nomination, act));
  };

const saidAt = ({ id }: Nomination, act: FreezeActName): string =>
  `/nominations/${id}?said=${act === "freeze" ? "frozen" : "unfrozen"}`;

const shown = async (
  world: Pick<World, "registry">,
  facts: PageFacts,
  status: number,
): Promise<Reply> => {
  const { frozen } = facts.nomination;
  const by = frozen && (await world.registry.person(frozen.by));
  return show(FreezeNominationPage({ ...facts, markedBy: by?.name ?? frozen?.by ?? "" }), status);
};

const actOf = (form: URLSearchParams): FreezeActName => {
  const [act, ...more] = form.getAll("act");
  if ((act !== "freeze" && act !== "lift") || more.length > 0) throw new InvalidInput("act");
  return act;
};

/** How many events the nomination had when the form was shown. */
const shownOf = (form: URLSearchParams): number => {
  const [shown = "", ...more] = form.getAll("shown");
  if (!/^\d{1,6}$/.test(shown) || more.length > 0) throw new InvalidInput("shown");
  return Number(shown);
};

/**
 * Officers and holder learn that a nomination rests or goes on, never why; the desk learns of a draft that cannot be
 * signed. `occasion` names the mark.
 */
const toldOfFreeze =
  (world: Pick<World, "clock" | "decisions" | "nominations" | "publicUrl" | "registry">) =>
  async (
    act: FreezeActName,
    nomination: Nomination,
    stage: StageRecord | undefined,
    occasion: string,
  ): Promise<Mail[]> => {
    const wait = stage ?? plannedWait(nomination);
    // It rests on where an objection waits for its answer.
    if (!wait || (act === "lift" && isFrozen(nomination))) return [];
    const toOwner = act === "freeze" ? frozenToOwner : unfrozenToOwner;
    const toHolder = act === "freeze" ? frozenToHolder : unfrozenToHolder;
    const { holder, decisionId } = nomination;
    const decision =
      act === "freeze" && decisionId !== undefined
        ? await world.decisions.find(decisionId)
        : undefined;
    const inDraft =
      decision?.state === "waiting" &&
      decision.awardees.some(({ nominationId }) => nominationId === nomination.id);
    return [
      ...(await toOfficers(world)(nomination, (facts) => toOwner(facts, wait, occasion))),
      ...(holder && holder.role !== "officer"
        ? await toHolders(world)(holder, nomination, (facts) => toHolder(facts, wait, occasion))
        : []),
      ...(inDraft
        ? await toDesk(world)(nomination, (facts) => frozenInDraft(facts, decision.id, occasion))
        : []),
    ];
  };

/** What a nomination waits for while its workflow has not opened the stage yet. */
const plannedWait = ({ route, current }: Nomination) => {
  const stage = route[current]?.name;
  return stage && { stage, kind: stageOf(stage).kind };
};

export const handler = page({
  name: "freeze-nomination",
  for: "signed-in",
  run: inject(dependencies, freezeNomination),
});
