/*
 * A unit with a dossier in progress cannot be ended, and an ended unit cannot submit. The two requests write different
 * rows, so each transaction also checks what the other one writes.
 */

import * as z from "zod";
import type { SubmitCount } from "#functions/ports/nominations/nominations.ts";
import { PositiveInt } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

const CountRow = z.object({ version: PositiveInt });

export const buildSubmitterWrites = ({ id, until }: Organisation): TableWrite[] => [
  { check: keys.organisation(id), when: { until } },
  { at: keys.submitCount(id), set: { ownerId: id }, add: { version: 1 } },
];

export async function loadSubmitCount(table: WorkTable, ownerId: string): Promise<SubmitCount> {
  const row = await table.get(CountRow, keys.submitCount(ownerId));
  return { ownerId, count: row?.version ?? 0 };
}

export const buildSubmitCountCheck = ({ ownerId, count }: SubmitCount): TableWrite => ({
  check: keys.submitCount(ownerId),
  when: count === 0 ? "absent" : { version: count },
});
