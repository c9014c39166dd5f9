import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import type { IncomingUpload, UploadInbox } from "#functions/ports/files.ts";
import type { DroppedUpload } from "#schemas/files/received-file.ts";
import { deriveFileId } from "#schemas/files/upload-key.ts";

/** For fixtures without S3. `add` stands for a browser's upload whose check has not run. */
export function uploadInboxInMemory() {
  const uploads = new Map<IncomingUpload, string>();
  const dropped = new Map<string, DroppedUpload>();
  const tries = new Map<string, number>();
  const inbox: UploadInbox = {
    list: (folder) => Promise.resolve([...uploads.keys()].filter(({ key }) => key.startsWith(`incoming/${folder}/`))),
    readName: (upload) => Promise.resolve(uploads.get(upload) ?? ""),
    findDropped: (id) => Promise.resolve(dropped.get(id)),
    countCutOffTries: (id) => Promise.resolve(tries.get(id) ?? 0),
    saveCutOffTries: (id, count) => {
      tries.set(id, count);
      return Promise.resolve();
    },
    saveDropped: (upload) => {
      dropped.set(upload.id, upload);
      return Promise.resolve();
    },
  };
  const add = (key: string, name: string, sentAt?: string): string => {
    const version = { key, versionId: name };
    const id = deriveFileId(sha256Hex, version);
    uploads.set({ ...version, id, sentAt }, name);
    return id;
  };
  return { ...inbox, add };
}
