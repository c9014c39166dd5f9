import { createAwsCaller } from "#infra/local/aws-call.ts";
import type { Host } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { formatMarkerKey } from "#schemas/runtime/data-format.ts";

/** Makes the work table of a running host name another format. */
export const setTableMarker = (host: Host, format: number) =>
  createAwsCaller({ url: host.endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" }, host.access)(
    "PutItem",
    {
      TableName: localConfig.tables.work,
      Item: {
        PK: { S: formatMarkerKey.PK },
        SK: { S: formatMarkerKey.SK },
        format: { N: String(format) },
        writtenBy: { S: "9.1.0" },
      },
    },
  );
