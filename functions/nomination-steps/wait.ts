import { resumeWorkflow } from "#functions/nominations/lifecycle/answer-stage.ts";
import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isDecisionBlocked } from "#schemas/rules/open-counts.rules.ts";
import type { EscalateStageInput, EscalateStageOutput, OpenStageInput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { decideTimeout } from "./timeout.rules.ts";

/** The holder, kind and due date of a stage that is being opened. */
type NewWait = Pick<StageRecord, "kind" | "holder" | "due" | "recused"> &
  Pick<Nomination, "clusterId" | "noted" | "published">;

/**
 * `parked`: the workflow now waits for an answer. Otherwise the stage was already answered and the workflow continues.
 */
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
  planStage: (nomination: Nomination, stage: StageName) => NewWait | Promise<NewWait>,
): Promise<ParkResult> {
  const { nominationId, current, visit, taskToken } = input;
  const { nominations } = deps;
  const [before, existing] = await Promise.all([
    nominations.find(nominationId),
    nominations.findStage(nominationId, visit),
  ]);
  const planned = before?.route[current];
  if (!before || !planned)
    throw new NotFound(`Nomination ${nominationId} or step ${current} of its route was not found`);
  if (existing?.answer) {
    await resumeWorkflow(deps, { ...existing, taskToken });
    return { parked: false };
  }
  if (existing) {
    const stage = { ...existing, taskToken };
    const nomination = await saveEdit(deps, { before, after: before, events: [], stage });
    return { parked: true, nomination, stage: { ...stage, version: stage.version + 1 } };
  }
  const { kind, holder, due, clusterId, noted, published, recused = [] } = await planStage(before, planned.name);
  const { nomination, stage } = await saveMove(deps, {
    move: {
      name: kind === "revision" ? "open-revision" : "open-stage",
      current,
      stage: { stage: planned.name, visit, kind, holder, due, taskToken, ...(recused.length > 0 && { recused }) },
    },
    before,
    edited: {
      ...before,
      ...(clusterId !== undefined && { clusterId }),
      ...(noted && { noted }),
      ...(published && { published }),
    },
    actor,
    at: deps.clock.now(),
  });
  return stage ? { parked: true, nomination, stage } : { parked: false };
}

/** Handles a stage's timeout. An answer that arrived at the last moment wins. Never approves. */
export async function handleStageTimeout(
  deps: Pick<Deps, "clock" | "decisions" | "nominations">,
  { nominationId, visit }: EscalateStageInput,
): Promise<EscalateStageOutput> {
  const [before, stage] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  if (!before || !stage) throw new NotFound(`Stage ${visit} of nomination ${nominationId} was not found`);
  if (stage.answer) return stage.answer;

  const now = deps.clock.now();
  const waitUntil = (moment: Instant) => ({ outcome: "waiting", seconds: secondsBetween(now, moment) }) as const;
  if (now < stage.due) return waitUntil(stage.due);
  const decision = before.decisionId === undefined ? undefined : await deps.decisions.find(before.decisionId);
  const cannotBeSigned = decision !== undefined && isDecisionBlocked(decision, await deps.nominations.countOpen());
  const listedIn = decision && isListedIn(decision, nominationId) ? decision : undefined;
  const timeout = decideTimeout({ nomination: before, stage, cannotBeSigned, listedIn }, now);
  if (timeout.act === "lapse") {
    await saveMove(deps, { move: { name: "lapse" }, before, stage, actor, at: now, listedIn });
    return { outcome: "lapsed" };
  }
  if (timeout.act === "escalate") {
    const facts = { stage: stage.stage, organisation: stage.holder.organisationId, due: timeout.due };
    await saveEdit(deps, {
      before,
      after: { ...before, updatedAt: now },
      events: [{ kind: "stage-escalated", at: now, actor, facts }],
      stage: { ...stage, escalations: 1 },
    });
  }
  return waitUntil(timeout.until);
}
