// @module-tag premerge

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { codeRoot } from "#infra/installation.ts";
import { maxBodyBytes } from "#infra/local/host/gateway/limited-body.ts";
import { apiKeyPrefix } from "#schemas/auth/api-key.ts";
import { playProgram } from "#test/rehearsal/program-case.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { createDraftNomination } from "./support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
});
afterAll(() => host[Symbol.asyncDispose]());

async function runExample(): Promise<unknown[]> {
  const readme = readFileSync(join(codeRoot, "functions/api/README.md"), "utf8");
  const script = /```bash\n(.*?)```/su.exec(readme)?.[1] ?? "";
  const env = { ...minimalEnv, SITE: host.url };
  const { stdout } = await promisify(execFile)("bash", ["-c", script], { cwd: codeRoot, env });
  return stdout
    .trim()
    .split("\n")
    .map((line): unknown => JSON.parse(line));
}

async function fetchKey(email: string): Promise<string> {
  const body = JSON.stringify({ email, key: "Thử" });
  const response = await fetch(`${host.url}/_local/sign-in`, { method: "POST", body });
  return ((await response.json()) as { key: string }).key;
}

it("runs the README's script twice, and finds one dossier", async () => {
  const [submitted] = await runExample();
  expect(submitted).toMatchObject({ state: "in-stage", reference: expect.any(String) });
  const { id, reference } = submitted as { id: string; reference: string };

  await host.advanceTime(10 * 86_400_000);
  const [again, list] = await runExample();
  expect(again).toEqual(submitted);
  const overdue = { reference, stall: expect.objectContaining({ cause: "overdue" }) };
  expect(list).toEqual({ stalled: expect.arrayContaining([overdue]), next: null });

  const rows = await host.items("work");
  const dossiers = rows.filter(
    (row) => "chainHead" in row && JSON.stringify(row["nominee"] ?? "").includes("Siu Thị Mai"),
  );
  expect(dossiers).toMatchObject([{ id, dossierVersion: 1 }]);
  expect(JSON.stringify(rows)).not.toContain(apiKeyPrefix);
  expect(readFileSync(join(host.folder, "logs/functions.jsonl"), "utf8")).not.toContain(apiKeyPrefix);
});

it("submits with a key from the page, until it is revoked", async () => {
  await expect(playProgram(host)).resolves.toBeUndefined();
});

it("opens no page with a key", async () => {
  const headers = { authorization: `Bearer ${await fetchKey("tccb@lmhtxvn.example")}` };
  expect((await fetch(`${host.url}/api/v1/seasons`, { headers })).status).toBe(200);
  const page = await fetch(`${host.url}/desk`, { headers, redirect: "manual" });
  expect(page.headers.get("location")).toContain("/sign-in");
});

it("says why it refuses a read, but not whether another unit's dossier exists", async () => {
  const { id } = await createDraftNomination(host, { nominee: "htx-cong-bang-thuan-an" });
  const headers = { authorization: `Bearer ${await fetchKey("hoso@htx-namyang.example")}` };
  const read = async (path: string): Promise<unknown> => (await fetch(`${host.url}/api/v1${path}`, { headers })).json();

  expect(await read("/nominations?stalled=yes")).toMatchObject({ status: 403, detail: expect.stringMatching(/desk/u) });
  const hidden = await read(`/drafts/${id}`);
  expect(hidden).toMatchObject({ status: 404, detail: expect.any(String) });
  expect(await read("/drafts/n-0000000000000000")).toEqual(hidden);
});

it("answers a body beyond the host's own limit with a problem document", async () => {
  const response = await fetch(`${host.url}/api/v1/drafts`, { method: "POST", body: " ".repeat(maxBodyBytes) });
  expect(await response.json()).toMatchObject({ status: 413, title: "too-large" });
});
