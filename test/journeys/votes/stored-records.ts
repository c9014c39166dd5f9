import { readFile, readdir } from "node:fs/promises";
import { join } from "node:path";
import { ListObjectVersionsCommand, S3Client } from "@aws-sdk/client-s3";
import {
  GetExecutionHistoryCommand,
  ListExecutionsCommand,
  ListStateMachinesCommand,
  SFNClient,
} from "@aws-sdk/client-sfn";
import { localConfig } from "#infra/local/host/local-config.ts";
import { operatorClientConfig, type SeasonHost } from "../support/season-host.ts";

/** A stored value and its location. */
export type StoredRecord = { readonly where: string; readonly value: unknown };

/**
 * Dumps everything a host stores, each source in its own order: tables, S3 listings, execution
 * histories, logs and emails.
 */
export const dumpStoredRecords = async (season: SeasonHost): Promise<StoredRecord[]> => [
  ...(await fromTables(season)),
  ...(await fromStore(season)),
  ...(await fromHistories(season)),
  ...(await fromLogs(season)),
  ...(await fromMails(season)),
];

const fromTables = async (season: SeasonHost) => {
  const tables = await Promise.all(
    (["work", "ballots"] as const).map(async (name) => ({ name, items: await season.items(name) })),
  );
  return tables.flatMap(({ name, items }) => items.map((value) => ({ where: `table ${name}`, value })));
};

const fromStore = async (season: SeasonHost) => {
  const client = new S3Client({ ...operatorClientConfig(season, "s3"), forcePathStyle: true });
  const records: StoredRecord[] = [];
  for (const Bucket of Object.values(localConfig.buckets)) {
    const { Versions = [], IsTruncated } = await client.send(new ListObjectVersionsCommand({ Bucket }));
    if (IsTruncated === true) throw new Error(`more than a page of objects in ${Bucket}`);
    records.push(...Versions.map((value) => ({ where: `bucket ${Bucket}`, value })));
  }
  client.destroy();
  return records;
};

const fromHistories = async (season: SeasonHost) => {
  const client = new SFNClient(operatorClientConfig(season, "states"));
  const records: StoredRecord[] = [];
  const { stateMachines = [] } = await client.send(new ListStateMachinesCommand({}));
  for (const { stateMachineArn } of stateMachines) {
    const listed = await client.send(new ListExecutionsCommand({ stateMachineArn }));
    for (const { executionArn } of listed.executions ?? []) {
      const { events = [], nextToken } = await client.send(
        new GetExecutionHistoryCommand({ executionArn, maxResults: 1000 }),
      );
      if (nextToken !== undefined) throw new Error(`more than a page of ${executionArn ?? ""}`);
      records.push(...events.map((value) => ({ where: "history", value })));
    }
  }
  client.destroy();
  return records;
};

const fromLogs = async ({ folder }: SeasonHost) => {
  const logs = join(folder, "logs");
  const names = await readdir(logs);
  const texts = await Promise.all(names.map((name) => readFile(join(logs, name), "utf8")));
  return texts.flatMap((text, at) => text.split("\n").map((value) => ({ where: `log ${names[at] ?? ""}`, value })));
};

const fromMails = async ({ mailbox }: SeasonHost) => {
  const listed = (await mailbox?.list({ limit: 10_000 })) ?? [];
  const whole = await Promise.all(listed.map(async ({ id }) => mailbox?.find(id)));
  // A record is attributed to the first person whom it mentions, and an email belongs to its recipient.
  return whole.map((mail) => ({ where: "mail", value: { to: mail?.to, ...mail } }));
};
