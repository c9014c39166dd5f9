import * as z from "zod";
import type { LastCheckStore } from "#functions/ports/operation.ts";
import { Instant } from "#schemas/primitives.ts";
import { getBoxItem, lastCheckKey, type BallotTable } from "./ballot-table.ts";

const Row = z.object({ checkedAt: Instant });

/** Stores the time of the last check in the ballot table, which has no point-in-time recovery. */
export function dynamoLastCheck(table: BallotTable): LastCheckStore {
  const { client, TableName } = table;
  return {
    load: async () => (await getBoxItem(table, Row, lastCheckKey))?.checkedAt,
    save: async (checkedAt) => {
      const update = {
        TableName,
        Key: lastCheckKey,
        UpdateExpression: "SET checkedAt = :at",
        ExpressionAttributeValues: { ":at": checkedAt },
      };
      await client.update(update);
    },
  };
}
