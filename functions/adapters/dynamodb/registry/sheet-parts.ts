import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { RegistryImport, RegistryImportChange } from "#schemas/registry/registry-sheet.ts";
import { forceClaims, isClaimWrite } from "../indexes/claims.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { isMiddleNameWrite } from "../nominations/name-index.ts";
import { indexEditedUnits } from "../search/unit-lookups.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import { buildEditedRowWrites, keepFormerFacts } from "./edited-rows.ts";
import { buildUnitNameWrites } from "./organisation-writes.ts";
import { buildPersonWrites, buildRegistryWrites } from "./registry-writes.ts";

/** One transaction of a spreadsheet import: its pending changes, or a flag that they were written. */
const SheetPart = z.object({
  PK: z.string(),
  SK: z.string(),
  at: z.string(),
  state: z.enum(["waiting", "written"]),
  changes: z.string().default(""),
  ttl: z.number().optional(),
});
type SheetPart = z.infer<typeof SheetPart>;

const CommitTime = RegistryImport.pick({ committedAt: true });

/** A transaction holds 100 items, and one of them is the part itself. */
const maxWritesPerPart = 99;

const workerCount = 4;

/**
 * Splits a spreadsheet import into parts that each fit in one transaction, and builds the writes that store them. A
 * cooperative's changes stay in one part.
 */
export function buildSheetPartWrites(
  id: string,
  changes: readonly RegistryImportChange[],
  { at, ttl }: { readonly at: string; readonly ttl: number },
): TableWrite[] {
  const parts: RegistryImportChange[][] = [];
  let capacity = 0;
  for (const change of changes) {
    const { organisations, people, roles, mails, clusters = [] } = change;
    // An organisation also writes its name row, a person the rows of middle names, a seat the person's and the
    // organisation's seat lists, and a number or an address its claim.
    const size =
      organisations.length +
      organisations.flatMap(buildUnitNameWrites).length +
      people.flatMap(buildPersonWrites).length +
      3 * roles.length +
      mails.length +
      clusters.length;
    capacity -= size;
    if (capacity < 0) {
      parts.push([]);
      capacity = maxWritesPerPart - size;
    }
    parts.at(-1)?.push(change);
  }
  return parts.map((part, number) => ({
    put: {
      ...keys.sheetPart(id, number),
      at,
      ttl,
      state: "waiting",
      changes: deflateRawSync(JSON.stringify(part)).toString("base64"),
    },
  }));
}

function readChanges({ changes }: SheetPart): RegistryImportChange[] {
  const text = inflateRawSync(Buffer.from(changes, "base64")).toString();
  return z.array(RegistryImportChange).parse(JSON.parse(text));
}

export async function listUnwrittenChanges(table: WorkTable, id: string): Promise<RegistryImportChange[]> {
  const parts = await table.queryAll(SheetPart, { partition: keys.sheet(id).PK, prefix: "PART#" });
  return parts.filter(({ state }) => state === "waiting").flatMap(readChanges);
}

/**
 * Applies an import's pending parts while `hasTimeLeft` is true, and returns the fraction written (0 to 1). Each part
 * is applied exactly once, even with concurrent callers.
 */
export async function applyPendingSheetParts(
  table: WorkTable,
  id: string,
  hasTimeLeft: () => boolean = () => true,
): Promise<number> {
  const { PK: partition } = keys.sheet(id);
  const sheet = await table.get(CommitTime, keys.sheet(id));
  let cursor: string | undefined;
  let written = 0;
  let remaining = 0;
  do {
    const page = await table.query(SheetPart, { partition, prefix: "PART#", cursor });
    const parts = page.items.values();
    // The workers share the iterator, so one builds its transaction while the others are written.
    await mapInBatches(Array.from({ length: workerCount }), async () => {
      for (const part of parts) {
        if (part.state === "waiting" && !hasTimeLeft()) remaining += 1;
        else {
          if (part.state === "waiting") await applyPart(table, part, sheet?.committedAt);
          written += 1;
        }
      }
    });
    cursor = page.next;
  } while (cursor !== undefined);
  return remaining === 0 ? 1 : written / (written + remaining);
}

async function applyPart(table: WorkTable, part: SheetPart, committedAt = part.at): Promise<void> {
  const { PK, SK, at, ttl } = part;
  const key: ItemKey = { PK, SK };
  const partChanges = readChanges(part);
  const rows = {
    people: partChanges.flatMap(({ people }) => people),
    roles: partChanges.flatMap(({ roles }) => roles),
    clusters: [],
    campaigns: [],
    seasons: [],
  };
  const clusters = partChanges.flatMap((change) => change.clusters ?? []);
  const mails = partChanges.flatMap((change) => change.mails);
  const added = partChanges.flatMap((change) => (change.isNew ? change.organisations : []));
  const edited = partChanges.flatMap((change) => (change.isNew ? [] : change.organisations));

  // A spreadsheet adds people but renames none.
  const kept = await keepFormerFacts(table, { organisations: edited, clusters }, committedAt);
  const all = forceClaims([
    ...buildRegistryWrites({ ...rows, organisations: added }),
    ...buildEditedRowWrites(kept),
    ...buildOutboxWrites(mails, at),
  ]);

  // An earlier release filled its parts without counting middle names and claims. Those go first.
  const isLookup = (write: TableWrite) => isMiddleNameWrite(write) || isClaimWrite(write);
  const early = all.length > maxWritesPerPart ? all.filter(isLookup) : [];
  await indexEditedUnits(table, kept.organisations);
  await mapInBatches(early, (write) => table.write([write]));

  // A concurrent caller may have applied this part.
  await tryWrite(
    table.write([
      {
        put: { ...key, at, ...(ttl !== undefined && { ttl }), state: "written" },
        when: { state: "waiting" },
      },
      ...all.filter((write) => !early.includes(write)),
    ]),
  );
}
