import type { SubmissionStore } from "#functions/ports/nominations/submissions.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { DossierFile } from "#schemas/files/dossier.ts";
import { BundlePart } from "#schemas/submissions/bundle-part.ts";
import { isBlankPaper, maxSubmissionEntries, ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { AwaitedAnswer, SubmissionAnswer } from "#schemas/submissions/submission-answer.ts";
import { UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { maxListed } from "#schemas/work/list-limits.ts";
import { listDeskNotices } from "../desk/desk-alerts.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import {
  alliancePartition,
  answersPartition,
  awaitedPartition,
  buildAnswerWrite,
  buildNumberChangeWrites,
  buildSubmissionWrites,
  numberKey,
  rowKey,
  submissionKey,
  unfinishedKey,
} from "./submission-writes.ts";

/** Leaves room for other seasons' dossiers beside a full submission, within a page's 500 items. */
const unsubmittedPageSize = maxSubmissionEntries + 50;

const rowsOf = (id: string, prefix: string) => ({ partition: submissionKey(id).PK, prefix });

/** Creates the DynamoDB store of submissions. Each shares a partition with its files and answers. */
export function dynamoSubmissions(table: WorkTable): SubmissionStore {
  const listByAlliance: SubmissionStore["listByAlliance"] = (allianceId) =>
    table.queryTracked(ProvinceSubmission, {
      index: "byPlace",
      partition: alliancePartition(allianceId),
      newestFirst: true,
    });
  const listAnswersByDate: SubmissionStore["listAnswersByDate"] = (allianceId, from, until) =>
    table.queryAllLagging(SubmissionAnswer, {
      index: "byPlace",
      partition: answersPartition(allianceId),
      prefix: from,
      throughPrefix: until,
    });
  const findHolderId = async (paper: Parameters<SubmissionStore["isNumberTaken"]>[0]) => {
    if (isBlankPaper(paper)) return undefined;
    const holder = await table.get(ProvinceSubmission.pick({ id: true }).partial(), numberKey(paper));
    return holder?.id === paper.id ? undefined : holder?.id;
  };
  return {
    find: (id) => table.get(ProvinceSubmission, submissionKey(id)),
    listByAlliance,
    listAnswersByDate,

    listSigned: async (allianceId, { id, year }) => {
      const papers = await table.queryAllLagging(ProvinceSubmission, {
        index: "byPlace",
        partition: alliancePartition(allianceId),
        // A season may open before its year, and its papers may follow years later.
        prefix: String(year - 1),
        throughPrefix: "9",
        hasAttribute: "issue",
        where: [{ attribute: "seasonId", anyOf: [id] }],
      });
      return papers.filter(({ seasonId }) => seasonId === id);
    },

    listSentForYear: async (allianceId, year) => {
      const [submissions, answers] = await Promise.all([
        listByAlliance(allianceId),
        // An award may be decided before its year, or years after it.
        listAnswersByDate(allianceId, `${year - 1}-01-01`, "9999-12-31"),
      ]);
      return submissions
        .filter((submission) => submission.year === year && submission.issue !== undefined)
        .toReversed()
        .map((submission) => ({
          submission,
          answers: answers.filter(({ submissionId }) => submissionId === submission.id),
        }));
    },

    listFiles: async (id) => {
      const files = await table.queryAll(DossierFile, rowsOf(id, "FILE#"));
      return files.sort((a, b) => (a.receivedAt < b.receivedAt ? -1 : 1));
    },
    listAnswers: async (id) => {
      const answers = await table.queryAll(SubmissionAnswer, rowsOf(id, "ANSWER#"));
      return answers.sort(
        (a, b) => a.recorded.at.localeCompare(b.recorded.at) || (a.revision ?? 0) - (b.revision ?? 0),
      );
    },
    findAnswer: (id, answerId) => table.get(SubmissionAnswer, rowKey(id, `ANSWER#${answerId}`)),
    finishAnswer: (answer) =>
      table.write([
        buildAnswerWrite({ ...answer, state: "recorded" }),
        { put: unfinishedKey(answer.submissionId, answer.id) },
      ]),

    listBundleParts: async (id) => {
      const parts = await table.queryAll(BundlePart, rowsOf(id, "BUNDLE#"));
      const latest = Math.max(...parts.map(({ repacking = 0 }) => repacking));
      return parts.filter(({ repacking = 0 }) => repacking === latest).sort((a, b) => a.number - b.number);
    },
    saveBundlePart: (id, part) => {
      // Each packing has its own rows, so that a late part of an earlier one replaces nothing.
      const name = part.repacking === undefined ? part.number : `${part.number}#${part.repacking}`;
      return table.write([{ put: { ...rowKey(id, `BUNDLE#${name}`), ...part } }]);
    },

    save: async (submission, files = [], answer) => {
      await table.write([
        ...buildSubmissionWrites(submission, answer),
        ...files.map((file): TableWrite => ({ put: { ...rowKey(submission.id, `FILE#${file.id}`), ...file } })),
      ]);
      return { ...submission, version: submission.version + 1 };
    },
    saveMany: (submissions) => table.write(submissions.flatMap((submission) => buildSubmissionWrites(submission))),
    saveNumberChanges: (changes, mails) =>
      table.write([
        ...buildNumberChangeWrites(changes),
        ...(changes[0] ? buildOutboxWrites(mails, changes[0].at) : []),
      ]),

    findAwaitingRenumbering: async (ids) => {
      const taskKeys = ids.map((id) => unfinishedKey(id, "renumbering"));
      const tasks = await table.getMany(AwaitedAnswer.pick({ id: true }).partial(), taskKeys);
      return table.getMany(
        ProvinceSubmission,
        tasks.flatMap(({ id }) => (id === undefined ? [] : submissionKey(id))),
      );
    },

    isNumberTaken: async (paper) => (await findHolderId(paper)) !== undefined,
    findNumberHolder: async (paper) => {
      const id = await findHolderId(paper);
      return id === undefined ? undefined : table.get(ProvinceSubmission, submissionKey(id));
    },

    listUnsubmitted: (allianceId, cursor) =>
      table.queryLagging(UnsubmittedNomination, {
        index: "byPlace",
        partition: indexPartitions.placeOfUnsubmitted(allianceId),
        projection: Object.keys(UnsubmittedNomination.shape),
        limit: unsubmittedPageSize,
        cursor,
      }),
  };
}

/** The desk's rows come with its other alerts, at no further request. */
export const listAwaitedAnswers = (table: WorkTable, allianceId: string) =>
  allianceId === nationalAllianceId
    ? listDeskNotices(table, AwaitedAnswer, "AWAITED-ANSWER")
    : table.queryAllLagging(
        AwaitedAnswer,
        { index: "byHolder", partition: awaitedPartition(allianceId), newestFirst: true },
        maxListed.awaitedAnswers,
      );
