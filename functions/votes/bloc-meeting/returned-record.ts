/* A nominee of a record that was sent back leads to that record (`wait.returnedMeetingId`), until it is superseded. */

import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Id } from "#schemas/primitives.ts";
import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import type { Session } from "#schemas/votes/session.ts";
import { maxNomineesPerSession } from "../session/session-nominations.ts";

type UnlinkDeps = Pick<Deps, "nominations">;

/** A record that is sent again may leave out a nominee, such as one on hold, who then needs another vote. Idempotent. */
export async function unlinkLeftOutNominees(deps: UnlinkDeps, meeting: BlocMeeting): Promise<void> {
  const { id, seasonId, clusterId, state, returned, entries } = meeting;
  if (state === "draft" || !returned) return;

  const limit = maxNomineesPerSession.cluster;
  const queued = await listAllPages((cursor) =>
    deps.nominations.listByStage(seasonId, "cluster-vote", { clusterId, cursor, limit }),
  );

  const listedIds = new Set(entries.map(({ nominationId }) => nominationId));
  const leftOut = queued.filter((one) => one.wait?.returnedMeetingId === id && !listedIds.has(one.id));
  await mapInBatches(leftOut, (one) => unlinkNominee(deps, one.id));
}

/** An ended ballot replaces the record for its own nominees, unless it was cancelled before anybody voted. Idempotent. */
export async function unlinkBallotNominees(deps: UnlinkDeps, { body, cancelled, candidates }: Session): Promise<void> {
  if (body === "council" || (cancelled && cancelled.cast === undefined)) return;

  const nominees = await deps.nominations.findMany(candidates.map(({ nominationId }) => nominationId));
  const linked = nominees.filter(({ wait }) => wait?.returnedMeetingId !== undefined);
  await mapInBatches(linked, (one) => unlinkNominee(deps, one.id));
}

const unlinkNominee = (deps: UnlinkDeps, id: Id): Promise<void> =>
  retryOnConflict(async () => {
    const before = await deps.nominations.find(id);
    if (before?.state !== "in-stage" || before.wait?.returnedMeetingId === undefined) return;

    const { returnedMeetingId: _returnedMeetingId, ...wait } = before.wait;
    await saveEdit(deps, { before, after: { ...before, wait }, events: [] });
  });
