import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { listUnreachedBlockingQuorum } from "#functions/votes/turnout/unreached.rules.ts";
import { isPaused } from "#functions/who-may-act/asked/task.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord, Stall } from "#schemas/nominations/stage.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { loadWaits } from "./load-waits.ts";
import { loadStallToRecord, type StallDeps } from "./record-stalls.ts";
import {
  buildStall,
  detectStall,
  type DossierWait,
  isStallCurrent,
  mayHistoryShowStall,
  needsHistoryReload,
} from "./stall.rules.ts";

/** An open nomination, its current stage, and whether its own, its vote's or its decision's workflow keeps failing. */
type ScannedNomination = {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  readonly adrift: boolean;
};

export type FoundStall = { readonly stall: Stall; readonly wait: DossierWait };

type RecorderDeps = StallDeps & Pick<Deps, "waitingCounts">;

/** What all batches of one scan share. */
type SharedRecords = Awaited<ReturnType<typeof loadSharedRecords>>;

/** Returns a function that records and returns the stalls of one batch of nominations. */
export async function createStallRecorder(
  deps: RecorderDeps,
  sessions: readonly SessionSummary[],
): Promise<(scanned: readonly ScannedNomination[]) => Promise<FoundStall[]>> {
  const shared = await loadSharedRecords(deps, sessions);
  return (scanned) => recordStalls(deps, shared, scanned);
}

async function loadSharedRecords(deps: RecorderDeps, sessions: readonly SessionSummary[]) {
  const { clock, mailRecords, registry, stalls, waitingCounts } = deps;
  const [undelivered, seats, stored, lastScanAt] = await Promise.all([
    mailRecords.listUndelivered(clock.now()),
    registry.listNonOfficerSeats(toLocalDate(clock.now())),
    stalls.listAll(),
    waitingCounts.getLastSweepTime(),
  ]);

  const recorded = new Map(stored.map((stall) => [stall.nominationId, stall]));
  const withUndeliveredMail = sessions.filter(({ id, state }) => state === "open" && undelivered.has(id));
  const belowQuorum = await loadSessionsBelowQuorum(deps, withUndeliveredMail);
  return { sessions, undelivered, seats, recorded, belowQuorum, lastScanAt };
}

/** Writes only the stalls that have begun, changed or ended. */
async function recordStalls(
  deps: RecorderDeps,
  shared: SharedRecords,
  scanned: readonly ScannedNomination[],
): Promise<FoundStall[]> {
  const sound = scanned.filter((one) => !one.adrift);
  const adrift = scanned.filter((one) => one.adrift);
  const found = [
    ...(await loadStallsOfSound(deps, shared, sound)),
    ...(await mapInBatches(adrift, (one) => loadAdriftStall(deps, one))),
  ];

  const changed = found
    .map(({ wait, stall }) => ({ nominationId: wait.nomination.id, stall }))
    .filter(({ nominationId, stall }) => canonicalJson(shared.recorded.get(nominationId)) !== canonicalJson(stall));
  await deps.stalls.saveMany(changed);

  return found.flatMap(({ wait, stall }) => (stall ? [{ wait, stall }] : []));
}

/** Loads the wait of each nomination whose workflow runs, with its stall if it has one. */
async function loadStallsOfSound(deps: RecorderDeps, shared: SharedRecords, sound: readonly ScannedNomination[]) {
  const { sessions, seats, undelivered } = shared;
  const nominations = sound.map(({ nomination }) => nomination);
  const stages = sound.flatMap(({ stage }) => stage ?? []);
  const waits = await loadWaits(deps, nominations, { stages, sessions, seats, undelivered, withSigners: true });

  return mapInBatches(waits, async (wait) => ({ wait, stall: await findStall(deps, shared, wait) }));
}

/** A nomination's history is loaded only if it changed after its stage opened, and not on every sweep. */
async function findStall(
  deps: RecorderDeps,
  shared: SharedRecords,
  wait: DossierWait<Nomination>,
): Promise<Stall | undefined> {
  const { nomination, stage, work } = wait;
  if (!stage || !work) return undefined;

  const stall = findKnownStall(shared, nomination);
  const isHistoryIrrelevant =
    isPaused(work) || nomination.updatedAt <= stage.openedAt || !mayHistoryShowStall(nomination, work);
  if (isHistoryIrrelevant) return loadStallToRecord(deps, { ...wait, events: [], stall });

  const now = deps.clock.now();
  // A stall that has ended, such as a bounce, may have hidden one that only the history shows.
  const hasStallEnded = shared.recorded.has(nomination.id) && !detectStall({ ...wait, stall }, now);
  const needsReload = hasStallEnded || needsHistoryReload(nomination, now, shared.lastScanAt);
  const events = needsReload ? await deps.nominations.listEvents(nomination.id) : undefined;
  return loadStallToRecord(deps, { ...wait, events, stall });
}

/** Returns what is known without the history: a session's lack of quorum, or else the recorded stall if it holds. */
function findKnownStall({ belowQuorum, recorded }: SharedRecords, nomination: Nomination): Stall | undefined {
  const shortfall = belowQuorum.get(nomination.id);
  if (shortfall) return buildStall(nomination, "short", nomination.since, shortfall);

  const stall = recorded.get(nomination.id);
  // Every scan detects these two kinds afresh.
  if (!stall || stall.kind === "adrift" || stall.kind === "short") return undefined;
  return isStallCurrent(stall, nomination) ? stall : undefined;
}

/** Reloads the nomination, because the recovery attempt may have written to it. */
async function loadAdriftStall({ nominations }: RecorderDeps, { nomination, stage }: ScannedNomination) {
  const latest = (await nominations.find(nomination.id)) ?? nomination;
  const nobody = { seat: undefined, holders: [], people: [], eligible: [], unreached: [], isRemindedToday: false };
  const wait = { ...nobody, nomination: latest, work: undefined, turn: undefined };
  return { wait, stall: buildStall(latest, "adrift", stage?.answeredAt ?? latest.since) };
}

/** Loads the open sessions that cannot reach their quorum, keyed by the ids of their nominations. */
async function loadSessionsBelowQuorum(
  { mailRecords, sessions }: Pick<Deps, "mailRecords" | "sessions">,
  open: readonly SessionSummary[],
): Promise<ReadonlyMap<string, Pick<Stall, "names" | "personId" | "sessionId">>> {
  const found = await mapInBatches(open, async ({ id }) => {
    const [session, records] = await Promise.all([sessions.find(id), mailRecords.listBySubject(id)]);
    const unreached = session ? listUnreachedBlockingQuorum(session, records) : [];
    const [first] = unreached;
    if (!session || !first) return [];
    const details = {
      names: unreached.map(({ name }) => name),
      personId: first.personId,
      sessionId: id,
    };
    return session.candidates.map(({ nominationId }) => [nominationId, details] as const);
  });
  return new Map(found.flat());
}
