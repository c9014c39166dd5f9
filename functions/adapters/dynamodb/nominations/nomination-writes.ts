import type { NominationChange, NominationClaim } from "#functions/ports/nominations/nominations.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import type { ReturnedPapers } from "#schemas/nominations/returned-paper.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { summariseHistory } from "#schemas/rules/history-summary.rules.ts";
import { hashNominationRecords } from "#schemas/rules/record-hashes.rules.ts";
import { chainEvents } from "#schemas/values/audit-chain.ts";
import { buildFormerNameWrites } from "../awards/dynamo-past-awards.ts";
import { buildAppraisalKeys, buildOpenReviewMark } from "../desk/task-keys.ts";
import { buildChangeFeedKeys } from "../dynamo-changes.ts";
import { buildDecisionWrites } from "../dynamo-decisions.ts";
import { buildClaimWrite, forceClaims } from "../indexes/claims.ts";
import { sha256Hex, keys } from "../keys.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildObjectionWrite, buildPublicationWrites } from "../publications.ts";
import { buildReportWrites } from "../report-rows.ts";
import { buildStageSumWrites } from "../report-sums.ts";
import { buildNomineeLookupWrites } from "../search/nominee-search.ts";
import { indexDossierOwner } from "../search/unit-lookups.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildConcernChangeWrites } from "./concern-changes.ts";
import { buildRequestCountWrite } from "./council-requests.ts";
import { buildChainHeadWrite } from "./dynamo-pending-heads.ts";
import { buildIndexKeys } from "./index-keys.ts";
import { buildOpenCountWrites } from "./open-counts.ts";
import { loadOpenQuestionWrites } from "./open-questions.ts";
import { allocateReference, restoreReference } from "./references.ts";
import { buildSubmitterWrites } from "./submit-counts.ts";
import { buildWaitingDossierWrites } from "./waiting-submit-attempts.ts";

/** Builds the writes that save a nomination, for a transaction that may hold other records too. */
export async function prepareNominationSave(
  table: WorkTable,
  change: NominationChange,
): Promise<{ readonly saved: Nomination; readonly writes: TableWrite[] }> {
  const { before, listedIn, stage, exclusive, objections = [], mails = [] } = change;
  if (before?.ownerId !== change.after.ownerId) await indexDossierOwner(table, change.after.ownerId);

  const { reference, writes: referenceWrites } =
    before?.reference === undefined
      ? await (before ? restoreReference : allocateReference)(table, change.after)
      : { reference: before.reference, writes: [] };
  const after = { ...change.after, reference, ...summariseHistory(change.after, change.events) };
  const { saved, chained } = appendToHistory(after, change);

  const writes: TableWrite[] = [
    buildNominationWrite(saved, change),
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
    ...(change.decision ? buildDecisionWrites(change.decision) : []),
    ...(change.renamedAward ? await buildFormerNameWrites(table, change.renamedAward) : []),
    ...(listedIn ? [buildDecisionVersionBump(listedIn)] : []),
    ...(change.beforeVote ? [buildOpeningsBump(saved, change.beforeVote)] : []),
    ...buildHistoryWrites(saved, chained),
    ...(stage ? [buildStageWrite(stage), ...buildStageSumWrites(saved, stage)] : []),
    ...buildDossierWrites(change),
    ...(change.returnedPapers ? [buildReturnedPapersWrite(change.returnedPapers)] : []),
    ...buildClosingFollowUp(saved, stage),
    ...buildRequestFollowUp(change),
    ...buildOutboxWrites(mails, after.updatedAt),
  ];
  return { saved, writes };
}

/** Chains the change's events to the history. The last one carries the hashes of the records that the change leaves. */
function appendToHistory(
  after: Nomination,
  { before, events, stage, dossier, files = [] }: NominationChange,
): { readonly saved: Nomination; readonly chained: readonly NominationEvent[] } {
  const left = hashNominationRecords(
    { nomination: after, files, stages: stage ? [stage] : [], dossiers: dossier ? [dossier] : [] },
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
  return { saved, chained };
}

function buildNominationWrite(saved: Nomination, { before, stage }: NominationChange): TableWrite {
  return {
    put: {
      ...keys.nomination(saved.id),
      ...buildIndexKeys(saved),
      ...buildOpenReviewMark(saved, stage),
      ...saved,
    },
    when: before ? { version: before.version } : "absent",
    skipsMemberRows: before?.ownerId === saved.ownerId,
  };
}

function buildHistoryWrites(saved: Nomination, chained: readonly NominationEvent[]): TableWrite[] {
  if (chained.length === 0) return [];

  const eventWrites = chained.map((event): TableWrite => ({
    put: {
      ...keys.event(event.nominationId, event.number),
      ...(isNationalAward(saved.award) && buildChangeFeedKeys(event)),
      ...event,
    },
    when: "absent",
  }));
  return [
    ...eventWrites,
    buildChainHeadWrite({ kind: "nomination", id: saved.id, count: saved.eventCount, head: saved.chainHead }),
  ];
}

function buildDossierWrites({ files = [], dossier }: NominationChange): TableWrite[] {
  const fileWrites = files.map((file): TableWrite => ({ put: { ...keys.file(file.nominationId, file.id), ...file } }));
  if (!dossier) return fileWrites;

  return [
    ...fileWrites,
    { put: { ...keys.dossier(dossier.nominationId, dossier.number), ...dossier }, when: "absent" },
  ];
}

const buildStageWrite = (stage: StageRecord): TableWrite => ({
  put: {
    ...keys.stage(stage.nominationId, stage.visit),
    ...buildAppraisalKeys(stage),
    ...stage,
    version: stage.version + 1,
  },
  when: stage.version === 0 ? "absent" : { version: stage.version },
});

const buildReturnedPapersWrite = (record: ReturnedPapers): TableWrite => ({
  put: { ...keys.returnedPapers(record.ownerId, record.seasonId), ...record },
  when: record.version === 1 ? "absent" : { version: record.version - 1 },
});

const buildDecisionVersionBump = ({ id, version }: Pick<Decision, "id" | "version">): TableWrite => ({
  at: keys.decision(id),
  set: { version: version + 1 },
  when: { version },
});

function buildOpeningsBump(
  { id, seasonId, proposedScore }: Nomination,
  { clusterId, openings, awaitingScoreIds }: NonNullable<NominationChange["beforeVote"]>,
): TableWrite {
  const key = keys.bodySessions(seasonId, "cluster", clusterId);
  const others = awaitingScoreIds.filter((other) => other !== id);
  const fields = { awaitingScoreIds: proposedScore ? [...others, id] : others, version: openings + 1 };
  if (openings === 0) return { put: { ...key, sessionIds: [], ...fields }, when: "absent" };
  return { at: key, set: fields, when: { version: openings } };
}

function buildNominationClaim({ id }: Nomination, { isRival, ...claim }: NominationClaim): TableWrite[] {
  const write = buildClaimWrite({
    ...claim,
    holder: keys.nomination(id),
    isHeldBy: (row) => isRival?.(Nomination.parse(row)) === true,
  });
  return isRival ? [write] : forceClaims([write]);
}

/** The sweep visits only open nominations, so one that closes with its stage's answer needs a follow-up. */
function buildClosingFollowUp({ id, state }: Nomination, stage: StageRecord | undefined): TableWrite[] {
  if (state !== "closed" || stage?.answeredAt === undefined) return [];
  return [buildFollowUpWrite({ kind: "closed-nomination", recordId: id, at: stage.answeredAt })];
}

/** A council may have more members than a transaction has items, so a follow-up tells them of a unit's answer. */
function buildRequestFollowUp({ after, events, requestCount }: NominationChange): TableWrite[] {
  const answer = events.find(({ kind }) => kind === "question-answered");
  if (!requestCount || !answer) return [];
  return [buildFollowUpWrite({ kind: "answered-request", recordId: after.id, at: answer.at })];
}
