import { resumeWorkflow } from "#functions/nominations/lifecycle/answer-stage.ts";
import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import type { Opening } from "#functions/nominations/lifecycle/moves.rules.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isDecisionBlocked } from "#schemas/rules/open-counts.rules.ts";
import type { EscalateStageInput, EscalateStageOutput, OpenStageInput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { decideTimeout } from "./timeout.rules.ts";

/** A stage that is about to open, with the fields of the nomination that change in the same write. */
type StagePlan = Pick<StageRecord, "kind" | "holder" | "due" | "recused"> &
  Pick<Nomination, "clusterId" | "noted" | "published" | "wait">;

/** If `parked` is false, the stage was already answered, and the workflow continues instead of waiting. */
type ParkResult =
  | { readonly parked: true; readonly nomination: Nomination; readonly stage: StageRecord }
  | { readonly parked: false };

const actor = { kind: "system" } as const;

/**
 * Stores a workflow's task token on a stage record, creating the record if needed. Idempotent: an existing record
 * retains its due date and takes the new token, and an answered one resumes the workflow immediately.
 */
export async function parkTaskToken(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  input: OpenStageInput,
  planStage: (nomination: Nomination, stage: StageName) => StagePlan | Promise<StagePlan>,
): Promise<ParkResult> {
  const { nominationId, current, visit, taskToken } = input;
  const [nomination, existing] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  const planned = nomination?.route[current];
  if (!nomination || !planned) {
    throw new NotFound(`Nomination ${nominationId} or step ${current} of its route was not found`);
  }

  if (existing?.answer) {
    await resumeWorkflow(deps, { ...existing, taskToken });
    return { parked: false };
  }
  if (existing) return await saveNewToken(deps, nomination, { ...existing, taskToken });

  const plan = await planStage(nomination, planned.name);
  return await saveNewStage(deps, nomination, input, { ...plan, name: planned.name });
}

async function saveNewToken(
  deps: Pick<Deps, "nominations">,
  before: Nomination,
  stage: StageRecord,
): Promise<ParkResult> {
  const nomination = await saveEdit(deps, { before, after: before, events: [], stage });
  return { parked: true, nomination, stage: { ...stage, version: stage.version + 1 } };
}

async function saveNewStage(
  deps: Pick<Deps, "clock" | "nominations">,
  before: Nomination,
  { current, visit, taskToken }: OpenStageInput,
  plan: StagePlan & { readonly name: StageName },
): Promise<ParkResult> {
  const { name, kind, holder, due, recused = [], clusterId, noted, published, wait } = plan;
  const move: Opening = {
    name: kind === "revision" ? "open-revision" : "open-stage",
    current,
    wait,
    stage: { stage: name, visit, kind, holder, due, taskToken, ...(recused.length > 0 && { recused }) },
  };
  const edited = {
    ...before,
    ...(clusterId !== undefined && { clusterId }),
    ...(noted && { noted }),
    ...(published && { published }),
  };

  const { nomination, stage } = await saveMove(deps, { move, before, edited, actor, at: deps.clock.now() });
  return stage ? { parked: true, nomination, stage } : { parked: false };
}

/** Handles a stage's timeout. An answer that arrived at the last moment wins. Never approves. */
export async function handleStageTimeout(
  deps: Pick<Deps, "clock" | "decisions" | "nominations">,
  { nominationId, visit }: EscalateStageInput,
): Promise<EscalateStageOutput> {
  const [nomination, stage] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  if (!nomination || !stage) throw new NotFound(`Stage ${visit} of nomination ${nominationId} was not found`);
  if (stage.answer) return stage.answer;

  const now = deps.clock.now();
  if (now < stage.due) return waitUntil(stage.due, now);

  const { cannotBeSigned, listedIn } = await loadDecisionStanding(deps, nomination);
  const timeout = decideTimeout({ nomination, stage, cannotBeSigned, listedIn }, now);

  if (timeout.act === "lapse") {
    await saveMove(deps, { move: { name: "lapse" }, before: nomination, stage, actor, at: now, listedIn });
    return { outcome: "lapsed" };
  }
  if (timeout.act === "escalate") await saveMissedDeadline(deps, nomination, stage, { due: timeout.due, now });
  return waitUntil(timeout.until, now);
}

async function loadDecisionStanding(
  { decisions, nominations }: Pick<Deps, "decisions" | "nominations">,
  { id, decisionId }: Nomination,
): Promise<{ readonly cannotBeSigned: boolean; readonly listedIn: Decision | undefined }> {
  const decision = decisionId === undefined ? undefined : await decisions.find(decisionId);
  if (!decision) return { cannotBeSigned: false, listedIn: undefined };

  return {
    cannotBeSigned: isDecisionBlocked(decision, await nominations.countOpen()),
    listedIn: isListedIn(decision, id) ? decision : undefined,
  };
}

async function saveMissedDeadline(
  deps: Pick<Deps, "nominations">,
  before: Nomination,
  stage: StageRecord,
  { due, now }: { readonly due: Instant; readonly now: Instant },
): Promise<void> {
  const facts = { stage: stage.stage, organisation: stage.holder.organisationId, due };
  await saveEdit(deps, {
    before,
    after: { ...before, updatedAt: now },
    events: [{ kind: "stage-escalated", at: now, actor, facts }],
    stage: { ...stage, escalations: 1 },
  });
}

export function waitUntil(moment: Instant, now: Instant): EscalateStageOutput {
  return { outcome: "waiting", seconds: secondsBetween(now, moment) };
}
