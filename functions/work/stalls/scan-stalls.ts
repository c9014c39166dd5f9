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
  type DossierWait,
  isStallCurrent,
  mayHistoryShowStall,
  needsHistoryReload,
} from "./stall.rules.ts";

/** An open nomination, its current stage, and whether its workflow could not be recovered. */
type ScannedNomination = {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  readonly adrift: boolean;
};

export type FoundStall = { readonly stall: Stall; readonly wait: DossierWait };

/**
 * Reads what all batches share, and returns a function that records and returns the stalls of one batch of nominations.
 * A nomination's history is loaded only if it changed after its stage opened, and not on every sweep.
 */
export async function createStallRecorder(
  deps: StallDeps & Pick<Deps, "waitingCounts">,
  sessions: readonly SessionSummary[],
): Promise<(scanned: readonly ScannedNomination[]) => Promise<FoundStall[]>> {
  const { clock, mailRecords, nominations, registry, stalls } = deps;
  const [undelivered, seats, stored, lastScanAt] = await Promise.all([
    mailRecords.listUndelivered(clock.now()),
    registry.listNonOfficerSeats(toLocalDate(clock.now())),
    stalls.listAll(),
    deps.waitingCounts.getLastSweepTime(),
  ]);
  const previous = new Map(stored.map((stall) => [stall.nominationId, stall]));
  const belowQuorum = await loadSessionsBelowQuorum(
    deps,
    sessions.filter(({ id, state }) => state === "open" && undelivered.has(id)),
  );

  /** Returns what is known without the history: a session's lack of quorum, or else the recorded stall if it holds. */
  const findKnownStall = (nomination: Nomination): Stall | undefined => {
    const short = belowQuorum.get(nomination.id);
    if (short) return buildStall(nomination, "short", nomination.since, short);

    const before = previous.get(nomination.id);
    const isKept = before && !["adrift", "short"].includes(before.kind) && isStallCurrent(before, nomination);
    return isKept ? before : undefined;
  };

  const findStall = async (wait: DossierWait<Nomination>): Promise<Stall | undefined> => {
    const { nomination, stage, work } = wait;
    if (!stage || !work) return undefined;

    const stall = findKnownStall(nomination);
    const isHistoryIrrelevant =
      isPaused(work) || nomination.updatedAt <= stage.openedAt || !mayHistoryShowStall(nomination, work);
    if (isHistoryIrrelevant) return loadStallToRecord(deps, { ...wait, events: [], stall });

    const needsReload = needsHistoryReload(nomination, clock.now(), lastScanAt);
    const events = needsReload ? await nominations.listEvents(nomination.id) : undefined;
    return loadStallToRecord(deps, { ...wait, events, stall });
  };

  /** Reloads the nomination, because the recovery attempt may have written to it. */
  const buildAdrift = async ({ nomination, stage }: ScannedNomination) => {
    const latest = (await nominations.find(nomination.id)) ?? nomination;
    const nobody = { seat: undefined, holders: [], eligible: [], unreached: [], isRemindedToday: false };
    const wait = { ...nobody, nomination: latest, work: undefined };
    return { wait, stall: buildStall(latest, "adrift", stage?.answeredAt ?? latest.since) };
  };

  return async (scanned) => {
    const sound = scanned.filter(({ adrift }) => !adrift);
    const stages = sound.flatMap(({ stage }) => stage ?? []);
    const waits = await loadWaits(
      deps,
      sound.map(({ nomination }) => nomination),
      { stages, sessions, seats, undelivered, withSigners: true },
    );

    const found = [
      ...(await mapInBatches(waits, async (wait) => ({ wait, stall: await findStall(wait) }))),
      ...(await mapInBatches(
        scanned.filter(({ adrift }) => adrift),
        buildAdrift,
      )),
    ];

    await stalls.saveMany(
      found
        .map(({ wait, stall }) => ({ nominationId: wait.nomination.id, stall }))
        .filter(({ nominationId, stall }) => canonicalJson(previous.get(nominationId)) !== canonicalJson(stall)),
    );
    return found.flatMap(({ wait, stall }) => (stall ? [{ wait, stall }] : []));
  };
}

/** Loads the open sessions that cannot reach their quorum, keyed by the ids of their nominations. */
async function loadSessionsBelowQuorum(
  { mailRecords, sessions }: Pick<Deps, "mailRecords" | "sessions">,
  open: readonly SessionSummary[],
): Promise<ReadonlyMap<string, Pick<Stall, "hasBounced" | "names" | "personId" | "sessionId">>> {
  const found = await mapInBatches(open, async ({ id }) => {
    const [session, records] = await Promise.all([sessions.find(id), mailRecords.listBySubject(id)]);
    const unreached = session ? listUnreachedBlockingQuorum(session, records) : [];
    const [first] = unreached;
    if (!session || !first) return [];
    const details = {
      names: unreached.map(({ name }) => name),
      personId: first.personId,
      sessionId: id,
      ...(records.some(({ state }) => state === "bounced") && { hasBounced: true as const }),
    };
    return session.candidates.map(({ nominationId }) => [nominationId, details] as const);
  });
  return new Map(found.flat());
}
