import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import type { Awardee } from "../../../schemas/decision.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import { DraftDecisionsInput, DraftDecisionsOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { step } from "../../platform/step.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import { finalResults } from "../../votes/results.rules.ts";
import type { World } from "../../ports/deps.ts";
import { type NewDecision, startDecision } from "./start-decision.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.executions,
  providers.nominations,
  providers.registry,
  providers.sessions,
];

/**
 * Drafts one decision for each award of a council session and starts its way to the signature. Whoever
 * was chosen and is frozen is set aside for a later one. Safe to repeat, also while an earlier try is still at
 * work: a decision's id follows from session and award, its execution bears that id, and a nomination is put on
 * one list before there is any.
 */
export const draftDecisions =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ sessionId }: DraftDecisionsInput): Promise<DraftDecisionsOutput> => {
    const session = await world.sessions.find(sessionId);
    if (!session) throw new NotFound(sessionId);
    const ids = session.candidates.map(({ nominationId }) => nominationId);
    const lists = chosenIn(session, await world.nominations.findMany(ids));
    const tallyDigest = session.results.at(-1)?.digest;
    const decisionIds: Id[] = [];
    for (const [award, chosen] of lists) {
      const vote = { award, sessionId, seasonId: session.seasonId };
      const shown = { ...vote, ...(tallyDigest !== undefined && { tallyDigest }) };
      const idOf = (name: string) => `d-${world.digester(name).slice(0, 16)}`;
      const id = idOf(`${session.id} ${award}`);
      const later = idOf(`${session.id} ${award} frozen`);
      const listed = await fewAtOnce(chosen, ({ nomination }) =>
        claim(world, nomination, { id, later }),
      );
      const on = (list: Id) =>
        chosen.flatMap(({ awardee }, at) => (listed[at] === list ? [awardee] : []));
      const [awardees, frozen] = [on(id), on(later)];
      if (frozen.length > 0) await recordHeld(world)({ id: later, ...shown, awardees: frozen });
      if (awardees.length === 0) continue;
      await startDecision(world)({ id, ...shown, awardees });
      decisionIds.push(id);
    }
    if (!session.done) await world.sessions.save({ ...session, done: true });
    return { decisionIds };
  };

/** Puts a nomination on a list unless it stands on one, or has ended; answers on which it stands. */
const claim = (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  listed: Nomination,
  { id, later }: { readonly id: Id; readonly later: Id },
): Promise<Id | undefined> =>
  retryOnConflict(async (attempt) => {
    const before = attempt === 1 ? listed : await nominations.find(listed.id);
    if (!before || before.state === "closed") return undefined;
    if (before.decisionId !== undefined) return before.decisionId;
    const at = clock.now();
    const drafted = { kind: "decision-drafted", at, actor: { kind: "system" } } as const;
    const change = isFrozen(before)
      ? { after: { ...before, decisionId: later }, events: [] }
      : {
          after: { ...before, decisionId: id, updatedAt: at },
          events: [{ ...drafted, facts: { decision: id } }],
        };
    return (await nominations.save({ before, ...change })).decisionId;
  });

/**
 * Records, as cancelled from the start, the decision that the frozen ones would have had: it keeps the
 * vote that theirs will rest on, and the desk sees it with the reason.
 */
const recordHeld =
  ({ decisions, registry, clock }: Pick<World, "clock" | "decisions" | "registry">) =>
  async (wanted: NewDecision): Promise<void> => {
    const season = await registry.season(wanted.seasonId);
    if (!season) throw new NotFound(wanted.seasonId);
    const at = clock.now();
    try {
      await decisions.save({
        ...wanted,
        year: season.year,
        state: "cancelled",
        cancelled: { at, why: "frozen", by: { kind: "system" } },
        resumed: true,
        openedAt: at,
        version: 0,
      });
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error; // Recorded by an earlier try.
    }
  };

/** Somebody whom the council chose. */
type Chosen = { readonly nomination: Nomination; readonly awardee: Awardee };

/**
 * By award, those whom the council chose and who did not withdraw since. A cluster decides nothing by
 * itself: what it chooses goes on to appraisal.
 */
const chosenIn = (
  session: Session,
  nominations: readonly Nomination[],
): ReadonlyMap<AwardCode, readonly Chosen[]> => {
  if (session.body !== "council") return new Map();
  const chosen = finalResults(session).flatMap(({ outcome, nominationId }) => {
    const candidate = session.candidates.find((one) => one.nominationId === nominationId);
    const nomination = nominations.find(({ id }) => id === nominationId);
    if (outcome !== "chosen" || !candidate || !nomination) return [];
    if (nomination.state === "closed" || nomination.sessionId !== session.id) return [];
    const { organisationName, province, award } = candidate;
    const awardee = { nominationId, nominee: nomination.nominee, organisationName, province };
    return [{ award, nomination, awardee }];
  });
  return Map.groupBy(chosen, ({ award }) => award);
};

export const handler = step({
  name: "draft-decisions",
  input: DraftDecisionsInput,
  output: DraftDecisionsOutput,
  run: inject(dependencies, draftDecisions),
});
