import { DossierFile } from "../../../../schemas/files/dossier.ts";
import {
  maxSubmissionEntries,
  ProvinceSubmission,
} from "../../../../schemas/submissions/province-submission.ts";
import { UnsubmittedNomination } from "../../../../schemas/submissions/unsubmitted.ts";
import type { SubmissionStore } from "../../../ports/submissions.ts";
import { indexPartitions, type ItemKey } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

const submissionKey = (id: string): ItemKey => ({ PK: `SUBMISSION#${id}`, SK: "SUBMISSION" });
const fileKey = (id: string, fileId: string): ItemKey => ({
  PK: `SUBMISSION#${id}`,
  SK: `FILE#${fileId}`,
});
const numberKey = ({
  allianceId,
  date,
  number,
}: Pick<ProvinceSubmission, "allianceId" | "date" | "number">): ItemKey => ({
  PK: `SUBMISSION-NUMBERS#${allianceId}`,
  SK: `${date.slice(0, 4)}#${number}`,
});
const alliancePartition = (allianceId: string): string => `SUBMISSIONS#${allianceId}`;

/** Creates the DynamoDB store of provinces' submissions. Each shares a partition with its files. */
export const dynamoSubmissions = (table: WorkTable): SubmissionStore => ({
  find: (id) => table.get(ProvinceSubmission, submissionKey(id)),

  listByAlliance: (allianceId) =>
    table.queryAll(ProvinceSubmission, {
      index: "byPlace",
      partition: alliancePartition(allianceId),
      newestFirst: true,
    }),

  listFiles: async (id) => {
    const { PK: partition, SK: prefix } = fileKey(id, "");
    const files = await table.queryAll(DossierFile, { partition, prefix });
    return files.sort((a, b) => (a.receivedAt < b.receivedAt ? -1 : 1));
  },

  save: async (submission, files = []) => {
    const { id, allianceId, createdAt, state, version } = submission;
    const saved = { ...submission, version: version + 1 };
    const indexKeys = state !== "replaced" && {
      placePK: alliancePartition(allianceId),
      placeSK: `${createdAt}#${id}`,
    };
    const takeNumber: TableWrite = {
      put: { ...numberKey(submission), id },
      when: "absent",
    };
    await table.write([
      {
        put: { ...submissionKey(id), ...indexKeys, ...saved },
        when: version === 0 ? "absent" : { version },
      },
      ...(state === "issuing" ? [takeNumber] : []),
      ...files.map((file): TableWrite => ({
        put: { ...fileKey(id, file.id), ...file },
      })),
    ]);
    return saved;
  },

  isNumberTaken: async (number) => {
    const holder = await table.get(ProvinceSubmission.pick({ id: true }), numberKey(number));
    return holder !== undefined && holder.id !== number.id;
  },

  listUnsubmitted: (allianceId, cursor) =>
    table.query(UnsubmittedNomination, {
      index: "byPlace",
      partition: indexPartitions.placeOfUnsubmitted(allianceId),
      projection: Object.keys(UnsubmittedNomination.shape),
      limit: maxSubmissionEntries,
      cursor,
    }),
});
