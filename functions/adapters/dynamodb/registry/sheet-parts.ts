import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { RegistryImport, RegistryImportChange } from "#schemas/registry/registry-sheet.ts";
import { forceClaims, isClaimWrite } from "../indexes/claims.ts";
import { keys } from "../keys.ts";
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
  return splitIntoParts(changes).map((part, number) => ({
    put: {
      ...keys.sheetPart(id, number),
      at,
      ttl,
      state: "waiting",
      changes: deflateRawSync(JSON.stringify(part)).toString("base64"),
    },
  }));
}

function splitIntoParts(changes: readonly RegistryImportChange[]): RegistryImportChange[][] {
  const parts: RegistryImportChange[][] = [];
  let capacity = 0;
  for (const change of changes) {
    const size = countWrites(change);
    if (size > capacity) {
      parts.push([]);
      capacity = maxWritesPerPart;
    }
    parts.at(-1)?.push(change);
    capacity -= size;
  }
  return parts;
}

/**
 * An organisation also writes its name row, a person the rows of middle names, a seat the person's and the
 * organisation's seat lists, and a number or an address its claim.
 */
function countWrites({ organisations, people, roles, mails, clusters = [] }: RegistryImportChange): number {
  return (
    organisations.length +
    organisations.flatMap(buildUnitNameWrites).length +
    people.flatMap(buildPersonWrites).length +
    3 * roles.length +
    mails.length +
    clusters.length
  );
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
        if (part.state === "waiting" && !hasTimeLeft()) {
          remaining += 1;
          continue;
        }
        if (part.state === "waiting") await applyPart(table, part, sheet?.committedAt);
        written += 1;
      }
    });
    cursor = page.next;
  } while (cursor !== undefined);
  return remaining === 0 ? 1 : written / (written + remaining);
}

async function applyPart(table: WorkTable, part: SheetPart, committedAt = part.at): Promise<void> {
  const { writes, editedUnits } = await preparePart(table, part, committedAt);
  await indexEditedUnits(table, editedUnits);

  // An earlier release filled its parts without counting middle names and claims. If they do not fit, they go first.
  const isLookup = (write: TableWrite) => isMiddleNameWrite(write) || isClaimWrite(write);
  const overflow = writes.length > maxWritesPerPart ? writes.filter(isLookup) : [];
  await mapInBatches(overflow, (write) => table.write([write]));

  // A concurrent caller may have applied this part.
  const remaining = writes.filter((write) => !overflow.includes(write));
  await tryWrite(table.write([buildWrittenMark(part), ...remaining]));
}

/** Builds the writes of a part's changes, and returns them with the existing units that they edit. */
async function preparePart(table: WorkTable, part: SheetPart, committedAt: string) {
  const changes = readChanges(part);
  const people = changes.flatMap((change) => change.people);
  const roles = changes.flatMap((change) => change.roles);
  const clusters = changes.flatMap((change) => change.clusters ?? []);
  const mails = changes.flatMap((change) => change.mails);
  const added = changes.flatMap((change) => (change.isNew ? change.organisations : []));
  const edited = changes.flatMap((change) => (change.isNew ? [] : change.organisations));

  // A spreadsheet adds people but renames none, so only units and clusters have former facts to keep.
  const editedRows = await keepFormerFacts(table, { organisations: edited, clusters }, committedAt);
  const writes = forceClaims([
    ...buildRegistryWrites({ people, roles, clusters: [], campaigns: [], seasons: [], organisations: added }),
    ...buildEditedRowWrites(editedRows),
    ...buildOutboxWrites(mails, part.at),
  ]);
  return { writes, editedUnits: editedRows.organisations };
}

/** Replaces a waiting part with a row that has no changes left. */
function buildWrittenMark({ PK, SK, at, ttl }: SheetPart): TableWrite {
  return { put: { PK, SK, at, ...(ttl !== undefined && { ttl }), state: "written" }, when: { state: "waiting" } };
}
