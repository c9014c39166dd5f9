import type { NominationChange, NominationClaim, NominationStore } from "#functions/ports/nominations/nominations.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import type { Decision } from "#schemas/decision.ts";
import { DossierVersion } from "#schemas/files/dossier.ts";
import { listedNominationAttributes, ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import { StageRecord } from "#schemas/nominations/stage.ts";
import { summariseHistory } from "#schemas/rules/history-summary.rules.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { chainEvents } from "#schemas/values/audit-chain.ts";
import { PossibleRival } from "#schemas/votes/early-vote.ts";
import { QueuedReview } from "#schemas/work/queued-review.ts";
import { buildAppraisalKeys, buildOpenReviewMark } from "../desk/task-keys.ts";
import { buildChangeFeedKeys } from "../dynamo-changes.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildClaimWrite, forceClaims, claimKey, ClaimRow } from "../indexes/claims.ts";
import { sha256Hex, keys } from "../keys.ts";
import { encodeCursor } from "../list-cursor.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildObjectionWrite, createPublicationMethods, buildPublicationWrites } from "../publications.ts";
import { buildReportWrites } from "../report-rows.ts";
import { buildStageSumWrites } from "../report-sums.ts";
import { buildNomineeLookupWrites, createNomineeSearchMethods } from "../search/nominee-search.ts";
import { indexDossierOwner } from "../search/unit-lookups.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildConcernChangeWrites, listConcernChanges } from "./concern-changes.ts";
import { buildRequestCountWrite, createCouncilRequestMethods } from "./council-requests.ts";
import { createDossierRowMethods } from "./dossier-rows.ts";
import { buildChainHeadWrite } from "./dynamo-pending-heads.ts";
import { buildIndexKeys } from "./index-keys.ts";
import { buildOpenCountWrites, createCountOpen } from "./open-counts.ts";
import { createOpenNominationMethods } from "./open-nominations.ts";
import { loadOpenQuestionWrites } from "./open-questions.ts";
import { createdSince, createListCreatedSince, createListByOwner } from "./owner-nominations.ts";
import { allocateReference, findByReference, restoreReference } from "./references.ts";
import { createReviewQueueMethods } from "./review-queue.ts";
import { buildSubmitterWrites, loadSubmitCount } from "./submit-counts.ts";
import { buildWaitingDossierWrites, listWaitingSubmitAttempts } from "./waiting-submit-attempts.ts";

const pageSize = 50;
/** These are read whole, with their texts. */
const submittedPageSize = 20;

const buildStageWrite = (stage: StageRecord): TableWrite => ({
  put: {
    ...keys.stage(stage.nominationId, stage.visit),
    ...buildAppraisalKeys(stage),
    ...stage,
    version: stage.version + 1,
  },
  when: stage.version === 0 ? "absent" : { version: stage.version },
});

const buildDecisionVersionBump = ({ id, version }: Pick<Decision, "id" | "version">): TableWrite => ({
  at: keys.decision(id),
  set: { version: version + 1 },
  when: { version },
});

function buildNominationClaim({ id }: Nomination, { isRival, ...claim }: NominationClaim): TableWrite[] {
  const write = buildClaimWrite({
    ...claim,
    holder: keys.nomination(id),
    isHeldBy: (row) => isRival?.(Nomination.parse(row)) === true,
  });
  return isRival ? [write] : forceClaims([write]);
}

/** Builds the writes that save a nomination, for a transaction that may hold other records too. */
export async function prepareNominationSave(
  table: WorkTable,
  change: NominationChange,
): Promise<{ readonly saved: Nomination; readonly writes: TableWrite[] }> {
  const { before, listedIn, events, stage, dossier, exclusive } = change;
  const { files = [], objections = [], mails = [] } = change;
  if (before?.ownerId !== change.after.ownerId) await indexDossierOwner(table, change.after.ownerId);
  const { reference, writes: referenceWrites } =
    before?.reference === undefined
      ? await (before ? restoreReference : allocateReference)(table, change.after)
      : { reference: before.reference, writes: [] };
  const after = { ...change.after, reference, ...summariseHistory(change.after, events) };
  const left = hashNominationRecords(
    {
      nomination: after,
      files,
      stages: stage ? [stage] : [],
      dossiers: dossier ? [dossier] : [],
    },
    sha256Hex,
  );
  const eventsToChain = events.map((event, index) => (index === events.length - 1 ? { ...event, left } : event));
  const chained = chainEvents(after, eventsToChain, sha256Hex);
  const saved: Nomination = {
    ...after,
    version: (before?.version ?? 0) + 1,
    eventCount: after.eventCount + chained.length,
    chainHead: chained.at(-1)?.hash ?? after.chainHead,
  };
  const writes: TableWrite[] = [
    {
      put: {
        ...keys.nomination(saved.id),
        ...buildIndexKeys(saved),
        ...buildOpenReviewMark(saved, stage),
        ...saved,
      },
      when: before ? { version: before.version } : "absent",
      skipsMemberRows: before?.ownerId === saved.ownerId,
    },
    ...(exclusive ? buildNominationClaim(saved, exclusive) : []),
    ...(change.submitter ? buildSubmitterWrites(change.submitter) : []),
    ...buildNomineeLookupWrites(before, saved),
    ...referenceWrites,
    ...buildReportWrites(before, saved),
    ...buildOpenCountWrites(before, saved),
    ...buildPublicationWrites(before, saved),
    ...buildConcernChangeWrites(before, saved),
    ...buildWaitingDossierWrites(before, saved),
    ...objections.map(buildObjectionWrite),
    ...(await loadOpenQuestionWrites(table, change)),
    ...(change.requestCount ? [buildRequestCountWrite(change.requestCount)] : []),
    ...(listedIn ? [buildDecisionVersionBump(listedIn)] : []),
    ...chained.map((event): TableWrite => ({
      put: {
        ...keys.event(event.nominationId, event.number),
        ...(isNationalAward(saved.award) && buildChangeFeedKeys(event)),
        ...event,
      },
      when: "absent",
    })),
    ...(chained.length > 0
      ? [
          buildChainHeadWrite({
            kind: "nomination",
            id: saved.id,
            count: saved.eventCount,
            head: saved.chainHead,
          }),
        ]
      : []),
    ...(stage ? [buildStageWrite(stage), ...buildStageSumWrites(saved, stage)] : []),
    ...files.map((file): TableWrite => ({
      put: { ...keys.file(file.nominationId, file.id), ...file },
    })),
    ...(dossier
      ? [
          {
            put: { ...keys.dossier(dossier.nominationId, dossier.number), ...dossier },
            when: "absent",
          } satisfies TableWrite,
        ]
      : []),
    ...buildOutboxWrites(mails, after.updatedAt),
  ];
  return { saved, writes };
}

/**
 * Creates the DynamoDB nomination store. Each nomination shares one item collection with its
 * events, files, stages and dossier versions.
 */
export const dynamoNominations = (table: WorkTable): NominationStore => ({
  find: (id) => table.get(Nomination, keys.nomination(id)),
  findByReference: (reference) => findByReference(table, reference),
  findClaimHolder: async ({ kind, value }) => {
    const row = await table.get(ClaimRow, claimKey(kind, value));
    return row && table.get(Nomination, row.holder);
  },
  findMany: (ids) => table.getMany(Nomination, ids.map(keys.nomination)),

  save: async (change) => {
    const { saved, writes } = await prepareNominationSave(table, change);
    await table.write(writes);
    return saved;
  },

  findStage: (id, visit) => table.get(StageRecord, keys.stage(id, visit)),
  findCurrentStages: (nominations) =>
    table.getMany(
      StageRecord,
      nominations.map(({ id, visit }) => keys.stage(id, visit)),
    ),
  ...createDossierRowMethods(table),
  ...createNomineeSearchMethods(table),
  ...createCouncilRequestMethods(table),
  listConcernChanges: (seasonId) => listConcernChanges(table, seasonId),
  listWaitingSubmitAttempts: () => listWaitingSubmitAttempts(table),
  findDossier: (id, version) => table.get(DossierVersion, keys.dossier(id, version)),

  ...createPublicationMethods(table),

  listByOwner: createListByOwner(table),
  listAllByOwner: (ownerId, from = "") => table.queryTracked(Nomination, createdSince(ownerId, from)),
  getSubmitCount: (ownerId) => loadSubmitCount(table, ownerId),
  listLatestByOwner: (ownerId, limit, cursor) =>
    table.queryLagging(ListedNomination, {
      index: "byPlace",
      partition: indexPartitions.placeOfOwner(ownerId),
      projection: listedNominationAttributes(),
      newestFirst: true,
      limit,
      cursor,
    }),
  listCreatedSince: createListCreatedSince(table),
  listReported: (seasonId) => {
    const { PK: partition, SK: prefix } = keys.nominated(seasonId, "");
    return table.queryAll(ReportedNomination, { partition, prefix });
  },
  listSubmitted: async (seasonId, afterId) => {
    const { PK: partition, SK: prefix } = keys.nominated(seasonId, "");
    const cursor = afterId ? encodeCursor(keys.nominated(seasonId, afterId)) : undefined;
    const page = await table.query(ReportedNomination, { partition, prefix, limit: submittedPageSize, cursor });
    const ids = page.items.map(({ id }) => id);
    const next = page.next && ids.at(-1);
    return { items: await table.getMany(Nomination, ids.map(keys.nomination)), ...(next && { next }) };
  },
  listByHolder: (seat, cursor, votes) =>
    table.queryLagging(Nomination, {
      index: "byHolder",
      partition: indexPartitions.holderOfSeat(seat, votes),
      isRechecked: true,
      limit: pageSize,
      cursor,
    }),
  listReturned: (cursor) =>
    table.queryLagging(Nomination, {
      index: "byQueue",
      partition: indexPartitions.queueOfReturned(),
      isRechecked: true,
      limit: pageSize,
      cursor,
    }),
  listPossibleRivals: (seasonId, step) =>
    table.queryLagging(PossibleRival, {
      index: "byQueue",
      partition: step === "revision" ? indexPartitions.queueOfReturned() : indexPartitions.queueOfStage(seasonId, step),
      projection: Object.keys(PossibleRival.shape),
      limit: 4 * pageSize,
    }),
  listQueuedReviews: (seat) =>
    table.queryLagging(QueuedReview, {
      index: "byHolder",
      partition: indexPartitions.holderOfSeat(seat),
      projection: Object.keys(QueuedReview.shape),
      limit: pageSize,
    }),
  countOpen: createCountOpen(table),
  ...createReviewQueueMethods(table),
  listDraftsByWriter: (personId, cursor) => {
    const partition = indexPartitions.holderOfDrafts(personId);
    return table.queryLagging(Nomination, {
      index: "byHolder",
      partition,
      limit: pageSize,
      cursor,
    });
  },
  listByStage: (seasonId, stage, { clusterId, ...paging } = {}) =>
    table.queryLagging(ListedNomination, {
      index: "byQueue",
      partition: indexPartitions.queueOfStage(seasonId, stage, clusterId),
      projection: listedNominationAttributes(),
      ...paging,
    }),
  ...createOpenNominationMethods(table),
});
