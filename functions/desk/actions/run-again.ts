import { reconcileNomination } from "#functions/nominations/stages/reconcile-nomination.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { restartAwaitedWorkflows } from "#functions/work/stalls/failing-workflows.ts";
import type { Id } from "#schemas/primitives.ts";
import type { SelectedNomination } from "./bulk-action.rules.ts";

type RunDeps = Pick<Deps, "clock" | "decisions" | "executions" | "nominations" | "sessions" | "stalls">;

const concurrentRestarts = 6;

/** Restarts the failed workflows of these nominations, and of their votes and decisions. Returns how many now run. */
export async function runAgain(deps: RunDeps, selected: readonly SelectedNomination[]): Promise<number> {
  const nominations = selected.map(({ nomination }) => nomination);
  if (!(await tryRestart(() => restartAwaitedWorkflows(deps, nominations), nominations[0]?.id))) return 0;

  const results = await mapInBatches(
    selected,
    (item) => tryRestart(() => restartOwnWorkflow(deps, item), item.nomination.id),
    concurrentRestarts,
  );
  return results.filter(Boolean).length;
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
