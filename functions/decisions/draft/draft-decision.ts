import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Awardee } from "../../../schemas/decision.ts";
import type { Actor } from "../../../schemas/event.ts";
import {
  AwardCodeSchema,
  type ListedNomination,
  type Nomination,
} from "../../../schemas/nomination.ts";
import { Id, Slug } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, InvalidInput, StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import type { World } from "../../ports/deps.ts";
import { startDecision } from "./start-decision.ts";
import { undecidedFrom } from "./undecided-from.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.nominations,
  providers.registry,
];

/** Draws up a decision for the nominations that wait for one. Sending the form twice makes one. */
export const draftDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, form }: Pick<SignedInVisit, "viewer" | "form">): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const season = Slug.safeParse(form.get("season"));
    const award = AwardCodeSchema.safeParse(form.get("award"));
    const id = Id.safeParse(form.get("decision"));
    const before = Id.optional().safeParse(form.get("before") ?? undefined);
    if (!season.success || !before.success || !award.success || !id.data?.startsWith("d-")) {
      throw new InvalidInput("decision");
    }
    const { personId, role, organisationId } = seat;
    const gathered = await gatherDecision(world)({
      id: id.data,
      seasonId: season.data,
      award: award.data,
      before: before.data,
      after: form.get("after") ?? undefined,
      actor: { kind: "person", personId, role, organisationId },
    });
    return seeOther(`/decisions?result=${gathered === "drafted" ? "drafted" : "nothing"}`);
  };

/** What is to be gathered, by whom, under which id. */
type Gathering = {
  readonly id: Id;
  readonly seasonId: string;
  readonly award: AwardCode;
  readonly actor: Actor;
  /** The cancelled decision, resting on a vote, whose place this one takes. */
  readonly before?: Id | undefined;
  /** Where the list went on that was shown; it goes on there for the decision, too. */
  readonly after?: string | undefined;
};

/**
 * Draws up one decision for the nominations of a season and award that a page showed as waiting for one. Each is claimed
 * first, under the condition that nobody else did, so that two gatherings never share a nominee. Those
 * that are frozen go on waiting. Safe to repeat with the same id.
 */
export const gatherDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async (gathering: Gathering): Promise<"drafted" | "nothing left"> => {
    const { id, seasonId, award } = gathering;
    const existing = await world.decisions.find(id);
    const awardees = existing?.awardees ?? (await claimed(world, gathering));
    if (awardees.length === 0) return "nothing left";
    const vote = await voteBehind(world, gathering);
    await startDecision(world)({ id, award, seasonId, awardees: [...awardees], ...vote });
    return "drafted";
  };

const voteBehind = async ({ decisions }: Pick<World, "decisions">, { before }: Gathering) => {
  const cancelled = before === undefined ? undefined : await decisions.find(before);
  return {
    ...(cancelled?.sessionId !== undefined && { sessionId: cancelled.sessionId }),
    ...(cancelled?.tallyDigest !== undefined && { tallyDigest: cancelled.tallyDigest }),
  };
};

const claimed = async (
  world: Pick<World, "clock" | "decisions" | "nominations" | "registry">,
  gathering: Gathering,
): Promise<Awardee[]> => {
  const { seasonId, after, id } = gathering;
  const { items: shown } = await undecidedFrom(world)(seasonId, after, id);
  const wanted = shown.filter(
    ({ nomination: { award, decisionId }, before }) =>
      award === gathering.award &&
      // What this gathering claimed in an earlier try no longer shows what it was claimed from.
      (decisionId === gathering.id || before?.id === gathering.before),
  );
  const own = await fewAtOnce(wanted, ({ nomination }) => claim(world, nomination, gathering));
  return awardeesOf(
    world,
    own.filter((nomination) => nomination !== undefined),
  );
};

/**
 * Takes a nomination into a decision: whoever signs has the time that the decision gives, from today on.
 * A claim of an earlier try is made again, since it may be somebody else's by now.
 */
const claim = async (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  listed: ListedNomination,
  { id, actor }: Gathering,
): Promise<Nomination | undefined> => {
  // The list may lag behind; what counts is the nomination itself. The same form may be at work twice.
  const [nomination, stage] = await Promise.all([
    nominations.find(listed.id),
    nominations.stage(listed.id, listed.visit),
  ]);
  if (nomination?.state !== "in-stage" || nomination.visit !== listed.visit) return undefined;
  if (![listed.decisionId, id].includes(nomination.decisionId)) return undefined;
  if (isFrozen(nomination)) return undefined;
  const at = clock.now();
  const due = dueAfter(at, stageOf("decision").workingDays);
  try {
    return await nominations.save({
      before: nomination,
      after: { ...nomination, decisionId: id, due, updatedAt: at },
      events:
        nomination.decisionId === id
          ? []
          : [{ kind: "decision-drafted", at, actor, facts: { decision: id, due } }],
      ...(stage && { stage: { ...stage, due } }),
    });
  } catch (error) {
    if (!(error instanceof StaleWrite)) throw error;
    // Somebody was faster: the same form, or another decision, and then the next list shows it.
    const now = await nominations.find(nomination.id);
    return now?.decisionId === id ? now : undefined;
  }
};

const awardeesOf = async (
  { registry }: Pick<World, "registry">,
  nominations: readonly Nomination[],
): Promise<Awardee[]> => {
  const ids = nominations.map(({ nominee }) => nominee.organisationId);
  const organisations = await registry.organisations(ids);
  return nominations.map(({ id, nominee, province }): Awardee => {
    const organisation = organisations.find((one) => one.id === nominee.organisationId);
    return {
      nominationId: id,
      nominee,
      organisationName: organisation?.name ?? nominee.name,
      province,
    };
  });
};

export const handler = page({
  name: "draft-decision",
  for: "signed-in",
  run: inject(dependencies, draftDecision),
});
