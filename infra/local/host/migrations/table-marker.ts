import * as z from "zod";
import { currentDataFormat, formatMarkerKey, newerFormatMessage } from "#schemas/runtime/data-format.ts";
import type { Access } from "../../access.ts";
import { createAwsCaller } from "../../aws-call.ts";
import { StartFailure } from "../../errors.ts";
import { localConfig } from "../local-config.ts";

const MarkerItem = z.object({
  format: z.object({ N: z.coerce.number() }),
  writtenBy: z.object({ S: z.string() }),
});

/**
 * The format that the work table states, if any. Refuses a newer one: an external table can be newer than the data
 * folder.
 */
export async function readTableFormat(url: string, access: Access): Promise<number | undefined> {
  const call = createAwsCaller({ url, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  const { Item } = await call("GetItem", {
    TableName: localConfig.tables.work,
    ConsistentRead: true,
    Key: {
      PK: { S: formatMarkerKey.PK },
      SK: { S: formatMarkerKey.SK },
    },
  });
  if (Item === undefined) return undefined;
  const { format, writtenBy } = MarkerItem.parse(Item);
  if (format.N <= currentDataFormat) return format.N;
  throw new StartFailure(
    newerFormatMessage(`the table ${localConfig.tables.work}`, {
      format: format.N,
      writtenBy: writtenBy.S,
    }),
  );
}
