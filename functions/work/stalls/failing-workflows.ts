import { restartDecisionWorkflow } from "#functions/decisions/record/restart-workflow.ts";
import { findCoveringSession, isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionRef } from "#functions/ports/workflows.ts";
import { restartSessionWorkflow } from "#functions/votes/session/manage/restart-workflow.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";

type WorkflowDeps = Pick<Deps, "clock" | "decisions" | "executions" | "sessions">;

/** The unfinished votes and decisions. One execution serves all dossiers of each. */
export type SharedWorkflows = {
  readonly sessions: readonly SessionSummary[];
  readonly decisions: readonly Decision[];
};

/** Further restarts are unlikely to fix a workflow that has needed more runs than this. */
export const maxHealthyRuns = 2;

/** Loads the votes and decisions whose third or later execution has failed, or whose new execution did not start. */
export async function loadFailingWorkflows(
  { decisions, executions }: WorkflowDeps,
  sessions: readonly SessionSummary[],
): Promise<SharedWorkflows> {
  const selectFailing = async <Ref extends ExecutionRef>(machine: "decision" | "session", records: readonly Ref[]) => {
    const restarted = records.filter(({ runs = 1 }) => runs > 1);
    const statuses = await mapInBatches(restarted, (record) => executions.getStatus(machine, record));
    return restarted.filter(
      ({ runs = 1 }, index) => statuses[index] === "absent" || (statuses[index] === "ended" && runs > maxHealthyRuns),
    );
  };
  return {
    sessions: await selectFailing("session", sessions),
    decisions: await selectFailing("decision", await decisions.listUnfinished()),
  };
}

export const awaitsAnyWorkflow = (nomination: Nomination, { sessions, decisions }: SharedWorkflows): boolean =>
  sessions.some((session) => awaitsSession(nomination, session)) ||
  decisions.some((decision) => awaitsDecision(nomination, decision));

/** Loads the votes and decisions that one of these nominations awaits. */
export async function loadAwaitedWorkflows(
  deps: WorkflowDeps,
  nominations: readonly Nomination[],
): Promise<SharedWorkflows> {
  const [sessions, decisions] = await Promise.all([deps.sessions.listUnfinished(), deps.decisions.listUnfinished()]);
  return {
    sessions: sessions.filter((session) => nominations.some((one) => awaitsSession(one, session))),
    decisions: decisions.filter((decision) => nominations.some((one) => awaitsDecision(one, decision))),
  };
}

/** Restarts each of these votes and decisions, unless its execution runs. */
export async function restartWorkflows(deps: WorkflowDeps, { sessions, decisions }: SharedWorkflows): Promise<void> {
  // The lists may lag, so each record is read again.
  for (const { id } of sessions) {
    const session = await deps.sessions.find(id);
    if (!session || session.done) continue;
    const status = await deps.executions.getStatus("session", session);
    if (status === "absent" || status === "ended") await restartSessionWorkflow(deps, session, status);
  }
  for (const { id } of decisions) {
    const decision = await deps.decisions.find(id);
    if (!decision || decision.state === "published" || decision.state === "cancelled") continue;
    const status = await deps.executions.getStatus("decision", decision);
    if (status === "absent" || status === "ended") await restartDecisionWorkflow(deps, decision, status);
  }
}

/** A council's execution also drafts the decisions of those whom it has chosen. */
function awaitsSession(nomination: Nomination, session: SessionSummary): boolean {
  if (session.state === "cancelled") return false;
  if (findCoveringSession(nomination, [session])) return isOnList(session, nomination);

  const awaitsDraft = nomination.route[nomination.current]?.name === "decision" && nomination.decisionId === undefined;
  return awaitsDraft && session.body === "council" && session.listedIds?.includes(nomination.id) === true;
}

const awaitsDecision = ({ id }: Nomination, { awardees }: Decision): boolean =>
  awardees.some(({ nominationId }) => nominationId === id);
