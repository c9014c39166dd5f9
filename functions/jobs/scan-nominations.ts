import { hasAbandonedClaim } from "#functions/decisions/draft/drafting-work.rules.ts";
import { loadUnitContexts } from "#functions/nominations/concerns/load-unit-contexts.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { mayBeOutdated } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import {
  reconcileNomination,
  type ReconcileOutcome,
  type NominationWorkflowState,
} from "#functions/nominations/stages/reconcile-nomination.ts";
import { recusalBatchSize, refreshReview } from "#functions/nominations/stages/refresh-recusals.ts";
import { findVoteClosing } from "#functions/nominations/stages/waiting.rules.ts";
import { log } from "#functions/platform/logger.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { followUpAwardRefusal } from "#functions/registry/second-approval/ask-for-award-refusal.ts";
import { loadDossiers } from "#functions/work/records/load-dossiers.ts";
import { createStallRecorder, type FoundStall } from "#functions/work/stalls/scan-stalls.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { followIntake, notifyLateArrival } from "./follow-intake.ts";
import { createVoteObstacleMarker } from "./mark-vote-obstacles.ts";
import type { ApplyMergers } from "./mergers/apply-mergers.ts";
import { createClusterReassigner } from "./mergers/reassign-to-cluster.ts";
import { moveFromDayOff } from "./move-from-day-off.ts";
import type { Findings } from "./reminders/follow-up.ts";
import { followUpDossier } from "./reminders/sources.ts";
import type { SweepDeps } from "./sweep-deps.ts";
import type { SweepSteps } from "./sweep-steps.ts";

/** What the scan has found so far. Later steps use it even if the scan fails midway. */
export type Scan = {
  readonly outcomes: (ReconcileOutcome | undefined)[];
  readonly stalls: FoundStall[];
  readonly abandonedClaims: Nomination[];
  readonly findings: Findings;
};

type ScanInput = {
  readonly unfinished: readonly SessionSummary[];
  readonly applyMergers: ApplyMergers | undefined;
  readonly scan: Scan;
};

/** The next sweep continues after the last batch that this one finished. */
export async function scanNominations(
  deps: SweepDeps,
  { unfinished, applyMergers, scan: { outcomes, stalls, abandonedClaims, findings } }: ScanInput,
  { attempt, isOutOfTime }: SweepSteps,
): Promise<void> {
  const reassignToCluster = createClusterReassigner(deps, unfinished);
  const markObstacle = createVoteObstacleMarker(deps);
  // Without this list, a failed workflow is still found once it leaves something undone.
  const hasWorkflowFailed = await attempt("List failed workflows", () =>
    deps.executions.loadFailureCheck("nomination"),
  );
  await attempt("Reconcile undelivered emails", () => deps.mailRecords.resolveBounces());
  const recordStalls = await attempt("Load stalls", () => createStallRecorder(deps, unfinished));
  const counts = await attempt("Load blocked decisions", () => deps.nominations.countOpen());
  const recount = await attempt("Load counters", () => deps.waitingCounts.beginRecount(deps.clock.now()));

  const reconcile = async (
    state: NominationWorkflowState,
    dossier: DossierRecord<Nomination> | undefined,
  ): Promise<ReconcileOutcome> => {
    if (dossier && hasAbandonedClaim(dossier, deps.clock.now())) abandonedClaims.push(dossier.nomination);
    const outcome = await reconcileNomination(deps, state);
    if (outcome !== "sound") return outcome;
    const party = await reassignToCluster(state);
    if (party) findings.news.set(seatKey(party), { party, times: [deps.clock.now()] });
    else if (dossier) await followUpDossier(deps, findings, dossier);
    if (dossier) await notifyLateArrival(deps, dossier);
    return outcome;
  };

  await deps.nominations.sweep(async (batch, position) => {
    recount?.add(batch, position);
    const merged = (await applyMergers?.(batch)) ?? batch;
    const current = await refreshNominations(deps, merged, unfinished, attempt);

    const loaded = await loadWorkflowStates(deps, current, hasWorkflowFailed ?? (() => false));
    const unmarked = await attempt("Load waiting work", () =>
      loadDossiers(
        deps,
        loaded.map(({ nomination }) => nomination),
        { stages: loaded.flatMap(({ stage }) => stage ?? []), sessions: unfinished, counts },
      ),
    );
    const dossiers = await mapInBatches(unmarked ?? [], async (dossier) => {
      const { nomination } = dossier;
      const marked = await attempt("Mark vote obstacle", () => markObstacle(dossier), nomination.id);
      return { ...dossier, nomination: marked ?? nomination };
    });
    const states = loaded.map((state, index) => ({
      ...state,
      nomination: dossiers[index]?.nomination ?? state.nomination,
    }));

    const results = await mapInBatches([...states.entries()], ([index, state]) =>
      attempt("Reconcile nomination", () => reconcile(state, dossiers[index]), state.nomination.id),
    );
    outcomes.push(...results);

    const scanned = states.map(({ nomination, stage }, index) => ({
      nomination,
      stage,
      adrift: results[index] === undefined || (results[index] === "restarted" && hasFailedRepeatedly(nomination)),
    }));
    if (recordStalls) stalls.push(...((await attempt("Record stalls", () => recordStalls(scanned))) ?? []));
    return !position.isLast && isOutOfTime();
  });

  const corrected = await attempt("Correct counters", async () => recount?.finish(deps.clock.now()));
  for (const allianceId of corrected ?? []) log("warn", "Corrected the counters of open nominations", { allianceId });
}

/** Brings each nomination's concerns, deadline and recusals up to date. One whose refresh fails stays as it was. */
async function refreshNominations(
  deps: SweepDeps,
  batch: readonly Nomination[],
  unfinished: readonly SessionSummary[],
  attempt: SweepSteps["attempt"],
): Promise<Nomination[]> {
  const contextOf = await attempt("Load units", () => loadUnitContexts(deps, batch));
  const noted = await mapInBatches(batch, async (one) => {
    if (one.refusal)
      return (await attempt("Follow up refusal", () => followUpAwardRefusal(deps, one.id), one.id)) ?? one;
    // Every other approval refreshes the concerns itself, but a ballot reads no nomination.
    const isOnBallot = findVoteClosing(one, unfinished, deps.clock.now()) !== undefined;
    if (!isOnBallot && contextOf && !mayBeOutdated(one, contextOf(one))) return one;
    return (await attempt("Refresh concerns", () => refreshConcerns(deps, [one]), one.id))?.[0] ?? one;
  });

  const moveDeadline = async (one: Nomination) => followIntake(deps, await moveFromDayOff(deps, one));
  const moved = await mapInBatches(
    noted,
    async (one) => (await attempt("Move deadline", () => moveDeadline(one), one.id)) ?? one,
  );

  // A term that begins or ends overnight, a merger and an import all change who is recused.
  return mapInBatches(
    moved,
    async (one) => (await attempt("Refresh recusals", () => refreshReview(deps, one), one.id)) ?? one,
    recusalBatchSize,
  );
}

/** Further restarts are unlikely to fix a workflow that keeps failing. */
const hasFailedRepeatedly = ({ runs = 1 }: Nomination): boolean => runs > 2;

async function loadWorkflowStates(
  { nominations }: Pick<Deps, "nominations">,
  open: readonly Nomination[],
  hasWorkflowFailed: (record: ExecutionRef) => boolean,
): Promise<NominationWorkflowState[]> {
  const stages = await nominations.findCurrentStages(open);
  const stageByKey = new Map(stages.map((stage) => [`${stage.nominationId} ${stage.visit}`, stage]));
  return open.map((nomination) => ({
    nomination,
    stage: stageByKey.get(`${nomination.id} ${nomination.visit}`),
    hasFailed: hasWorkflowFailed(nomination),
  }));
}
