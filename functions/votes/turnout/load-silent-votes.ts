import type { Deps } from "#functions/ports/deps.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
import { selectStillOpen } from "./silence.rules.ts";

/** Loads the open votes that the watch job last found to lack ballots. */
export async function loadOpenSilentVotes({
  clock,
  taskSources,
}: Pick<Deps, "clock" | "taskSources">): Promise<SilentVote[]> {
  const { silentVotes = [] } = (await taskSources.findOperationStatus()) ?? {};
  return selectStillOpen(silentVotes, clock.now());
}
