import { cpSync } from "node:fs";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, paginateQuery, paginateScan } from "@aws-sdk/lib-dynamodb";
import { operator } from "#infra/local/access.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { startHost, type Host, type HostOptions } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

/** A raw DynamoDB item. */
export type TableItem = Readonly<Record<string, unknown>> & {
  readonly PK: string;
  readonly SK: string;
};

/** A running host whose clock starts in the demo's autumn, with direct access to its tables. */
export type SeasonHost = Host &
  AsyncDisposable & {
    /** Returns all items of a table in key order. */
    readonly items: (table: keyof typeof localConfig.tables) => Promise<TableItem[]>;
    /** Returns the items of one partition of the work table, in key order. */
    readonly partition: (key: string) => Promise<TableItem[]>;
    /**
     * Advances the clock and waits for everything that falls due. Signed-in test clients are
     * discarded.
     */
    readonly advanceTime: Host["clock"]["advance"];
  };

/** The only variable that a journey's host takes from the test run. */
export const indexLagEnv = {
  INDEX_LAG_MS: process.env["INDEX_LAG_MS"],
  SCAN_LAG_MS: process.env["SCAN_LAG_MS"],
};

/** Starts a host in a temporary folder with the demo's people and seasons, or with a copy of `template`. */
export const startSeasonHost = async (options: Partial<HostOptions> = {}, template?: string): Promise<SeasonHost> => {
  const folder = await createTempFolder();
  if (template !== undefined) {
    cpSync(template, folder.path, { recursive: true });
    // A copied folder sends no email until it is declared live.
    writeSendingState(folder.path, "live");
  }
  const host = await startHost({
    dataDir: folder.path,
    port: 0,
    clockStart: demoStartMs,
    env: indexLagEnv,
    ...options,
  });
  if (template === undefined) {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
  }
  return {
    ...host,
    items: (table) => scanTable(host, localConfig.tables[table]),
    partition: (key) => queryPartition(host, key),
    advanceTime: async (milliseconds, advanceOptions) => {
      const target = host.clock.now() + milliseconds;
      // A step in progress would seem to take the skipped time.
      await host.settled();
      await host.clock.advance(Math.max(target - host.clock.now(), 0), advanceOptions);
      await host.settled();
      closeBrowsers();
    },
    [Symbol.asyncDispose]: async () => {
      await host.close();
      await folder[Symbol.asyncDispose]();
    },
  };
};

/**
 * Returns the SDK client configuration for one of the host's services, with operator credentials.
 */
export const operatorClientConfig = (host: Host, service: keyof Host["endpoints"]) => ({
  endpoint: host.endpoints[service],
  region: localConfig.region,
  credentials: host.access.credentialsFor(operator),
});

export const connectToTables = (host: Host) =>
  DynamoDBDocumentClient.from(new DynamoDBClient(operatorClientConfig(host, "dynamodb")));

export const scanTable = async (host: Host, TableName: string): Promise<TableItem[]> => {
  const client = connectToTables(host);
  const items: TableItem[] = [];
  for await (const { Items = [] } of paginateScan({ client }, { TableName, ConsistentRead: true })) {
    items.push(...(Items as TableItem[]));
  }
  client.destroy();
  const key = ({ PK, SK }: TableItem) => `${PK} ${SK}`;
  return items.sort((one, two) => (key(one) < key(two) ? -1 : 1));
};

async function queryPartition(host: Host, key: string): Promise<TableItem[]> {
  const client = connectToTables(host);
  const query = {
    TableName: localConfig.tables.work,
    KeyConditionExpression: "PK = :key",
    ExpressionAttributeValues: { ":key": key },
    ConsistentRead: true,
  };
  const pages = await Array.fromAsync(paginateQuery({ client }, query));
  client.destroy();
  return pages.flatMap(({ Items = [] }) => Items as TableItem[]);
}
