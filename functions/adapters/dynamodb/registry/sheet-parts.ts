import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as z from "zod";
import { SheetChange } from "../../../../schemas/registry-sheet.ts";
import { StaleWrite } from "../../../platform/pure/errors.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import { mailWrites } from "../kept-mail.ts";
import { type Key, keys } from "../keys.ts";
import { registryWrites } from "./registry-writes.ts";
import type { Write } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** One transaction of a list: what it writes, or that it was written. */
const SheetPart = z.object({
  PK: z.string(),
  SK: z.string(),
  at: z.string(),
  state: z.enum(["waiting", "written"]),
  changes: z.string().default(""),
});
type SheetPart = z.infer<typeof SheetPart>;

/** A transaction holds 100 items, one of which is the part itself. */
const mostWrites = 99;

/** Cuts a list into parts of one cooperative after the other, each small enough to be written at once. */
export const sheetParts = (
  id: string,
  changes: readonly SheetChange[],
  { at, ttl }: { readonly at: string; readonly ttl: number },
): Write[] => {
  const parts: SheetChange[][] = [];
  let room = 0;
  for (const change of changes) {
    const { organisations, people, roles, mails } = change;
    // Each organisation with what it is found by, each seat with the person's and the organisation's.
    const size = 2 * organisations.length + people.length + 3 * roles.length + mails.length;
    room -= size;
    if (room < 0) {
      parts.push([]);
      room = mostWrites - size;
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
};

/**
 * Writes the parts of a list that are not written yet, until there is no time left; answers the share that is
 * written. Each part goes in once, whoever else writes at the same time.
 */
export const writeSheetOn = async (
  table: WorkTable,
  id: string,
  isTime: () => boolean = () => true,
): Promise<number> => {
  const { PK: partition } = keys.sheet(id);
  let cursor: string | undefined;
  let written = 0;
  let left = 0;
  do {
    const page = await table.query(SheetPart, { partition, prefix: "PART#", cursor });
    await fewAtOnce(
      page.items,
      async (part) => {
        if (part.state === "waiting" && !isTime()) left += 1;
        else {
          if (part.state === "waiting") await writePart(table, part);
          written += 1;
        }
      },
      4,
    );
    cursor = page.next;
  } while (cursor !== undefined);
  return left === 0 ? 1 : written / (written + left);
};

const writePart = async (table: WorkTable, { PK, SK, at, changes }: SheetPart): Promise<void> => {
  const key: Key = { PK, SK };
  const text = inflateRawSync(Buffer.from(changes, "base64")).toString();
  const all = z.array(SheetChange).parse(JSON.parse(text));
  const rows = {
    organisations: all.flatMap(({ organisations }) => organisations),
    people: all.flatMap(({ people }) => people),
    roles: all.flatMap(({ roles }) => roles),
    clusters: [],
    campaigns: [],
    seasons: [],
    pastAwards: [],
  };
  const mails = all.flatMap((change) => change.mails);
  try {
    await table.write([
      { put: { ...key, at, state: "written" }, when: { state: "waiting" } },
      ...registryWrites(rows),
      ...mailWrites(mails, at),
    ]);
  } catch (error) {
    // Somebody else has written it meanwhile.
    if (!(error instanceof StaleWrite)) throw error;
  }
};
