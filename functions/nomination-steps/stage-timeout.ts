import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import { saveEdit, saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import type { PendingStage } from "#functions/nominations/stages/waiting.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isDecisionBlocked } from "#schemas/rules/open-counts.rules.ts";
import type { EscalateStageInput, EscalateStageOutput } from "#schemas/runtime/steps.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import { awaitsRunningVote, decideTimeout } from "./timeout.rules.ts";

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

  const { cannotBeSigned, listedIn } = await loadDecisionStanding(deps, nomination);
  const isVoteRunning = stage.kind === "vote" && awaitsRunningVote(nomination, await deps.sessions.listUnfinished());
  const timeout = decideTimeout({ nomination, stage, cannotBeSigned, isVoteRunning, listedIn }, now);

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
    stage: { ...stage, escalations: 1, escalatedAt: now },
  });
}

export function waitUntil(moment: Instant, now: Instant): EscalateStageOutput {
  return { outcome: "waiting", seconds: secondsBetween(now, moment) };
}
