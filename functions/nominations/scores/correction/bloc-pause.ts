import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { awaitsVote } from "#schemas/rules/registry/cluster.rules.ts";
import { saveEdit } from "../../lifecycle/save-nomination.ts";
import { loadBlocCorrections } from "../../turn/load-bloc-corrections.ts";
import { planTimeAfterPause } from "../../turn/time-after-pause.ts";
import { awaitsScore, selectTurnFacts, type TurnFacts } from "../../turn/turn.rules.ts";

const pageSize = 250;

/** Marks the dossiers in a nomination's bloc, after its correction began or ended. The sweep finishes what this misses. */
export async function markBlocPause(
  deps: Pick<Deps, "clock" | "nominations" | "sessions">,
  nomination: Nomination,
): Promise<void> {
  const { seasonId, clusterId } = nomination;
  if (clusterId === undefined) return;

  const [queued, sessions, corrected] = await Promise.all([
    listAllPages((cursor) =>
      deps.nominations.listByStage(seasonId, "cluster-vote", { clusterId, cursor, limit: pageSize }),
    ),
    deps.sessions.listInProgress([{ seasonId, body: "cluster", clusterId }]),
    loadBlocCorrections(deps, [nomination]),
  ]);

  const mark = async (id: string) => {
    const one = await deps.nominations.find(id);
    if (one) await markScorePause(deps, one, selectTurnFacts(one, { sessions, corrected, decisions: [] }).vote);
  };
  await mapInBatches(queued, ({ id }) => retryOnConflict(() => mark(id)));
}

/** Stores whether a dossier waits for a score, and gives it time in the write that ends the pause. Idempotent. */
export async function markScorePause(
  deps: Pick<Deps, "clock" | "nominations">,
  before: Nomination,
  vote: TurnFacts["vote"],
): Promise<Nomination> {
  const isPausedForScore = awaitsScore({ nomination: before, vote }) ? (true as const) : undefined;
  if (!awaitsVote(before) || isPausedForScore === before.wait?.isPausedForScore) return before;

  const marked = { ...before, wait: { ...before.wait, isPausedForScore } };
  const after = isPausedForScore ? marked : await planTimeAfterPause(deps, marked, "obstacle-removed");
  return saveEdit(deps, { before, after, events: [] });
}
