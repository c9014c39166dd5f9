import * as providers from "#functions/adapters/providers.ts";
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
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { log } from "#functions/platform/logger.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { followUpAwardRefusal } from "#functions/registry/second-approval/ask-for-award-refusal.ts";
import { followUpLapse, listLapsedProposals } from "#functions/registry/second-approval/lapse-proposal.ts";
import { step } from "#functions/serving/step.ts";
import { sendDailyDigestToHolders, sendDailyDigestsForHeldMails } from "#functions/work/digest/send-daily-digest.ts";
import { loadDossiers } from "#functions/work/records/load-dossiers.ts";
import { createStallRecorder, type FoundStall } from "#functions/work/stalls/scan-stalls.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { ScheduledEvent, SweepDeadlinesOutput } from "#schemas/runtime/steps.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { seatKey, deskSeat, type Party } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { refreshQueuedMail } from "./email/refresh-queued-mail.ts";
import { finishFollowUps } from "./finish-follow-ups.ts";
import { followIntake, notifyLateArrival } from "./follow-intake.ts";
import { createVoteObstacleMarker } from "./mark-vote-obstacles.ts";
import { applyAllianceMergers, type ApplyMergers } from "./mergers/apply-mergers.ts";
import { createClusterReassigner } from "./mergers/reassign-to-cluster.ts";
import { moveFromDayOff } from "./move-from-day-off.ts";
import { finishAbandonedDrafts, reconcileDecisions, reconcileSessions } from "./reconcile-workflows.ts";
import { recordAwaitedApprovals } from "./record-awaited-approvals.ts";
import { askHolders } from "./reminders/ask-holders.ts";
import { type Findings, saveEscalations } from "./reminders/follow-up.ts";
import { followUpDossier, workSources } from "./reminders/sources.ts";
import { tellAdministrators } from "./reminders/tell-administrators.ts";
import { submitWaiting } from "./submit-waiting.ts";
import { createSweep, stepBudgetSeconds, type SweepSteps } from "./sweep-steps.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.earlierAwards,
  providers.executions,
  providers.followUps,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.ownAlliance,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
  providers.registrySheets,
  providers.seatChanges,
  providers.sessions,
  providers.submissions,
  providers.taskSources,
  providers.stalls,
  providers.submissions,
  providers.waitingCounts,
];

/**
 * Runs the periodic sweep: applies the reminder policy, and reconciles records with their workflows. It never answers
 * on a user's behalf, and one failure does not stop the rest. Idempotent. A step that exceeds its time budget leaves
 * the remainder to the next run.
 */
export async function sweepDeadlines(deps: DepsFrom<typeof dependencies>): Promise<SweepDeadlinesOutput> {
  const { runStep, failureCount } = createSweep(deps.clock);
  // An accepted spreadsheet whose upload request ended before all rows were written.
  await runStep("Write registry sheets", () =>
    deps.registrySheets.resumeImport(stepBudgetSeconds["Write registry sheets"]),
  );
  // Before the emails, because a merger ends the seats that their links are issued for.
  const applyMergers = await runStep("Apply mergers", (steps) => applyAllianceMergers(deps, steps));
  await runStep("Submit waiting dossiers", (steps) => submitWaiting(deps, steps));
  await runStep("Finish follow-ups", (steps) => finishFollowUps(deps, steps));
  // Unlike SendMail it does not back off, so that an operator who has fixed a fault can empty the outbox.
  const mails = await runStep("Send waiting emails", ({ isOutOfTime }) =>
    deps.mailer.retryPending((mail, queuedAt) => refreshQueuedMail(deps, mail, queuedAt), { isOutOfTime }),
  );
  const unfinished = await deps.sessions.listUnfinished();
  const findings: Findings = { news: new Map(), escalations: new Map() };
  const reminders: (number | undefined)[] = [];
  await runStep("Follow up lapsed proposals", async ({ attemptEach }) =>
    attemptEach("Follow up lapse", await listLapsedProposals(deps), (proposal) => followUpLapse(deps, proposal)),
  );
  await runStep("Record awaited approvals", () => recordAwaitedApprovals(deps));
  for (const [name, followUpAll] of workSources)
    reminders.push(await runStep(name, (steps) => followUpAll(deps, { ...steps, findings })));
  // After the reminders, which carry a link too.
  await runStep("Ask holders", (steps) => askHolders(deps, steps));
  const scan: Scan = { outcomes: [], stalls: [], abandonedClaims: [], findings };
  await runStep("Reconcile nominations", (steps) => scanNominations(deps, { unfinished, applyMergers, scan }, steps));
  // Each person gets one email for everything, so this comes after all nominations have moved.
  const holders = await runStep("Notify holders", async ({ attempt, attemptEach }) => {
    await attempt("Store escalations", () => saveEscalations(deps, findings));
    await attempt("Tell administrators", () => tellAdministrators(deps, scan.stalls));
    // The desk's news includes what is late with others, which only its own tasks show.
    const news = new Map<string, { party: Party; times?: Instant[] }>([
      ...findings.news,
      [seatKey(deskSeat), { party: deskSeat }],
    ]);
    const parties = [...news].map(([id, entry]) => ({ id, ...entry }));
    return attemptEach("Notify seat", parties, ({ party, times }) => sendDailyDigestToHolders(deps, party, times));
  });
  const readers = await runStep("Notify readers", ({ isOutOfTime }) => sendDailyDigestsForHeldMails(deps, isOutOfTime));
  const sessions = await runStep("Reconcile sessions", (steps) => reconcileSessions(deps, steps));
  const decisions = await runStep("Reconcile decisions", async (steps) => {
    await finishAbandonedDrafts(deps, scan.abandonedClaims, steps);
    return reconcileDecisions(deps, steps);
  });
  const count = (outcome: ReconcileOutcome) => scan.outcomes.filter((entry) => entry === outcome).length;
  const totals = {
    looked: scan.outcomes.length,
    reminded: [...reminders, ...(holders ?? []), readers].reduce<number>((sum, sent) => sum + (sent ?? 0), 0),
    resumed: count("resumed"),
    started: count("started"),
    restarted: count("restarted"),
    sessions: sessions ?? 0,
    decisions: decisions ?? 0,
    mails: mails ?? 0,
  };
  const failures = failureCount();
  log(failures > 0 ? "warn" : "info", "Sweep totals", { ...totals, failures });
  return { ...totals, failed: failures };
}

/** What the scan has found so far. Later steps use it even if the scan fails midway. */
type Scan = {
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
async function scanNominations(
  deps: DepsFrom<typeof dependencies>,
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
    const contextOf = await attempt("Load units", () => loadUnitContexts(deps, merged));
    const noted = await mapInBatches(merged, async (one) => {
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
    const current = await mapInBatches(
      moved,
      async (one) => (await attempt("Refresh recusals", () => refreshReview(deps, one), one.id)) ?? one,
      recusalBatchSize,
    );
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

export const handler = step({
  name: "sweep-deadlines",
  input: ScheduledEvent,
  output: SweepDeadlinesOutput,
  run: inject(dependencies, sweepDeadlines),
});
