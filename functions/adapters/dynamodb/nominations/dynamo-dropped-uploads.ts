import type { UploadInbox } from "#functions/ports/files.ts";
import type { Clock } from "#functions/ports/system.ts";
import { CutOffTries, DroppedUpload } from "#schemas/files/received-file.ts";
import type { ItemKey } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

const keyOf = (id: string): ItemKey => ({ PK: `UPLOAD#${id}`, SK: "DROPPED" });
const triesKeyOf = (id: string): ItemKey => ({ PK: `UPLOAD#${id}`, SK: "TRIES" });

/** Outlasts the upload (8 days) and its event in the dead-letter queue (14 days). */
const ttlSeconds = 30 * 86_400;

export function dynamoDroppedUploads(table: WorkTable, clock: Clock): Omit<UploadInbox, "list" | "readName"> {
  const getExpiry = () => Math.floor(Date.parse(clock.now()) / 1000) + ttlSeconds;
  return {
    findDropped: (id) => table.get(DroppedUpload, keyOf(id)),
    saveDropped: (upload) => table.write([{ put: { ...keyOf(upload.id), ...upload, ttl: getExpiry() } }]),

    countCutOffTries: async (id) => (await table.get(CutOffTries, triesKeyOf(id)))?.count ?? 0,
    // A count of zero is left to expire, because the function that opens strangers' files may delete nothing.
    saveCutOffTries: (id, count) => table.write([{ put: { ...triesKeyOf(id), count, ttl: getExpiry() } }]),
  };
}
