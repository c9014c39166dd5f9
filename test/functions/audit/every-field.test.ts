// @module-tag premerge

import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocumentClient, QueryCommand } from "@aws-sdk/lib-dynamodb";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type ItemKey, keys } from "#functions/adapters/dynamodb/keys.ts";
import { checkAuditChains } from "#functions/audit/checks/check-nominations.rules.ts";
import { checkRecordDigests } from "#functions/audit/checks/check-record-digests.rules.ts";
import { tryRead, loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifyCheckpoints } from "#functions/audit/verify/verify-checkpoints.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { LoadedCheckpoint } from "#schemas/audit/checkpoint.ts";
import { anId } from "#test/support/a-session.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

let season: Awaited<ReturnType<typeof startDecidedSeason>>;
/** They lie in the bucket, which this test does not change. */
let checkpoints: readonly LoadedCheckpoint[];
beforeAll(async () => {
  season = await startDecidedSeason();
  checkpoints = await season.deps.checkpoints.listAll();
});
afterAll(async () => {
  await season.close();
  await season.remove();
});

/**
 * Field name patterns that may change in a finished record without being reported, each with the
 * reason.
 */
const mutableFields: Readonly<Record<string, string>> = {
  "(place|holder|queue|due)(PK|SK)": "index keys; lists display the record itself",
  version: "counts writes",
  reference: "only finds the nomination, and older ones got theirs after they were hashed",
  updatedAt: "changes when an email bounces or its decision is amended",
  taskToken: "resumes the waiting workflow once",
  resumed: "whether the workflow was resumed",
  done: "whether anything is left to do",
  runs: "how often the workflow was started",
  "at|item|of": "how a long list is split into items",
};
const ignored = new RegExp(`^(PK|SK|${Object.keys(mutableFields).join("|")})$`, "u");

/** Returns a different value of the same type. */
const mutate = (value: unknown): unknown => {
  if (typeof value === "string") {
    return /^\d{4}-\d\d-\d\d/u.test(value) ? value.replace(/^\d{4}/u, "2021") : `${value}x`;
  }
  if (typeof value === "number") return value + 1;
  if (typeof value === "boolean") return !value;
  if (Array.isArray(value)) return value.length > 0 ? value.slice(1) : ["x"];
  // An inner empty object is passed over, because a key that its schema lacks is never read.
  const entries = Object.entries(value ?? {}) as [string, unknown][];
  const [name, part] = entries.find(([, inner]) => JSON.stringify(inner) !== "{}") ?? ["x", ""];
  return { ...Object.fromEntries(entries), [name]: mutate(part) };
};

const queryPartition = async ({ PK }: ItemKey): Promise<(ItemKey & Record<string, unknown>)[]> => {
  const { Items = [] } = await DynamoDBDocumentClient.from(new DynamoDBClient({})).send(
    new QueryCommand({
      TableName: localConfig.tables.work,
      KeyConditionExpression: "PK = :PK",
      ExpressionAttributeValues: { ":PK": PK },
    }),
  );
  return Items as (ItemKey & Record<string, unknown>)[];
};

/** Verifies the table records only; files, ballots and documents have their own tests. */
const differences = async (): Promise<string[]> => {
  const { decisionId, sessionId } = season;
  const listAll = () => Promise.resolve(checkpoints);
  const deps = { ...season.deps, checkpoints: { ...season.deps.checkpoints, listAll } };
  const read = await loadNominationRecords(deps, [anId("n", 1)]);
  const session = await tryRead("the session", () => deps.sessions.find(sessionId));
  const decision = await tryRead("the decision", () => deps.decisions.find(decisionId));
  const checks = [
    ...read.checks,
    checkAuditChains(read.records, deps.hasher),
    checkRecordDigests(read.records, [], deps.hasher),
    ...(await verifyCheckpoints(deps, {
      records: read.records,
      sessions: session.outcome === "read" ? [session.found!] : [],
      decisions: decision.outcome === "read" ? [decision.found!] : [],
    })),
  ];
  return [
    ...checks.flatMap((check) => check.differences),
    ...[session, decision].flatMap((entry) => (entry.outcome === "corrupt" ? [entry.why] : [])),
  ];
};

it("detects a change to any field of an issued decision, its nomination, its reviews or its session", async () => {
  expect(await differences()).toEqual([]);
  const items = [
    ...(await queryPartition(keys.nomination(anId("n", 1)))),
    ...(await queryPartition(keys.session(season.sessionId))),
    ...(await queryPartition(keys.decision(season.decisionId))),
  ];
  // Events are skipped because each is hashed as a whole.
  const records = items.filter(({ SK }) => !SK.startsWith("EVENT#"));
  const undetected: string[] = [];
  let fieldCount = 0;
  for (const item of records.filter(({ SK }) => SK !== "REFERENCE")) {
    const { PK, SK } = item;
    for (const name of Object.keys(item).filter((entry) => !ignored.test(entry))) {
      await season.tamper("work", { PK, SK }, (entry) => ({
        ...entry,
        [name]: mutate(entry[name]),
      }));
      if ((await differences()).length === 0) undetected.push(`${SK} ${name}`);
      await season.restore();
      fieldCount += 1;
    }
  }
  expect(undetected).toEqual([]);
  expect(fieldCount).toBeGreaterThan(80);
});
