import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, QueryCommand } from "@aws-sdk/lib-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Key, keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { checkLeft } from "../../../functions/audit/check-left.rules.ts";
import { checkChains } from "../../../functions/audit/check-nominations.rules.ts";
import { readable, readRecords } from "../../../functions/audit/read-records.ts";
import { verifyCheckpoints } from "../../../functions/audit/verify-checkpoints.ts";
import { product } from "../../../infra/local/product.ts";
import { anId } from "../../support/a-session.ts";
import { aDecidedSeason } from "./a-decided-season.ts";

let season: Awaited<ReturnType<typeof aDecidedSeason>>;
beforeAll(async () => {
  season = await aDecidedSeason();
});
afterAll(async () => {
  await season.close();
  await season.remove();
});

/** What may change in a record that has ended, and why nobody is told of it. */
const mayChange: Readonly<Record<string, string>> = {
  "(place|holder|queue|due)(PK|SK)": "where lists find it, which show the record itself",
  version: "counts writes",
  updatedAt: "moves when a mail about it bounces, or a decision amends its own",
  taskToken: "wakes the workflow that waited, once",
  resumed: "whether that was done",
  done: "whether anything is left to do",
  runs: "how often the workflow was started",
  "at|item|of": "how a long list was cut",
};
const ignored = new RegExp(`^(PK|SK|${Object.keys(mayChange).join("|")})$`, "u");

/** Another value of the same kind. */
const another = (value: unknown): unknown => {
  if (typeof value === "string") {
    return /^\d{4}-\d\d-\d\d/u.test(value) ? value.replace(/^\d{4}/u, "2021") : `${value}x`;
  }
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (Array.isArray(value)) return value.length > 0 ? value.slice(1) : ["x"];
  const [[name, part] = ["", ""], ...rest] = Object.entries(value ?? {}) as [string, unknown][];
  return { ...Object.fromEntries(rest), [name]: another(part) };
};

const itemsOf = async ({ PK }: Key): Promise<(Key & Record<string, unknown>)[]> => {
  const { Items = [] } = await DynamoDBDocumentClient.from(new DynamoDBClient({})).send(
    new QueryCommand({
      TableName: product.tables.work,
      KeyConditionExpression: "PK = :PK",
      ExpressionAttributeValues: { ":PK": PK },
    }),
  );
  return Items as (Key & Record<string, unknown>)[];
};

/** What is found in the records alone: files, ballots and papers have tests of their own. */
const differences = async (): Promise<string[]> => {
  const { world, decisionId, sessionId } = season;
  const read = await readRecords(world)([anId("n", 1)]);
  const session = await readable("the session", () => world.sessions.find(sessionId));
  const decision = await readable("the decision", () => world.decisions.find(decisionId));
  const checks = [
    ...read.checks,
    checkChains(read.records, world.digester),
    checkLeft(read.records, world.digester),
    ...(await verifyCheckpoints(world)({
      records: read.records,
      sessions: session.outcome === "read" ? [session.found!] : [],
      decisions: decision.outcome === "read" ? [decision.found!] : [],
    })),
  ];
  return [
    ...checks.flatMap((check) => check.differences),
    ...[session, decision].flatMap((one) => (one.outcome === "spoilt" ? [one.why] : [])),
  ];
};

it("no part of an issued decision, its nomination, its reviews and its vote changes unseen", async () => {
  expect(await differences()).toEqual([]);
  const items = [
    ...(await itemsOf(keys.nomination(anId("n", 1)))),
    ...(await itemsOf(keys.session(season.sessionId))),
    ...(await itemsOf(keys.decision(season.decisionId))),
  ];
  // An event is chained as a whole.
  const records = items.filter(({ SK }) => !SK.startsWith("EVENT#"));
  const unseen: string[] = [];
  let tried = 0;
  for (const item of records) {
    const { PK, SK } = item;
    for (const name of Object.keys(item).filter((one) => !ignored.test(one))) {
      await season.tamper("work", { PK, SK }, (one) => ({ ...one, [name]: another(one[name]) }));
      if ((await differences()).length === 0) unseen.push(`${SK} ${name}`);
      await season.putRight();
      tried += 1;
    }
  }
  expect(unseen).toEqual([]);
  expect(tried).toBeGreaterThan(80);
});
