import { hasAbandonedClaim } from "#functions/decisions/draft/drafting-work.rules.ts";
import { markScorePause } from "#functions/nominations/scores/correction/bloc-pause.ts";
import {
  reconcileNomination,
  type ReconcileOutcome,
  type NominationWorkflowState,
} from "#functions/nominations/stages/reconcile-nomination.ts";
import { log } from "#functions/platform/logger.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { loadDossiers } from "#functions/work/records/load-dossiers.ts";
import { awaitsAnyWorkflow, loadFailingWorkflows, maxHealthyRuns } from "#functions/work/stalls/failing-workflows.ts";
import { createStallRecorder, type FoundStall } from "#functions/work/stalls/scan-stalls.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { notifyLateArrival } from "./follow-intake.ts";
import { createVoteObstacleMarker } from "./mark-vote-obstacles.ts";
import type { ApplyMergers } from "./mergers/apply-mergers.ts";
import { createClusterReassigner } from "./mergers/reassign-to-cluster.ts";
import type { Findings } from "./reminders/follow-up.ts";
import { followUpDossier } from "./reminders/sources.ts";
import { repairNominations } from "./repair-nominations.ts";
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

/** What all batches of one scan share. */
type ScanContext = Awaited<ReturnType<typeof loadScanContext>>;

/** A nomination's workflow, with the records that its work depends on unless they could not be loaded. */
type ScannedDossier = {
  readonly state: NominationWorkflowState;
  readonly dossier: DossierRecord<Nomination> | undefined;
};

/** Scans the open nominations in batches. The next sweep continues after the last batch that this one finished. */
export async function scanNominations(
  deps: SweepDeps,
  input: ScanInput,
  { attempt, isOutOfTime }: SweepSteps,
): Promise<void> {
  const context = await loadScanContext(deps, input, attempt);
  const recount = await attempt("Load counters", () => deps.waitingCounts.beginRecount(deps.clock.now()));

  await deps.nominations.sweep(async (batch, position) => {
    recount?.add(batch, position);
    await scanBatch(deps, context, batch);
    return !position.isLast && isOutOfTime();
  });

  const corrected = await attempt("Correct counters", async () => recount?.finish(deps.clock.now()));
  for (const allianceId of corrected ?? []) log("warn", "Corrected the counters of open nominations", { allianceId });
}

/** A part that fails to load is undefined, and the scan goes on without it. */
async function loadScanContext(deps: SweepDeps, input: ScanInput, attempt: SweepSteps["attempt"]) {
  const reassignToCluster = createClusterReassigner(deps, input.unfinished);
  const markObstacle = createVoteObstacleMarker(deps);

  // Without this list, a failed workflow is still found once it leaves something undone.
  const hasWorkflowFailed = await attempt("List failed workflows", () =>
    deps.executions.loadFailureCheck("nomination"),
  );
  const failing = await attempt("Find failing votes and decisions", () => loadFailingWorkflows(deps, input.unfinished));
  await attempt("Reconcile undelivered emails", () => deps.mailRecords.resolveBounces());
  const recordStalls = await attempt("Load stalls", () => createStallRecorder(deps, input.unfinished));
  const counts = await attempt("Load blocked decisions", () => deps.nominations.countOpen());

  return { ...input, attempt, reassignToCluster, markObstacle, hasWorkflowFailed, failing, recordStalls, counts };
}

async function scanBatch(deps: SweepDeps, context: ScanContext, batch: readonly Nomination[]): Promise<void> {
  const { scan, unfinished, attempt, applyMergers, hasWorkflowFailed, failing, recordStalls } = context;
  const merged = (await applyMergers?.(batch)) ?? batch;
  const current = await repairNominations(deps, merged, unfinished, attempt);

  const states = await loadWorkflowStates(deps, current, hasWorkflowFailed ?? (() => false));
  const scanned = await markVoteObstacles(deps, context, states);

  const outcomes = await mapInBatches(scanned, (one) => reconcileAndFollowUp(deps, context, one));
  scan.outcomes.push(...outcomes);

  if (!recordStalls) return;
  const reconciled = scanned.map(({ state: { nomination, stage } }, index) => ({
    nomination,
    stage,
    adrift: isAdrift(nomination, outcomes[index]) || (failing !== undefined && awaitsAnyWorkflow(nomination, failing)),
  }));
  const stalls = await attempt("Record stalls", () => recordStalls(reconciled));
  scan.stalls.push(...(stalls ?? []));
}

/** Loads each nomination's dossier, and marks on the nomination what prevents its vote. */
async function markVoteObstacles(
  deps: SweepDeps,
  { unfinished, counts, attempt, markObstacle }: ScanContext,
  states: readonly NominationWorkflowState[],
): Promise<ScannedDossier[]> {
  const nominations = states.map(({ nomination }) => nomination);
  const known = { stages: states.flatMap(({ stage }) => stage ?? []), sessions: unfinished, counts };
  const unmarked = await attempt("Load waiting work", () => loadDossiers(deps, nominations, known));

  const dossiers = await mapInBatches(unmarked ?? [], async (dossier) => {
    const { nomination, vote } = dossier;
    const mark = async () => markScorePause(deps, await markObstacle(dossier), vote);
    const marked = await attempt("Mark vote obstacle", mark, nomination.id);
    return { ...dossier, nomination: marked ?? nomination };
  });
  return states.map((state, index) => {
    const dossier = dossiers[index];
    return { state: { ...state, nomination: dossier?.nomination ?? state.nomination }, dossier };
  });
}

/** Recovers a nomination's workflow or, if that is sound, follows up its work. Undefined if the recovery failed. */
async function reconcileAndFollowUp(
  deps: SweepDeps,
  context: ScanContext,
  { state, dossier }: ScannedDossier,
): Promise<ReconcileOutcome | undefined> {
  const { attempt, scan } = context;
  const { id } = state.nomination;
  if (dossier && hasAbandonedClaim(dossier, deps.clock.now())) scan.abandonedClaims.push(dossier.nomination);

  const outcome = await attempt("Reconcile nomination", () => reconcileNomination(deps, state), id);
  if (outcome !== "sound") return outcome;

  // A failed reminder says nothing about the workflow, so it must not raise the board's technical warning.
  await attempt("Follow up nomination", () => followUpWork(deps, context, { state, dossier }), id);
  return outcome;
}

async function followUpWork(
  deps: SweepDeps,
  { scan: { findings }, reassignToCluster }: ScanContext,
  { state, dossier }: ScannedDossier,
): Promise<void> {
  const newHolder = await reassignToCluster(state);
  if (newHolder) findings.news.set(seatKey(newHolder), { party: newHolder, times: [deps.clock.now()] });
  else if (dossier) await followUpDossier(deps, findings, dossier);

  if (dossier) await notifyLateArrival(deps, dossier);
}

/** Whether a workflow could not be recovered. `outcome` is undefined if the attempt failed. */
function isAdrift({ runs = 1 }: Nomination, outcome: ReconcileOutcome | undefined): boolean {
  return outcome === undefined || (outcome === "restarted" && runs > maxHealthyRuns);
}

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
