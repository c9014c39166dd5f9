import type { StageName } from "../../../schemas/catalogue/stages.ts";
import type { NewEvent } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import type {
  EscalateStageInput,
  EscalateStageOutput,
  OpenStageInput,
} from "../../../schemas/steps.ts";
import { secondsBetween } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import { resumeAnswered } from "../answer-stage.ts";
import { isFrozen } from "../freeze.rules.ts";

/** For whom a workflow waits, for what kind of answer, and until when. */
type NewWait = Pick<StageRecord, "kind" | "holder" | "due" | "recused"> &
  Pick<Nomination, "clusterId" | "published">;

/** Waiting for people; or somebody answered before, and the workflow goes on by itself. */
type Opened =
  | { readonly parked: true; readonly nomination: Nomination; readonly stage: StageRecord }
  | { readonly parked: false };

/**
 * Parks a task token with the stage record of a visit. Safe to repeat: a record that exists keeps
 * its due date and only takes the newer token; one that is answered resumes its workflow at once.
 */
export const openWait =
  (world: Pick<World, "clock" | "executions" | "nominations">) =>
  async (
    input: OpenStageInput,
    make: (nomination: Nomination, stage: StageName) => NewWait | Promise<NewWait>,
  ): Promise<Opened> => {
    const { nominationId, current, visit, taskToken } = input;
    const { nominations } = world;
    const [before, existing] = await Promise.all([
      nominations.find(nominationId),
      nominations.stage(nominationId, visit),
    ]);
    const planned = before?.route[current];
    if (!before || !planned) throw new NotFound(nominationId);
    if (existing?.answer) {
      await resumeAnswered(world)({ ...existing, taskToken });
      return { parked: false };
    }
    const wait = existing
      ? { after: before, events: [], stage: existing }
      : begun(before, input, planned.name, await make(before, planned.name), world.clock.now());
    const stage = { ...wait.stage, taskToken };
    const nomination = await nominations.save({ before, ...wait, stage });
    return { parked: true, nomination, stage: { ...stage, version: stage.version + 1 } };
  };

const begun = (
  nomination: Nomination,
  { current, visit }: Pick<OpenStageInput, "current" | "visit">,
  stage: StageName,
  { kind, holder, due, clusterId, published, recused = [] }: NewWait,
  at: Instant,
): { after: Nomination; events: NewEvent[]; stage: StageRecord } => {
  const isBack = kind === "revision";
  return {
    after: {
      ...nomination,
      current,
      visit,
      holder,
      due,
      since: at,
      updatedAt: at,
      ...(clusterId !== undefined && { clusterId }),
      ...(published && { published }),
      ...(isBack ? { state: "returned" } : { state: "in-stage", returnReasons: [] }),
    },
    events: isBack
      ? []
      : [
          {
            kind: "stage-opened",
            at,
            actor: { kind: "system" },
            facts: { stage, organisation: holder.organisationId, due },
          },
        ],
    stage: {
      nominationId: nomination.id,
      visit,
      kind,
      stage,
      holder,
      openedAt: at,
      due,
      escalations: 0,
      version: 0,
      ...(recused.length > 0 && { recused }),
    },
  };
};

/** How long a wait is prolonged, and how often before it lapses. */
type Patience = { readonly workingDays: number; readonly times: number };

/**
 * Decides what a workflow whose clock ran out does. An answer that came in at the same second wins;
 * a wait that is not yet due waits on; an overdue one is prolonged and counted, which the next mail of the day tells;
 * one that was prolonged too often lapses. While a nomination is frozen its wait is prolonged without counting:
 * nobody is idle. Nothing is ever approved here.
 */
export const escalateWait =
  ({ nominations, clock }: Pick<World, "clock" | "nominations">) =>
  async (
    { nominationId, visit }: EscalateStageInput,
    { workingDays, times }: Patience,
  ): Promise<EscalateStageOutput> => {
    const [before, stage] = await Promise.all([
      nominations.find(nominationId),
      nominations.stage(nominationId, visit),
    ]);
    if (!before || !stage) throw new NotFound(nominationId);
    if (stage.answer) return stage.answer;

    const now = clock.now();
    if (now < stage.due) return { outcome: "waiting", seconds: secondsBetween(now, stage.due) };

    const actor = { kind: "system" } as const;
    const frozen = isFrozen(before);
    if (!frozen && stage.escalations >= times) {
      const lapsed = { outcome: "lapsed" } as const;
      await nominations.save({
        before,
        after: { ...before, updatedAt: now },
        events: [{ kind: "lapsed", at: now, actor, facts: { stage: stage.stage } }],
        stage: { ...stage, answer: lapsed, answeredAt: now, answeredBy: actor },
      });
      return lapsed;
    }

    const due = dueAfter(now, workingDays);
    const facts = { stage: stage.stage, organisation: stage.holder.organisationId, due };
    const prolonged = { ...stage, due, escalations: stage.escalations + (frozen ? 0 : 1) };
    // The nomination keeps the day that was missed: by it everybody sees that it is late.
    const after = { ...before, ...(frozen && { due }), updatedAt: now };
    await nominations.save({
      before,
      after,
      events: frozen ? [] : [{ kind: "stage-escalated", at: now, actor, facts }],
      stage: prolonged,
    });
    return { outcome: "waiting", seconds: secondsBetween(now, due) };
  };
