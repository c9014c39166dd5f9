import { afterEach, beforeAll, beforeEach } from "vitest";
import { dynamoDataFormat } from "#functions/adapters/dynamodb/migrations/dynamo-data-format.ts";
import { tableScanner } from "#functions/adapters/dynamodb/migrations/scan-table.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner, kmsRecordVerifierLoader } from "#functions/adapters/kms/kms-record-signing.ts";
import { migrateData } from "#functions/migrations/migrate-data.handler.ts";
import { planDeployment } from "#functions/migrations/plan-deployment.ts";
import { deploymentStep } from "#functions/serving/deployment-step.ts";
import { buildMigrationInputs, type MigrationSource } from "#infra/aws/constructs/data-migration.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { FormatMarker, formatMarkerKey, MigrateDataInput } from "#schemas/runtime/data-format.ts";
import { readRows, type Row, unpackOldFolder } from "#test/local/migrations/old-folder.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";
import { Answer, logicalId, type Request } from "./cloudformation.ts";

/** Gives each test of the file an empty table, and the release that migrates it. */
export function useMigratedTable() {
  const oldRows = new Map<number, Row[]>();
  beforeAll(async () => {
    for (const format of [1, 2, 4] as const) {
      await using folder = await unpackOldFolder(`format-${format}-open-vote`);
      oldRows.set(
        format,
        readRows(folder.data).filter(({ SK }) => SK !== "MAIL"),
      );
    }
  });

  let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
  /** `pagesLeft` ends an attempt, as Lambda's timeout does. */
  const scans = { count: 0, pagesLeft: Infinity, pageSize: undefined as number | undefined };
  beforeEach(async () => {
    Object.assign(scans, { count: 0, pagesLeft: Infinity, pageSize: undefined });
    stores = await startEmbeddedStores((callDatabase) => (operation, input) => {
      if (operation !== "Scan") return callDatabase(operation, input);
      if (scans.pagesLeft === 0) return Promise.reject(new Error("timed out"));
      scans.pagesLeft -= 1;
      scans.count += 1;
      return callDatabase(operation, { Limit: scans.pageSize, ...(input as object) });
    });
  });
  afterEach(() => stores.close());

  const table = () => dynamoWorkTable(stores.tableName);
  const readMarker = () => table().get(FormatMarker, formatMarkerKey);
  const writeMarker = (format: number, writtenBy: string) =>
    table().write([{ put: { ...formatMarkerKey, format, writtenBy, completed: [] } }]);
  const rowsNow = () => readRows(stores.databaseFile.replace(/.dynamodb.tables\.sqlite$/u, ""));

  async function putRows(rows: readonly Row[]): Promise<void> {
    for (let start = 0; start < rows.length; start += 100)
      await table().write(rows.slice(start, start + 100).map((put) => ({ put })));
  }
  const loadFormat = (format: number) => stores.fill(`format ${format}`, () => putRows(oldRows.get(format) ?? []));

  function thisRelease(source: MigrationSource = {}, key: string = localConfig.keys.access) {
    const { input, inputOnCreate, revision } = buildMigrationInputs(source);
    const dataFormat = dynamoDataFormat({
      table: table(),
      scanner: tableScanner(stores.tableName),
      clock: { now: () => "2022-10-10T03:00:00.000Z" },
      access: { sign: kmsRecordSigner(key), check: kmsRecordVerifierLoader(key) },
    });
    const handler = deploymentStep<undefined>((event) => migrateData({ dataFormat }, MigrateDataInput.parse(event)), {
      plan: planDeployment,
      send: () => Promise.resolve(new Response()),
    });
    const envelope = {
      ResponseURL: "https://responses.s3.amazonaws.com/presigned",
      StackId: "stack",
      LogicalResourceId: logicalId,
    };
    return {
      properties: {
        Input: JSON.stringify(input),
        InputOnCreate: JSON.stringify(inputOnCreate),
        Revision: revision,
      },
      invoke: (event: unknown) => handler(event, undefined),
      answer: async (request: Request) => Answer.parse(await handler({ ...envelope, ...request }, undefined)),
    };
  }

  const keep = () => stores.keep();
  return { oldRows, scans, keep, table, readMarker, writeMarker, rowsNow, putRows, loadFormat, thisRelease };
}
