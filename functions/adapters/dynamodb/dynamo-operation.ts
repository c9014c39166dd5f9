import * as z from "zod";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { CurrentOperation, OperationStore } from "#functions/ports/operation.ts";
import { OperationStatus } from "#schemas/runtime/operation.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { keys } from "./keys.ts";
import type { WorkTable } from "./work-table.ts";

const Row = OperationStatus.extend({ version: z.int().default(0) });

/** The owner of data that was marked as a copy. */
const noInstallation = "none";

/**
 * Creates the store of the operation status. `installation` names this stack and table, so a table that is restored
 * under another name or into another stack is recognised as a copy.
 */
export function dynamoOperation(table: WorkTable, installation: string): OperationStore {
  const read = async (): Promise<{ version: number; status: CurrentOperation }> => {
    const { version, ...stored } = (await table.get(Row, keys.operation())) ?? Row.parse({});
    const isHeld = (stored.installation ?? installation) !== installation;
    return { version, status: { ...stored, isHeld } };
  };
  return {
    load: async () => (await read()).status,
    update: (change) =>
      retryOnConflict(async () => {
        const { version, status } = await read();
        const changed = change(status);
        const heldOwner = status.isHeld ? status.installation : noInstallation;
        const next = { ...changed, installation: changed.isHeld ? heldOwner : installation };
        if (canonicalJson(next) === canonicalJson(status)) return status;
        const { isHeld: _isHeld, ...stored } = next;
        await table.write([
          {
            put: { ...keys.operation(), ...stored, version: version + 1 },
            when: version === 0 ? "absent" : { version },
          },
        ]);
        return next;
      }),
  };
}
