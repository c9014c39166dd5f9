import * as z from "zod";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { MailRecord } from "#schemas/messaging/mail.ts";
import { buildAddressKeys, buildMailAddressKeys } from "../indexes/address-keys.ts";
import type { MigrationContext } from "./to-format-2.ts";

const Row = z.object({
  PK: z.string(),
  SK: z.string(),
  email: z.string().optional(),
  name: z.string().default(""),
  waiting: MailRecord.shape.waiting.catch(undefined),
});

/** Web sessions are left out, because those of that format expire within 12 hours. */
const kinds = ["LINK#", "MAIL#"];

/** An erasure finds the copies of an address by these keys. */
export async function indexAddresses({ table, scanner }: Pick<MigrationContext, "scanner" | "table">): Promise<void> {
  const filters = [...kinds.map((PK) => ({ PK, SK: "" })), { PK: "NOMINATION#", SK: "OBJECTION#" }];
  for (const filter of filters) {
    for await (const rows of scanner.pages(Row, filter)) {
      await mapInBatches(rows, async ({ PK, SK, email, ...record }) => {
        const set = email === undefined ? buildMailAddressKeys(record) : buildAddressKeys(email);
        if (set) await table.write([{ at: { PK, SK }, set, when: "present" }]);
      });
    }
  }
}
