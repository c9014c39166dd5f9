import { reconcileNomination } from "#functions/nominations/stages/reconcile-nomination.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import {
  awaitsAnyWorkflow,
  loadAwaitedWorkflows,
  maxHealthyRuns,
  restartWorkflows,
  type SharedWorkflows,
} from "#functions/work/stalls/failing-workflows.ts";
import type { Id } from "#schemas/primitives.ts";
import type { SelectedNomination } from "./bulk-action.rules.ts";

type RunDeps = Pick<Deps, "clock" | "decisions" | "executions" | "nominations" | "sessions" | "stalls">;

const concurrentRestarts = 6;

/** Restarts the failed workflows of these nominations, and of their votes and decisions. Returns how many now run. */
export async function runAgain(deps: RunDeps, selected: readonly SelectedNomination[]): Promise<number> {
  const nominations = selected.map(({ nomination }) => nomination);
  const shared = await loadAwaitedWorkflows(deps, nominations);
  if (!(await tryRestart(() => restartWorkflows(deps, shared), nominations[0]?.id))) return 0;

  const results = await mapInBatches(
    selected,
    (item) => tryRestart(() => restartOwnWorkflow(deps, item), item.nomination.id),
    concurrentRestarts,
  );
  await clearSharedStalls(
    deps,
    shared,
    nominations.map(({ id }) => id),
  );
  return results.filter(Boolean).length;
}

/** Ends the stall of the other dossiers that these workflows serve. One whose own workflow keeps failing stays stalled. */
async function clearSharedStalls(deps: RunDeps, running: SharedWorkflows, selectedIds: readonly Id[]): Promise<void> {
  if (running.sessions.length + running.decisions.length === 0) return;

  const stalls = await deps.stalls.listAll();
  const adrift = stalls.filter(({ kind, nominationId }) => kind === "adrift" && !selectedIds.includes(nominationId));
  const others = await deps.nominations.findMany(adrift.map(({ nominationId }) => nominationId));
  const served = others.filter((one) => (one.runs ?? 1) <= maxHealthyRuns && awaitsAnyWorkflow(one, running));
  await deps.stalls.saveMany(served.map(({ id }) => ({ nominationId: id, stall: undefined })));
}

async function restartOwnWorkflow(deps: RunDeps, { nomination, stage }: SelectedNomination): Promise<void> {
  await reconcileNomination(deps, { nomination, stage, hasFailed: true });
  await deps.stalls.saveMany([{ nominationId: nomination.id, stall: undefined }]);
}

/** Returns false if a record changed concurrently, or if a workflow still cannot be recovered. */
async function tryRestart(restart: () => Promise<void>, recordId: Id | undefined): Promise<boolean> {
  try {
    await restart();
    return true;
  } catch (error) {
    if (error instanceof StaleWrite) return false;

    reportFailure(error, { metric: "ResumeFailures", operation: "Restart workflow", recordId });
    return false;
  }
}
