import * as z from "zod";
import type { ApiKeyStore } from "#functions/ports/auth.ts";
import type { CurrentOperation, OperationStore } from "#functions/ports/operation.ts";
import type { Clock } from "#functions/ports/system.ts";
import { ApiKey } from "#schemas/auth/api-key.ts";
import { Person } from "#schemas/registry/registry.ts";
import type { RecordSigning } from "../kms/kms-record-signing.ts";
import { keys } from "./keys.ts";
import { buildOutboxWrites } from "./messaging/mail-outbox.ts";
import type { WorkTable } from "./work-table.ts";

/** A revoked key leaves a marker, so that sending its form again cannot bring it back. */
const Row = z.union([ApiKey.extend({ stamp: z.string() }), z.object({ revoked: z.literal(true) })]);
type Row = z.infer<typeof Row>;

/** DynamoDB's TTL deletes late, so expiry is checked on every read. */
export function dynamoApiKeys(
  table: WorkTable,
  clock: Clock,
  operation: OperationStore,
  { sign, check }: RecordSigning,
): ApiKeyStore {
  async function loadWorkingKeys(personId: string, loadRows: () => Promise<readonly Row[]>): Promise<ApiKey[]> {
    const [rows, owner, status] = await Promise.all([
      loadRows(),
      table.get(Person, keys.person(personId)),
      operation.load(),
    ]);
    const unexpired = rows.filter((row) => "stamp" in row).filter(({ expires }) => expires > clock.now());
    if (!owner || unexpired.length === 0) return [];

    const isSigned = await check();
    return unexpired.flatMap(({ stamp, ...key }) => (isSigned(toSignedFields(key, owner, status), stamp) ? [key] : []));
  }

  return {
    create: async (key, owner, mail) => {
      const stamp = await sign(toSignedFields(key, owner, await operation.load()));
      await table.write([
        { put: { ...toRowKeys(key), ...key, stamp }, when: "absent" },
        ...buildOutboxWrites([mail], key.createdAt),
      ]);
    },
    find: async (personId, id) => {
      const working = await loadWorkingKeys(personId, () => table.getMany(Row, [keys.apiKey(personId, id)]));
      return working.find((key) => key.id === id);
    },
    listByPerson: async (personId) => {
      const { PK: partition, SK: prefix } = keys.apiKey(personId, "");
      const working = await loadWorkingKeys(personId, () => table.queryAll(Row, { partition, prefix }));
      return working.toSorted((one, other) => one.createdAt.localeCompare(other.createdAt));
    },
    revoke: (key) => table.write([{ put: { ...toRowKeys(key), revoked: true } }]),
  };
}

function toRowKeys({ personId, id, expires }: ApiKey) {
  return { ...keys.apiKey(personId, id), ttl: Math.ceil(Date.parse(expires) / 1000) };
}

/** The row stores only the key. A change to any of the other fields ends it without a write. */
function toSignedFields(apiKey: ApiKey, owner: Person, { isHeld, liveSince = "" }: CurrentOperation) {
  const { id: ownerId, email, addressChanges = 0 } = owner;
  return { apiKey, ownerId, email, addressChanges, isHeld, liveSince };
}
