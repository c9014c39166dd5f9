import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { sessionEndTime } from "#schemas/rules/votes/rounds.rules.ts";
import { findUndecidedSince } from "#schemas/values/wait.ts";
import { extendedDueDate } from "#schemas/values/working-days.ts";
import type { Session } from "#schemas/votes/session.ts";
import { voteStageForBody } from "../session/session-body.rules.ts";

type ExtendDeps = Pick<Deps, "clock" | "nominations">;

const pageSize = 500;

/**
 * Nobody is asked to open a vote while another runs, so each dossier that waited behind this one gets time for the next.
 * Idempotent, because that time counts from the vote's end.
 */
export async function extendWaitingNominations(deps: ExtendDeps, session: Session): Promise<void> {
  const { seasonId, body, clusterId, cancelled, candidates } = session;
  const stage = voteStageForBody({ kind: body });
  const endedAt = cancelled?.at ?? sessionEndTime(session);
  const queued = await listAllPages((cursor) =>
    deps.nominations.listByStage(seasonId, stage, { clusterId, cursor, limit: pageSize }),
  );

  const countedIds = new Set(cancelled ? [] : candidates.map(({ nominationId }) => nominationId));
  const lacksTime = ({ due, since: openedAt }: ListedNomination) =>
    due !== undefined && due < extendedDueDate({ kind: "vote", stage, due, openedAt }, endedAt);
  const waiting = queued
    .filter(({ id }) => !countedIds.has(id))
    .filter((one) => lacksTime(one) || wasUndecidedBefore(one, endedAt));
  await mapInBatches(waiting, (one) => retryOnConflict(() => extendNomination(deps, one, endedAt)));
}

/** The extension also ends the stall of an earlier vote, so such a dossier gets one even if its date stays the same. */
function wasUndecidedBefore({ wait }: ListedNomination, endedAt: Instant): boolean {
  const undecidedSince = findUndecidedSince(wait);
  return undecidedSince !== undefined && undecidedSince < endedAt;
}

async function extendNomination(deps: ExtendDeps, { id, visit }: ListedNomination, endedAt: Instant): Promise<void> {
  const [before, stage] = await Promise.all([deps.nominations.find(id), deps.nominations.findStage(id, visit)]);
  if (before?.state !== "in-stage" || before.visit !== visit || !stage || stage.answer) return;
  // The end of a block gives time of its own, and a meeting's record could be confirmed all along.
  if (isBlocked(before) || before.blocMeeting) return;

  const due = extendedDueDate(stage, endedAt);
  if (due === before.due && !wasUndecidedBefore(before, endedAt)) return;

  const at = deps.clock.now();
  const after = { ...extendDeadline(before, { at, to: due, reason: "vote-ended" }), updatedAt: at };
  await saveEdit(deps, { before, after, events: [], stage });
}
