import * as z from "zod";
import { splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { Person } from "#schemas/registry/registry.ts";
import { buildClaimWrite, claimKey, ClaimRow } from "../indexes/claims.ts";
import { keys } from "../keys.ts";
import { toNumberClaim } from "../registry/organisation-writes.ts";
import { toEmailClaim } from "../registry/registry-writes.ts";
import { type Claim, maxTransactionItems, type TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";
import type { MigrationContext } from "./to-format-2.ts";

const NameRow = z.object({
  PK: z.string(),
  SK: z.string(),
  queuePK: z.string().optional(),
  until: z.string().optional(),
});

/**
 * Gives every email address and registration number its claim row. Of two rows with one value, one gets the claim, and
 * both keep working.
 */
export async function claimUniqueValues({
  table,
  scanner,
  warn,
}: Pick<MigrationContext, "scanner" | "table" | "warn">): Promise<void> {
  const claimAll = async (claims: readonly Claim[]) => {
    for (const batch of splitIntoBatches(claims, maxTransactionItems)) {
      // On AWS the product runs meanwhile, and may claim a value first.
      for (const duplicate of await retryOnConflict(() => claimBatch(table, batch))) warn(duplicate);
    }
  };
  const Address = Person.pick({ id: true, email: true });
  for await (const people of scanner.pages(Address, { PK: "PERSON#", SK: "PERSON" }))
    await claimAll(people.map(toEmailClaim));
  for await (const names of scanner.pages(NameRow, { PK: keys.unitName("", "").PK })) {
    await claimAll(
      names.flatMap(({ PK, SK, queuePK, until }) =>
        queuePK === undefined || until !== undefined ? [] : toNumberClaim({ PK, SK }, queuePK),
      ),
    );
  }
}

/** Returns a description of each duplicate. It names ids, because it goes to the log. */
async function claimBatch(table: WorkTable, claims: readonly Claim[]): Promise<string[]> {
  const stored = await Promise.all(
    claims.map(async (claim) => {
      const row = await table.get(ClaimRow, claimKey(claim.kind, claim.value));
      const holder = row && (await table.get(z.looseObject({}), row.holder));
      return { claim, row, isHeld: holder !== undefined && claim.isHeldBy(holder) };
    }),
  );
  const holders = new Map<string, string>();
  const writes: TableWrite[] = [];
  const duplicates: string[] = [];
  for (const { claim, row, isHeld } of stored) {
    const { put } = buildClaimWrite(claim);
    const holder = holders.get(claim.value) ?? (isHeld && row ? `${row.holder.PK} ${row.holder.SK}` : undefined);
    if (holder === undefined) {
      holders.set(claim.value, put.state);
      writes.push({ put, when: row ? { state: row.state } : "absent" });
    } else if (holder !== put.state) {
      duplicates.push(`Duplicate ${claim.kind}: the rows "${holder}" and "${put.state}"`);
    }
  }
  if (writes.length > 0) await table.write(writes);
  return duplicates;
}
