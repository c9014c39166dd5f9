import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { awaitsVote } from "#schemas/rules/registry/cluster.rules.ts";
import { extendedDueDate } from "#schemas/values/working-days.ts";

type TimeDeps = Pick<Deps, "clock" | "nominations">;

const pageSize = 250;

/** The holder could not open the vote until now, so the delay is not his. The end of a block gives time of its own. */
export async function planTimeToVote({ clock, nominations }: TimeDeps, nomination: Nomination): Promise<Nomination> {
  const stage = await nominations.findStage(nomination.id, nomination.visit);
  if (!stage || stage.answer || isBlocked(nomination)) return nomination;

  const at = clock.now();
  const due = extendedDueDate(stage, at);
  return due === stage.due ? nomination : extendDeadline(nomination, { at, to: due, reason: "obstacle-removed" });
}

/** Gives time to each dossier in the bloc of a nomination that has just stopped holding it up. */
export async function giveBlocTimeToVote(deps: TimeDeps, { seasonId, clusterId }: Nomination): Promise<void> {
  if (clusterId === undefined) return;

  const queued = await listAllPages((cursor) =>
    deps.nominations.listByStage(seasonId, "cluster-vote", { clusterId, cursor, limit: pageSize }),
  );
  await mapInBatches(queued, ({ id }) => retryOnConflict(() => giveTimeToVote(deps, id)));
}

async function giveTimeToVote(deps: TimeDeps, id: string): Promise<void> {
  const before = await deps.nominations.find(id);
  // A meeting's record could be confirmed all along.
  if (!before || !awaitsVote(before) || before.blocMeeting) return;

  const after = await planTimeToVote(deps, before);
  if (after !== before) await saveEdit(deps, { before, after, events: [] });
}
