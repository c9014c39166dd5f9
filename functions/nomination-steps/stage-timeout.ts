import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import type { PendingStage } from "#functions/nominations/stages/waiting.rules.ts";
import { loadTurnFacts } from "#functions/nominations/turn/load-turns.ts";
import { findStageTurn, findTurn } from "#functions/nominations/turn/turn.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import type { EscalateStageInput, EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { decideTimeout } from "./timeout.rules.ts";

type TimeoutDeps = Pick<Deps, "clock" | "decisions" | "nominations" | "sessions">;

const actor = { kind: "system" } as const;

/** Notes on an unanswered stage that its workflow has timed out, and returns both records as stored. */
export async function recordTimeout(
  deps: Pick<Deps, "nominations">,
  { nominationId, visit }: EscalateStageInput,
): Promise<PendingStage> {
  const [before, stage] = await Promise.all([
    deps.nominations.find(nominationId),
    deps.nominations.findStage(nominationId, visit),
  ]);
  if (!before || !stage) throw new NotFound(`Stage ${visit} of nomination ${nominationId} was not found`);
  if (stage.answer || stage.hasTimedOut) return { nomination: before, stage };

  const timedOut: StageRecord = { ...stage, hasTimedOut: true };
  const nomination = await saveEdit(deps, { before, after: before, events: [], stage: timedOut });
  return { nomination, stage: { ...timedOut, version: stage.version + 1 } };
}

/**
 * Records a stage's missed deadline or its lapse, once, whether the workflow or the sweep asks first. An answer that
 * arrived at the last moment wins. Never approves.
 */
export async function applyDeadline(
  deps: TimeoutDeps,
  { nomination, stage }: PendingStage,
): Promise<EscalateStageOutput> {
  if (stage.answer) return stage.answer;

  const now = deps.clock.now();
  if (now < stage.due) return waitUntil(stage.due, now);

  const facts = await loadTurnFacts(deps, nomination);
  const listedIn = facts.decision && isListedIn(facts.decision, nomination.id) ? facts.decision : undefined;
  const timeout = decideTimeout({ nomination, stage, turn: findStageTurn(facts, now), listedIn }, now);

  if (timeout.act === "lapse") {
    await saveMove(deps, { move: { name: "lapse" }, before: nomination, stage, actor, at: now, listedIn });
    return { outcome: "lapsed" };
  }
  if (timeout.act === "escalate") {
    const seat = findTurn(facts, now)?.seat ?? stage.holder;
    await saveMissedDeadline(deps, nomination, stage, { seat, due: timeout.due, now });
  }
  return waitUntil(timeout.until, now);
}

async function saveMissedDeadline(
  deps: Pick<Deps, "nominations">,
  before: Nomination,
  stage: StageRecord,
  { seat, due, now }: { readonly seat: Seat; readonly due: Instant; readonly now: Instant },
): Promise<void> {
  const facts = { stage: stage.stage, organisation: seat.organisationId, due };
  await saveEdit(deps, {
    before,
    after: { ...before, updatedAt: now },
    events: [{ kind: "stage-escalated", at: now, actor, facts }],
    stage: { ...stage, escalations: 1, escalatedAt: now },
  });
}

export function waitUntil(moment: Instant, now: Instant): EscalateStageOutput {
  return { outcome: "waiting", seconds: secondsBetween(now, moment) };
}
