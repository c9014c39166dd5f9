import { tryWrite } from "#functions/platform/try-write.ts";
import type { OpinionScanStore } from "#functions/ports/files.ts";
import { OpinionScan } from "#schemas/ballots/opinion.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** Creates the DynamoDB store for scans of written opinions, with one partition per session. */
export const dynamoOpinionScans = (table: WorkTable): OpinionScanStore => ({
  listByMember: async (sessionId, personId) => {
    const { PK } = keys.opinionScan(sessionId, personId, "");
    const scans = await table.queryAll(OpinionScan, { partition: PK, prefix: `${personId}#` });
    return scans.sort((a, b) => (a.receivedAt < b.receivedAt ? -1 : 1));
  },

  save: async (scan) => {
    const key = keys.opinionScan(scan.sessionId, scan.personId, scan.id);
    // An earlier attempt may have recorded the scan.
    await tryWrite(table.write([{ put: { ...key, ...scan }, when: "absent" }]));
  },

  saveContinued: (scan, previousId) => {
    const { sessionId, personId, id } = scan;
    const previousKey = keys.opinionScan(sessionId, personId, previousId);
    return table.write([
      { put: { ...keys.opinionScan(sessionId, personId, id), ...scan }, when: "absent" },
      { at: previousKey, set: { continuedBy: id }, when: { continuedBy: undefined } },
    ]);
  },
});
