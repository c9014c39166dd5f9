import type { ReconcileOutcome } from "#functions/nominations/stages/reconcile-nomination.ts";
import { inject } from "#functions/platform/inject.ts";
import { log } from "#functions/platform/logger.ts";
import { followUpLapse, listLapsedProposals } from "#functions/registry/second-approval/lapse-proposal.ts";
import { step } from "#functions/serving/step.ts";
import { sendDailyDigestToHolders, sendDailyDigestsForHeldMails } from "#functions/work/digest/send-daily-digest.ts";
import type { Instant } from "#schemas/primitives.ts";
import { ScheduledEvent, SweepDeadlinesOutput } from "#schemas/runtime/steps.ts";
import { seatKey, deskSeat, type Party } from "#schemas/work/obligation.ts";
import { refreshQueuedMail } from "./email/refresh-queued-mail.ts";
import { finishFollowUps } from "./finish-follow-ups.ts";
import { tellOfLostWork } from "./lost-work/tell-of-lost-work.ts";
import { applyAllianceMergers } from "./mergers/apply-mergers.ts";
import { finishAbandonedDrafts, reconcileDecisions, reconcileSessions } from "./reconcile-workflows.ts";
import { recordAwaitedApprovals } from "./record-awaited-approvals.ts";
import { askHolders } from "./reminders/ask-holders.ts";
import { createFindings, type Findings, saveEscalations } from "./reminders/follow-up.ts";
import { remindProvinces } from "./reminders/remind-provinces.ts";
import { workSources } from "./reminders/sources.ts";
import { tellAdministrators } from "./reminders/tell-administrators.ts";
import { warnOfExpiringKeys } from "./reminders/warn-of-expiring-keys.ts";
import { type Scan, scanNominations } from "./scan-nominations.ts";
import { submitWaiting } from "./submit-waiting.ts";
import { sweepDependencies, type SweepDeps } from "./sweep-deps.ts";
import { createSweep, stepBudgetSeconds, type SweepSteps } from "./sweep-steps.ts";

/**
 * Runs the periodic sweep: applies the reminder policy, and reconciles records with their workflows. It never answers
 * on a user's behalf, and one failure does not stop the rest. Idempotent. A step that exceeds its time budget leaves
 * the remainder to the next run.
 */
export async function sweepDeadlines(deps: SweepDeps): Promise<SweepDeadlinesOutput> {
  const { runStep, failureCount } = createSweep(deps.clock);
  const { applyMergers, mails } = await finishDeferredWork(deps, runStep);

  const unfinished = await deps.sessions.listUnfinished();
  const findings = createFindings();
  const reminderCount = await followUpWork(deps, findings, runStep);

  const scan: Scan = { outcomes: [], stalls: [], abandonedClaims: [], findings };
  await runStep("Reconcile nominations", (steps) => scanNominations(deps, { unfinished, applyMergers, scan }, steps));

  // Each person gets one email for everything, so this comes after all nominations have moved.
  const digestCount = await sendDigests(deps, scan, runStep);

  const sessions = await runStep("Reconcile sessions", (steps) => reconcileSessions(deps, steps));
  const decisions = await runStep("Reconcile decisions", async (steps) => {
    await finishAbandonedDrafts(deps, scan.abandonedClaims, steps);
    return reconcileDecisions(deps, steps);
  });

  const totals = {
    looked: scan.outcomes.length,
    reminded: reminderCount + digestCount,
    resumed: countOutcomes(scan, "resumed"),
    started: countOutcomes(scan, "started"),
    restarted: countOutcomes(scan, "restarted"),
    sessions: sessions ?? 0,
    decisions: decisions ?? 0,
    mails: mails ?? 0,
  };
  const failures = failureCount();
  log(failures > 0 ? "warn" : "info", "Sweep totals", { ...totals, failures });
  return { ...totals, failed: failures };
}

type RunStep = ReturnType<typeof createSweep>["runStep"];

/** Does what earlier requests left to the sweep. Returns the mergers for the scan, and the number of emails sent. */
async function finishDeferredWork(deps: SweepDeps, runStep: RunStep) {
  // An accepted spreadsheet whose upload request ended before all rows were written.
  await runStep("Write registry sheets", () =>
    deps.registrySheets.resumeImport(stepBudgetSeconds["Write registry sheets"]),
  );

  // Before the emails, because a merger ends the seats that their links are issued for.
  const applyMergers = await runStep("Apply mergers", (steps) => applyAllianceMergers(deps, steps));
  await runStep("Submit waiting dossiers", (steps) => submitWaiting(deps, steps));
  await runStep("Finish follow-ups", (steps) => finishFollowUps(deps, steps));
  await runStep("Tell of lost work", (steps) => tellOfLostWork(deps, steps));

  // Unlike SendMail it does not back off, so that an operator who has fixed a fault can empty the outbox.
  const mails = await runStep("Send waiting emails", ({ isOutOfTime }) =>
    deps.mailer.retryPending((mail, queuedAt) => refreshQueuedMail(deps, mail, queuedAt), { isOutOfTime }),
  );
  return { applyMergers, mails };
}

/** Follows up the work that the scan of nominations does not reach. Returns the number of reminders. */
async function followUpWork(deps: SweepDeps, findings: Findings, runStep: RunStep): Promise<number> {
  await runStep("Follow up lapsed proposals", async ({ attemptEach }) =>
    attemptEach("Follow up lapse", await listLapsedProposals(deps), (proposal) => followUpLapse(deps, proposal)),
  );
  await runStep("Record awaited approvals", () => recordAwaitedApprovals(deps));
  await runStep("Warn of expiring keys", (steps) => warnOfExpiringKeys(deps, steps));
  await runStep("Remind provinces", (steps) => remindProvinces(deps, steps));

  let sentCount = 0;
  for (const [name, followUpAll] of workSources)
    sentCount += (await runStep(name, (steps) => followUpAll(deps, { ...steps, findings }))) ?? 0;

  // After the reminders, which carry a link too.
  await runStep("Ask holders", (steps) => askHolders(deps, steps));
  return sentCount;
}

/** Returns the number of emails. */
async function sendDigests(deps: SweepDeps, scan: Scan, runStep: RunStep): Promise<number> {
  const perSeat = await runStep("Notify holders", (steps) => notifyHolders(deps, scan, steps));
  const toReaders = await runStep("Notify readers", ({ isOutOfTime }) =>
    sendDailyDigestsForHeldMails(deps, isOutOfTime),
  );
  return [...(perSeat ?? []), toReaders].reduce<number>((sum, count) => sum + (count ?? 0), 0);
}

/** Returns the number of emails sent to each seat. */
async function notifyHolders(deps: SweepDeps, { findings, stalls }: Scan, { attempt, attemptEach }: SweepSteps) {
  await attempt("Store escalations", () => saveEscalations(deps, findings));
  await attempt("Tell administrators", () => tellAdministrators(deps, stalls));

  // The desk's news includes what is late with others, which only its own tasks show.
  const news = new Map<string, { party: Party; times?: Instant[] }>([
    ...findings.news,
    [seatKey(deskSeat), { party: deskSeat }],
  ]);
  const parties = [...news].map(([id, entry]) => ({ id, ...entry }));
  return attemptEach("Notify seat", parties, ({ party, times }) => sendDailyDigestToHolders(deps, party, times));
}

function countOutcomes({ outcomes }: Scan, outcome: ReconcileOutcome): number {
  return outcomes.filter((one) => one === outcome).length;
}

export const handler = step({
  name: "sweep-deadlines",
  input: ScheduledEvent,
  output: SweepDeadlinesOutput,
  run: inject(sweepDependencies, sweepDeadlines),
});
