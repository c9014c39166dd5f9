import * as z from "zod";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import type { Host } from "#infra/local/host/host.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import { scanPageRows } from "#schemas/runtime/tables.ts";
import { readDemoNominees } from "../demo/nominees.ts";

const Text = z.object({ S: z.string() });

/** The attributes of a work table item that the checks read, in DynamoDB's wire format. */
const Item = z.object({
  PK: Text,
  SK: Text,
  id: Text.optional(),
  state: Text.optional(),
  duePK: Text.optional(),
  ending: Text.optional(),
  kind: Text.optional(),
  /** Other item types store `nominee` as a string. */
  nominee: z
    .object({ M: z.object({ name: Text }) })
    .optional()
    .catch(undefined),
});
type Item = z.infer<typeof Item>;

/**
 * Checks the finished Tây Nguyên flag season. Returns one sentence per violation: anything lost, duplicated or stuck,
 * and any record that fails verification.
 */
export async function findSeasonViolations(host: Host): Promise<string[]> {
  const items = await scanWorkTable(host);
  const nominations = filterByKind(items, "NOMINATION");
  const sessions = filterByKind(items, "SESSION");
  const decisions = filterByKind(items, "DECISION");
  const running = host.executions().filter(({ status }) => status === "RUNNING");

  const recordIds = ["1/2022", "seats", ...[...nominations, ...sessions].map(({ id }) => id?.S ?? "")];
  const verificationFailures = await Promise.all(recordIds.map((id) => findVerificationFailures(host, id)));

  return [
    ...compare("nominations", nominations.length, readDemoNominees().length),
    ...compare("decisions", decisions.length, 1),
    ...compare("numbers given", filterByKind(items, "ISSUED").length, 1),
    ...compareAwardees(nominations),
    ...nominations.flatMap(({ PK }) => findDuplicateEvents(items.filter((item) => item.PK.S === PK.S))),
    ...findStuckRecords([...nominations, ...sessions, ...decisions]),
    ...findUnsentMails(filterByKind(items, "MAIL")),
    ...running.map(({ name }) => `the workflow ${name} still runs`),
    ...verificationFailures.flat(),
  ];
}

function filterByKind(items: readonly Item[], kind: string): Item[] {
  return items.filter(({ PK, SK }) => PK.S.startsWith(kind) && SK.S === kind);
}

async function findVerificationFailures(host: Host, recordId: string): Promise<string[]> {
  const proof = VerifyRecordOutput.parse(await host.invoke("VerifyRecord", { asked: recordId }));
  if (proof.outcome === "fits") return [];

  const failedChecks = proof.outcome === "differs" ? proof.checks : [];
  const details = failedChecks.flatMap(({ differences }) => differences).join("; ");
  return [`verification of ${recordId} failed: ${details === "" ? proof.outcome : details}`];
}

function compareAwardees(nominations: readonly Item[]): string[] {
  const awarded = nominations.filter(({ ending }) => ending?.S === "decided").map(nomineeName);
  const chosen = readDemoNominees()
    .filter(({ standing }) => standing === "put-forward")
    .map(({ name }) => name);
  return compare("honoured", awarded.sort().join(", "), chosen.sort().join(", "));
}

function findStuckRecords(records: readonly Item[]): string[] {
  return records
    .filter(({ state }) => !["closed", "announced", "published"].includes(state?.S ?? ""))
    .map(({ PK, state }) => `${PK.S} is stuck in state: ${state?.S ?? ""}`);
}

/** Informational emails do not count, because they are held until the next morning. */
function findUnsentMails(mails: readonly Item[]): string[] {
  return mails
    .filter(({ state, duePK }) => state?.S === "pending" && duePK?.S !== "NEWS")
    .map(({ PK }) => `${PK.S} was never sent`);
}

/** Events that must occur at most once per nomination in this season, despite retries. */
const singleEvents = ["drafted", "submitted", "resubmitted", "decided", "not-chosen", "closed"];

const findDuplicateEvents = (items: readonly Item[]): string[] =>
  singleEvents
    .filter((kind) => items.filter((item) => item.kind?.S === kind).length > 1)
    .map((kind) => `${items[0]?.PK.S ?? ""} was ${kind} twice`);

const nomineeName = ({ nominee }: Item): string => nominee?.M.name.S ?? "";

const compare = (label: string, found: string | number, expected: string | number): string[] =>
  found === expected ? [] : [`${label}: found ${found}, expected ${expected}`];

async function scanWorkTable({ endpoints, access }: Host): Promise<Item[]> {
  const service = { url: endpoints.dynamodb, name: "dynamodb", target: "DynamoDB_20120810" };
  const call = createAwsCaller(service, access);
  const items: Item[] = [];
  let next: unknown;
  do {
    const page = await call("Scan", {
      TableName: localConfig.tables.work,
      Limit: scanPageRows,
      ConsistentRead: true,
      ...(next !== undefined && { ExclusiveStartKey: next }),
    });
    items.push(...z.array(Item).parse(page["Items"]));
    next = page["LastEvaluatedKey"];
  } while (next !== undefined);
  return items;
}
