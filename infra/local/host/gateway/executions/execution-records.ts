import { unmarshall } from "@aws-sdk/util-dynamodb";
import * as z from "zod";
import { Decision } from "#schemas/decision.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { SessionSummary } from "#schemas/votes/session.ts";
import type { createAwsCaller } from "../../../aws-call.ts";
import type { ExecutionInfo } from "../../../emulators/states/api/states-service.ts";
import { localConfig, machineName } from "../../local-config.ts";

/* An execution carries only ids, so its name and its relatives come from the work table. */

type CallTable = ReturnType<typeof createAwsCaller>;

const Listed = z.array(z.object({ nominationId: z.string() }));
const common = { id: true, seasonId: true } as const;

const ExecutionRecord = z.discriminatedUnion("SK", [
  Nomination.pick({ ...common, nominee: true, award: true, reference: true })
    .extend(Nomination.pick({ state: true, ending: true, route: true, current: true }).shape)
    .extend({ SK: z.literal("NOMINATION") }),
  SessionSummary.pick({ ...common, title: true, body: true, bodyName: true }).extend({ SK: z.literal("SESSION") }),
  Decision.pick({ ...common, award: true, year: true, number: true, date: true }).extend({
    SK: z.literal("DECISION"),
    awardees: Listed,
  }),
]);
export type ExecutionRecord = z.infer<typeof ExecutionRecord>;

/** Other people's machines have no record, and neither has a deleted dossier. */
export type NamedExecution = ExecutionInfo & { readonly record: ExecutionRecord | undefined };

const Item = z.custom<Parameters<typeof unmarshall>[0]>().transform((item): unknown => unmarshall(item));

/** A restarted execution has its run's number after the record's id. */
const recordIdOf = ({ name }: ExecutionInfo): string => name.split("-", 2).join("-");

const sortKeys = new Map(["nomination", "session", "decision"].map((kind) => [machineName(kind), kind.toUpperCase()]));

async function addRecord(call: CallTable, execution: ExecutionInfo): Promise<NamedExecution> {
  const sortKey = sortKeys.get(execution.machine);
  if (sortKey === undefined) return { ...execution, record: undefined };
  const Key = { PK: { S: `${sortKey}#${recordIdOf(execution)}` }, SK: { S: sortKey } };
  const found = await call("GetItem", { TableName: localConfig.tables.work, Key, ConsistentRead: true });
  return { ...execution, record: Item.pipe(ExecutionRecord).optional().parse(found["Item"]) };
}

export async function addRecords(call: CallTable, executions: readonly ExecutionInfo[]): Promise<NamedExecution[]> {
  const named: NamedExecution[] = [];
  for (const execution of executions) named.push(await addRecord(call, execution));
  return named;
}

/** Data formats before 8 stored the list itself, and later ones its JSON text. */
const CandidatesPart = z.object({
  things: z.preprocess((stored): unknown => (typeof stored === "string" ? JSON.parse(stored) : stored), Listed),
});

async function loadCandidateIds(call: CallTable, sessionId: string, startKey?: unknown): Promise<readonly string[]> {
  const { Items, LastEvaluatedKey } = await call("Query", {
    TableName: localConfig.tables.work,
    ConsistentRead: true,
    KeyConditionExpression: "PK = :session",
    FilterExpression: "#of = :candidates",
    ExpressionAttributeNames: { "#of": "of" },
    ExpressionAttributeValues: { ":session": { S: `SESSION#${sessionId}` }, ":candidates": { S: "candidates" } },
    ExclusiveStartKey: startKey,
  });
  const parts = z.array(Item.pipe(CandidatesPart)).parse(Items);
  const ids = parts.flatMap(({ things }) => things.map(({ nominationId }) => nominationId));
  return LastEvaluatedKey === undefined
    ? ids
    : [...ids, ...(await loadCandidateIds(call, sessionId, LastEvaluatedKey))];
}

async function loadNominationIds(call: CallTable, record: ExecutionRecord): Promise<readonly string[]> {
  if (record.SK === "SESSION") return loadCandidateIds(call, record.id);
  return record.SK === "DECISION" ? record.awardees.map(({ nominationId }) => nominationId) : [record.id];
}

/** Finds the executions that share a nomination with a record: votes and decisions, then nominations. */
export async function findRelated(
  call: CallTable,
  record: ExecutionRecord,
  executions: readonly ExecutionInfo[],
): Promise<readonly ExecutionInfo[]> {
  const own = new Set(await loadNominationIds(call, record));
  const isNomination = ({ machine }: ExecutionInfo) => machine === machineName("nomination");
  const votesAndDecisions = executions.filter((execution) => !isNomination(execution));
  const related: ExecutionInfo[] = [];
  for (const other of await addRecords(call, votesAndDecisions)) {
    if (other.record?.seasonId !== record.seasonId) continue;
    if ((await loadNominationIds(call, other.record)).some((id) => own.has(id))) related.push(other);
  }
  return [...related, ...executions.filter((execution) => isNomination(execution) && own.has(recordIdOf(execution)))];
}
