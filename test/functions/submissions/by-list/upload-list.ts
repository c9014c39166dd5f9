import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { readListFile } from "#functions/submissions/by-list/read-list-file.ts";

export const uploadList = (file: Uint8Array | string) =>
  readListFile({ readTable: readSpreadsheet }, () =>
    Promise.resolve({ outcome: "read", bytes: Buffer.from(file), fields: new URLSearchParams() }),
  );

/** Reads a list that must not be refused. */
export async function readListSheet(file: Uint8Array | string) {
  const list = await uploadList(file);
  if (list.outcome !== "read") throw new Error(JSON.stringify(list));
  return list;
}
