import { existsSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { formatMarkerKey } from "#schemas/runtime/data-format.ts";
import { scanPageRows, registryLayoutKey } from "#schemas/runtime/tables.ts";
import type { Access } from "../../access.ts";
import { createAwsCaller } from "../../aws-call.ts";
import { startDynamodb } from "../../emulators/dynamodb/start-dynamodb.ts";
import { ellipticKeyFiles } from "../../emulators/kms/key-ring.ts";
import { localConfig } from "../local-config.ts";
import { endpointVariables } from "../settings.ts";
import { tableDefinitions } from "../tables.ts";

/**
 * The format of a used folder that has no marker. Format 1 had no signing keys, but neither has a later folder that
 * lost them. The table tells the two apart: format 1 has records, and none that a later format wrote.
 */
export async function detectFormat(
  folder: string,
  access: Access,
  env: Readonly<Record<string, string | undefined>>,
): Promise<1 | 2> {
  if (ellipticKeyFiles.some((file) => existsSync(join(folder, "kms", file)))) return 2;
  const url = env[endpointVariables.dynamodb] ?? "";
  if (url !== "") return formatOfTable(url, access);
  // Starting the database would create an empty one and hide the loss.
  if (!existsSync(join(folder, "dynamodb/tables.sqlite"))) return 2;
  const database = await startDynamodb({
    folder: join(folder, "dynamodb"),
    access,
    tables: tableDefinitions,
  });
  try {
    return await formatOfTable(database.url, access);
  } finally {
    await database.close();
  }
}

const ScanPage = z.object({
  Count: z.int(),
  ScannedCount: z.int(),
  LastEvaluatedKey: z.unknown().optional(),
});

async function formatOfTable(url: string, access: Access): Promise<1 | 2> {
  const call = createAwsCaller({ url, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  let scanned = 0;
  let startKey: unknown;
  do {
    const response = await call("Scan", {
      TableName: localConfig.tables.work,
      Limit: scanPageRows,
      ConsistentRead: true,
      Select: "COUNT",
      FilterExpression: "attribute_exists(stamp) OR PK IN (:layout, :marker)",
      ExpressionAttributeValues: {
        ":layout": { S: registryLayoutKey.PK },
        ":marker": { S: formatMarkerKey.PK },
      },
      ExclusiveStartKey: startKey,
    });
    const page = ScanPage.parse(response);
    if (page.Count > 0) return 2;
    scanned += page.ScannedCount;
    startKey = page.LastEvaluatedKey;
  } while (startKey !== undefined);
  return scanned > 0 ? 1 : 2;
}
