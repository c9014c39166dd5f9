import * as providers from "#functions/adapters/providers.ts";
import type { DepsFrom } from "#functions/platform/inject.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { isLate } from "#functions/who-may-act/asked/task.rules.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import { needsAdministratorToCorrect } from "#functions/who-may-act/person-correction.rules.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord, Stall } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { lacksCluster } from "#schemas/rules/registry/cluster.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadWaits } from "./load-waits.ts";
import { detectStallToRecord, type DossierWait, findCurrentStall } from "./stall.rules.ts";

export const stallDependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.stalls,
];
export type StallDeps = DepsFrom<typeof stallDependencies>;

/** Detects a stall. An unreached officer costs one query, which the pages then need not make. */
export async function loadStallToRecord({ clock, registry }: StallDeps, wait: DossierWait): Promise<Stall | undefined> {
  const stall = detectStallToRecord(wait, clock.now());
  if (stall?.kind !== "unreached" || stall.personId === undefined || wait.seat?.role !== "officer") return stall;
  const seats = await registry.listCurrentAndFutureSeats(stall.personId, toLocalDate(clock.now()));
  return { ...stall, hasOtherSeat: needsAdministratorToCorrect(seats) || undefined };
}

/**
 * Records the stalls that an event has just caused, so that the desk's pages need not wait for the sweep. `bounced` is
 * an email that the index of undelivered ones may not list yet. Idempotent.
 */
async function recordNewStalls(
  deps: StallDeps,
  nominations: readonly Nomination[],
  bounced?: MailRecord,
): Promise<void> {
  if (nominations.length === 0) return;
  const now = deps.clock.now();
  const undelivered = new Map(await deps.mailRecords.listUndelivered(now));
  if (bounced) {
    const [subjectId = ""] = bounced.about;
    undelivered.set(subjectId, [...(undelivered.get(subjectId) ?? []), bounced]);
  }
  const [waits, recorded] = await Promise.all([
    loadWaits(deps, nominations, { undelivered }),
    deps.stalls.findMany(nominations.map(({ id }) => id)),
  ]);
  const found = await mapInBatches(waits, async (wait) => {
    const { nomination, work } = wait;
    const events = work && isLate(work, now) ? await deps.nominations.listEvents(nomination.id) : undefined;
    const stall = await loadStallToRecord(deps, { ...wait, events, stall: findCurrentStall(recorded, nomination) });
    return stall ? [{ nominationId: nomination.id, stall }] : [];
  });
  await deps.stalls.saveMany(found.flat());
}

/** Records the stall of a stage that was just opened or timed out. A sound one costs no query. */
export async function recordStallOfStage(
  deps: StallDeps,
  nomination: Nomination,
  { holder, recused, due }: StageRecord,
): Promise<void> {
  const now = deps.clock.now();
  const mayBeStalled =
    due < now ||
    recused !== undefined ||
    lacksCluster(nomination) ||
    nomination.wait?.voteObstacle !== undefined ||
    (await listHolderIds(deps.registry, holder, toLocalDate(now))).length === 0;
  if (mayBeStalled) await recordNewStalls(deps, [nomination]);
}

/** Records the new stalls among the first page of reviews and of votes that each seat holds. */
export async function recordStallsAtSeats(
  deps: StallDeps,
  seats: readonly Seat[],
  bounced?: MailRecord,
): Promise<void> {
  const pages = await Promise.all(
    seats.flatMap((seat) => [false, true].map((votes) => deps.nominations.listByHolder(seat, undefined, votes))),
  );
  // The index may lag, and a stall is valid only for the version that it was detected in.
  const held = await deps.nominations.findMany(pages.flatMap(({ items }) => items.map(({ id }) => id)));
  await recordNewStalls(deps, held, bounced);
}
