import * as z from "zod";
import type { NominationStore } from "#functions/ports/nominations/nominations.ts";
import { DossierFile } from "#schemas/files/dossier.ts";
import { NominationEvent } from "#schemas/nominations/event.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { type ItemKey, keys } from "../keys.ts";
import { parseRow, type WorkTable } from "../work-table.ts";

/** Leaves a row as it is, because its sort key decides which schema parses it. */
const AnyRow = z.custom<ItemKey>();

function parseKind<Schema extends z.ZodType>(
  rows: readonly ItemKey[],
  prefix: string,
  schema: Schema,
): z.output<Schema>[] {
  return rows.filter(({ SK }) => SK.startsWith(prefix)).map((row) => parseRow(schema, row));
}

function parseFiles(rows: readonly ItemKey[]): DossierFile[] {
  return parseKind(rows, "FILE#", DossierFile).sort((a, b) => (a.receivedAt < b.receivedAt ? -1 : 1));
}

/** Reads rows that are adjacent in a nomination's partition with one query: its events, its files and its own item. */
export function createDossierRowMethods(
  table: WorkTable,
): Pick<NominationStore, "findWithFiles" | "listEvents" | "listFiles"> {
  // Most callers need both, so they share this query through the request cache.
  const listEventsAndFiles = (id: string) =>
    table.queryAll(AnyRow, {
      partition: keys.nomination(id).PK,
      prefix: "EVENT#",
      throughPrefix: "FILE#",
    });
  return {
    listEvents: async (id) => parseKind(await listEventsAndFiles(id), "EVENT#", NominationEvent),
    listFiles: async (id) => parseFiles(await listEventsAndFiles(id)),
    findWithFiles: async (id) => {
      const { PK: partition, SK } = keys.nomination(id);
      // A query is no snapshot. Backwards, the files are at least as new as the nomination's version.
      const query = { partition, prefix: "FILE#", throughPrefix: SK, newestFirst: true };
      const rows = await table.queryAll(AnyRow, query);
      const [nomination] = parseKind(rows, SK, Nomination);
      return nomination && { nomination, files: parseFiles(rows.toReversed()) };
    },
  };
}
