import * as z from "zod";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { DecisionStore, NumberBounds } from "#functions/ports/decisions.ts";
import type { Clock } from "#functions/ports/system.ts";
import { Decision, DecisionReference, ListedDecision } from "#schemas/decision.ts";
import { emptyReplacementProgress, ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import { type DecisionNumber, Id } from "#schemas/primitives.ts";
import { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { endedDecisionDigest } from "#schemas/rules/decisions/decision-digest.rules.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { listDeskNotices } from "./desk/desk-alerts.ts";
import { indexPartitions } from "./index-partitions.ts";
import { sha256Hex, keys } from "./keys.ts";
import { buildFollowUpWrite } from "./messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "./messaging/mail-outbox.ts";
import { buildChainHeadWrite, buildFinalHashWrites } from "./nominations/dynamo-pending-heads.ts";
import { buildGrantSumWrites } from "./report-sums.ts";
import { resolveBounds } from "./table-query.ts";
import type { TableWrite } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** All decisions of the Alliance are numbered in one series per year, identified by this abbreviation. */
const series = "QĐ-LMHTXVN";

const Counter = z.object({ last: z.int().nonnegative(), version: z.int() });
const DecisionPointer = z.object({ decisionId: Id });

const Reservation = DecisionPointer.extend({ version: z.int() });

const recoveredPlacesKey = { PK: "SIGNED-PLACES", SK: "RECOVERED" };

const reservationKey = ({ number, year }: NumberInYear) => ({ ...keys.issuedNumber(number, year), SK: "ENTERED" });

function hasEntered(decision: Decision | undefined, { number, year }: NumberInYear): boolean {
  const entry = decision?.cancelled ? undefined : decision?.external?.entry;
  return entry?.number === number && yearOf(entry.date) === year;
}

const finalStates: readonly Decision["state"][] = ["published", "cancelled"];

const seasonQuery = (seasonId: string) => ({
  index: "byPlace" as const,
  partition: indexPartitions.placeOfDecisions(seasonId),
  newestFirst: true,
});

const awardQuery = (year: number, award: string) => ({
  index: "byPlace" as const,
  partition: indexPartitions.placeOfAwards(year),
  prefix: `${award}#`,
});

/** Builds the writes for a decision: its item, its audit heads, and the lookup item for its file hash. */
export const buildDecisionWrites = (decision: Decision): TableWrite[] => [
  buildDecisionPut(decision),
  ...buildFinalHashWrites(decision.id, endedDecisionDigest(decision, sha256Hex)),
  ...(decision.file
    ? [
        { put: { ...keys.issuedFile(decision.file.sha256), decisionId: decision.id } },
        buildChainHeadWrite({
          kind: "decision",
          id: decision.id,
          count: 1,
          head: decision.file.sha256,
          name: `${decision.number ?? 0}/${decision.date?.slice(0, 4) ?? ""}`,
        }),
      ]
    : []),
];

const buildDecisionPut = (decision: Decision): TableWrite => ({
  put: {
    ...keys.decision(decision.id),
    placePK: indexPartitions.placeOfDecisions(decision.seasonId),
    placeSK: `${decision.openedAt}#${decision.id}`,
    ...(!finalStates.includes(decision.state) && {
      duePK: indexPartitions.dueOf("DECISIONS"),
      dueSK: `${decision.due ?? "9999"}#${decision.id}`,
    }),
    ...decision,
    version: decision.version + 1,
  },
  when: decision.version === 0 ? "absent" : { version: decision.version },
});

/** The sweep does not visit a cancelled decision otherwise. */
const buildCancellationFollowUp = ({ id, cancelled }: Decision): TableWrite[] =>
  cancelled ? [buildFollowUpWrite({ kind: "cancelled-decision", recordId: id, at: cancelled.at })] : [];

const replacementKey = (decisionId: Id) => ({ ...keys.decision(decisionId), SK: "REPLACEMENT" });

function buildReplacementPut(progress: ReplacementProgress): TableWrite {
  const { decisionId, filing, awaitsSigning, version } = progress;
  const isOpen = filing !== undefined || awaitsSigning === true;
  return {
    put: {
      ...replacementKey(decisionId),
      // Among the notices that a home page reads anyway.
      ...(isOpen && { holderPK: indexPartitions.holderOfDeskAlerts(), holderSK: "NOTED" }),
      ...progress,
      version: version + 1,
    },
    when: version === 0 ? "absent" : { version },
  };
}

/** Creates the DynamoDB decision store, including the counter that numbers decisions without gaps. */
export function dynamoDecisions(table: WorkTable, clock: Clock): DecisionStore {
  const find = (id: Id) => table.get(Decision, keys.decision(id));
  const findByNumber = async (number: DecisionNumber, year: number) => {
    const issued = await table.get(DecisionPointer, keys.issuedNumber(number, year));
    return issued && find(issued.decisionId);
  };

  /** A reservation counts only while its decision still has the number entered, so none is deleted. */
  const loadReservation = async (number: NumberInYear) => {
    const { decisionId, version = 0 } = (await table.get(Reservation, reservationKey(number))) ?? {};
    const isHeld = decisionId !== undefined && hasEntered(await find(decisionId), number);
    return {
      holderId: isHeld ? decisionId : undefined,
      version,
      when: version === 0 ? ("absent" as const) : { version },
    };
  };

  /** The check fails the transaction if the desk enters the number meanwhile. */
  const findFreeNumber = async (number: number, year: number): Promise<{ number: number; check: TableWrite }> => {
    const { holderId, when } = await loadReservation({ number, year });
    if (holderId !== undefined) return findFreeNumber(number + 1, year);
    return { number, check: { check: reservationKey({ number, year }), when } };
  };

  const tryAssignNumber = async (
    decision: Decision,
    date: string,
    { above = 0, exactly }: NumberBounds,
  ): Promise<Decision> => {
    const year = Number(date.slice(0, 4));
    const counterKey = keys.series(series, year);
    const counter = await table.get(Counter, counterKey);
    const last = counter?.last ?? 0;
    const { number, check } =
      exactly === undefined ? await findFreeNumber(Math.max(last, above) + 1, year) : { number: exactly };

    const numbered: Decision = { ...decision, state: "numbered", number, date };
    const ids = new Set(decision.awardees.map(({ nominee }) => nominee.organisationId));
    const organisations = await table.getMany(Organisation, [...ids].map(keys.organisation));

    await table.write([
      {
        put: {
          ...counterKey,
          last: typeof number === "number" ? Math.max(last, number) : last,
          version: (counter?.version ?? 0) + 1,
        },
        when: counter ? { version: counter.version } : "absent",
      },
      { put: { ...keys.issuedNumber(number, year), decisionId: decision.id }, when: "absent" },
      ...(check ? [check] : []),
      buildDecisionPut(numbered),
      ...buildGrantSumWrites(numbered, organisations),
    ]);
    return { ...numbered, version: decision.version + 1 };
  };

  const buildReservationWrites = async ({ id, external }: Decision): Promise<TableWrite[] | undefined> => {
    if (!external?.entry) return [];
    const entered = { number: external.entry.number, year: yearOf(external.entry.date) };
    const { holderId, version, when } = await loadReservation(entered);
    if (holderId !== undefined) return holderId === id ? [] : undefined;
    const issuedKey = keys.issuedNumber(entered.number, entered.year);
    if (await table.get(DecisionPointer, issuedKey)) return undefined;
    return [
      { put: { ...reservationKey(entered), decisionId: id, version: version + 1 }, when },
      { check: issuedKey, when: "absent" },
    ];
  };

  return {
    find,
    findByNumber,
    findLatest: async (year) => {
      const counter = await table.get(Counter, keys.series(series, year));
      return counter && findByNumber(counter.last, year);
    },
    save: async (decision, mails = []) => {
      await table.write([...buildDecisionWrites(decision), ...buildOutboxWrites(mails, clock.now())]);
      return { ...decision, version: decision.version + 1 };
    },
    saveWithEntry: async (decision, mails = []) => {
      const reservation = await buildReservationWrites(decision);
      if (!reservation) return false;
      await table.write([...reservation, ...buildDecisionWrites(decision), ...buildOutboxWrites(mails, clock.now())]);
      return true;
    },
    saveMany: (decisions, mails = []) =>
      table.write([
        ...decisions.flatMap(buildDecisionWrites),
        ...decisions.flatMap(buildCancellationFollowUp),
        ...buildOutboxWrites(mails, clock.now()),
      ]),
    arePlacesRecovered: async () => (await table.get(z.object({}), recoveredPlacesKey)) !== undefined,
    markPlacesRecovered: () => table.write([{ put: recoveredPlacesKey }]),
    findByFileHash: async (sha256) => {
      const issued = await table.get(DecisionPointer, keys.issuedFile(sha256));
      return issued && find(issued.decisionId);
    },
    assignNumber: async (decision, date, bounds = {}) => {
      // Retry when another decision took the number, but not when this decision itself changed.
      let hasChanged = false;
      return retryOnConflict(
        async () => {
          const current = (await find(decision.id)) ?? decision;
          if (current.number !== undefined) return current;
          hasChanged = current.version !== decision.version;
          if (hasChanged) throw new StaleWrite(`Decision ${decision.id} changed before numbering`);
          return tryAssignNumber(decision, date, bounds);
        },
        { maxAttempts: 20, shouldRetry: () => !hasChanged },
      );
    },
    listIdsByNumber: async (year, numbers) => {
      const issued = await Promise.all(
        numbers.map((number) => table.get(DecisionPointer, keys.issuedNumber(number, year))),
      );
      return issued.map((pointer) => pointer?.decisionId);
    },
    wasEntered: async (number) => (await table.get(Reservation, reservationKey(number))) !== undefined,
    listAwardRows: (year) =>
      table.queryTracked(PastAward, {
        index: "byPlace",
        partition: indexPartitions.placeOfAwards(year),
      }),
    listRowsOfAward: (year, award) => table.queryTracked(PastAward, awardQuery(year, award)),
    countRowsOfAward: (year, award, limit) => table.countLagging({ ...awardQuery(year, award), limit }),
    listSummaries: (seasonId) =>
      table.queryTracked(DecisionReference, {
        ...seasonQuery(seasonId),
        projection: Object.keys(DecisionReference.shape),
      }),
    listPageBySeason: (seasonId, limit, cursor) =>
      table.queryLagging(Decision, { ...seasonQuery(seasonId), limit, cursor }),
    isSeasonCursor: (seasonId, cursor) => resolveBounds({ ...seasonQuery(seasonId), cursor }).start !== undefined,
    listBriefPageBySeason: (seasonId, limit, cursor) =>
      table.queryLagging(ListedDecision, {
        ...seasonQuery(seasonId),
        limit,
        cursor,
        projection: Object.keys(ListedDecision.shape),
      }),
    listUnfinished: () => table.queryAllLagging(Decision, { ...unfinishedQuery, isRechecked: true }),
    listUnfinishedPage: (limit, cursor) => table.queryLagging(Decision, { ...unfinishedQuery, limit, cursor }),
    findReplacement: async (id) =>
      (await table.get(ReplacementProgress, replacementKey(id))) ?? emptyReplacementProgress(id),
    saveReplacement: (progress, mails = []) =>
      table.write([buildReplacementPut(progress), ...buildOutboxWrites(mails, clock.now())]),
    listOpenReplacements: () => listDeskNotices(table, ReplacementProgress, "REPLACEMENT"),
  };
}

const unfinishedQuery = { index: "byDue", partition: indexPartitions.dueOf("DECISIONS") } as const;
