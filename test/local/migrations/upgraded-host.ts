import { afterAll, beforeAll } from "vitest";
import { StoredSession } from "#functions/adapters/dynamodb/session-items.ts";
import { readSendingState, writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { type FixtureName, unpackOldFolder, type Row, readRows } from "./old-folder.ts";

/**
 * Declares a fixture live and starts a host on it as in production, without the demo registry, which
 * would hide missing migrations.
 */
const upgrade = async (name: FixtureName) => {
  const folder = await unpackOldFolder(name);
  const before = readRows(folder.data);
  const ballotsBefore = readRows(folder.data, "ballots");
  // Only folders of format 4 and later know that they are copies.
  if (readSendingState(folder.data) !== undefined) writeSendingState(folder.data, "declared");
  const host = await startHost({ dataDir: folder.data, port: 0, env: {} });
  const after = readRows(folder.data);
  await loadBaseRegistry(host);
  return {
    folder,
    host,
    before,
    ballotsBefore,
    after,
  };
};

export const createApiClient = async ({ url }: Host, email: string) => {
  const body = JSON.stringify({ email });
  const signIn = await fetch(`${url}/_local/sign-in`, { method: "POST", body });
  const cookie = signIn.headers
    .getSetCookie()
    .map((one) => one.split(";")[0])
    .join("; ");
  return async (path: string) => {
    const response = await fetch(`${url}/api/v1/${path}`, { headers: { cookie } });
    return (await response.json()) as Record<string, unknown>;
  };
};

const listRecords = (host: Host) =>
  readRows(host.folder).filter(
    ({ PK, SK }) => ["NOMINATION", "SESSION", "DECISION"].includes(SK) && PK.startsWith(`${SK}#`),
  );

/** The verification of a session includes that of each candidate, whose own would recount the same ballots. */
export function listRecordsExceptCandidates(host: Host): Row[] {
  const records = listRecords(host);
  const partitions = new Set(records.map(({ PK }) => PK));
  const candidateIds = readRows(host.folder)
    .filter(({ PK, of }) => of === "candidates" && partitions.has(PK))
    .flatMap((row) => (StoredSession.parse(row) as { things: Candidate[] }).things)
    .map(({ nominationId }) => nominationId);
  return records.filter(({ id }) => !candidateIds.includes(String(id)));
}

/** Verifies the records, by default each by its own id, and returns the differences found. */
export const verifyAll = async (host: Host, records = listRecords(host)) => {
  const differences: string[] = [];
  for (const asked of ["seats", "decisions", ...records.map(({ id }) => String(id))]) {
    const output = VerifyRecordOutput.parse(await host.invoke("VerifyRecord", { asked }));
    const found = "checks" in output ? output.checks.flatMap((one) => one.differences) : [output.outcome];
    differences.push(...found.map((one) => `${asked}: ${one}`));
  }
  return differences;
};

export type Upgraded = Awaited<ReturnType<typeof upgrade>>;

/** Upgrades a sample once for the tests of the enclosing `describe`, which change it in their order. */
export function useSample(name: FixtureName): Upgraded {
  const upgraded = {} as Upgraded;
  beforeAll(async () => {
    Object.assign(upgraded, await upgrade(name));
  });
  afterAll(async () => {
    await upgraded.host.close();
    await upgraded.folder[Symbol.asyncDispose]();
  });
  return upgraded;
}

export const linksOf = ({ folder }: Upgraded, purpose: string) =>
  Object.keys(folder.facts().links).filter((path) => path.startsWith(`/${purpose}/`));

export const readState = ({ folder }: Upgraded, id: string) =>
  readRows(folder.data).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION")?.["state"];
