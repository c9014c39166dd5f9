// @module-tag long

import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it } from "vitest";
import { restoreBackup } from "#infra/local/host/backup/restore-backup.ts";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { reviewByLink, reviewByMail, waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { issueSubmissionByMail } from "#infra/scenarios/demo/steps/submission.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { indexLagEnv } from "../support/season-host.ts";

const root = join(import.meta.dirname, "../../../");

/** Runs a CLI command against a data folder, as `npm run` does. */
const runCommand = async (data: string, name: "backup" | "go-live" | "restore" | "verify", ...args: string[]) => {
  const env = { ...minimalEnv, DATA_DIR: data };
  const child = spawn(process.execPath, [`infra/cli/${name}.ts`, ...args], { cwd: root, env });
  const [out, stderr, [status]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { status: status as number, said: status === 0 ? out : stderr };
};

const startHostIn = (dataDir: string) => startHost({ dataDir, port: 0, clockStart: demoStartMs, env: indexLagEnv });

let folder: Awaited<ReturnType<typeof createTempFolder>>;
let data: string;
let copy: string;
beforeAll(async () => {
  folder = await createTempFolder();
  [data, copy] = [join(folder.path, "data"), join(folder.path, "copy")];
});
afterAll(() => folder[Symbol.asyncDispose]());

it("resumes a season in progress from a backup after the data folder is lost", async () => {
  let host = await startHostIn(data);
  let link = "";
  try {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
    const done = await createSubmittedNomination(host, {});
    await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], done.name, { answer: "approve" });
    const submission = { number: "15", signer: "Trần Thị Bình", dossiers: 1 };
    await issueSubmissionByMail(host.url, demoUsers.reviewerIn["Gia Lai"], submission);
    await reviewByMail(host.url, demoUsers.desk, done.name, { answer: "approve", score: "92" });
    await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
    await signByMail(host.url, demoUsers.chairman, "Bằng khen của Chủ tịch");
    await host.settled();
    const pending = await createSubmittedNomination(host, { person: "Siu Chờ" });
    link = await waitForReviewPath(host.url, demoUsers.reviewerIn["Gia Lai"], pending.name);
    // The backup is taken while the host runs.
    expect(await runCommand(data, "backup", copy)).toEqual({
      status: 0,
      said: expect.any(String) as string,
    });
  } finally {
    await host.close();
  }
  rmSync(data, { recursive: true });
  expect(await runCommand(data, "restore", copy)).toEqual({
    status: 0,
    said: expect.stringContaining(`DATA_DIR=${data} npm run go-live`) as string,
  });

  host = await startHostIn(data);
  try {
    await reviewByLink(host.url, link, { answer: "approve" });
    expect(await host.invoke("WatchOperation", {})).toMatchObject({ sending: "held" });
    const readHealth = async (): Promise<unknown> => (await fetch(`${host.url}/healthz`)).json();
    expect(await readHealth()).toMatchObject({ status: "sending-held" });
    expect(await runCommand(data, "go-live")).toMatchObject({ status: 0 });
    expect(await waitForReviewPath(host.url, demoUsers.desk, "Siu Chờ")).toMatch(/^\/review\//);
    await expect.poll(readHealth, { timeout: 30_000 }).toEqual({ status: "ok" });
    const page = await createBrowser(host.url).open("/verify/01/2022");
    expect(page.text).toContain("HTX");
  } finally {
    await host.close();
  }
  expect(await runCommand(data, "verify", "01/2022")).toEqual({
    status: 0,
    said: expect.stringContaining("15/TTr-LMHTX") as string,
  });
});

it("uses no decision number twice after an older backup is restored", async () => {
  const [live, older, elsewhere] = ["live", "older", "elsewhere"].map((name) => join(folder.path, name)) as [
    string,
    string,
    string,
  ];
  const issueIn = async (dataDir: string, person: string, check: (url: string) => Promise<void>) => {
    closeBrowsers(); // A restore drops the sessions.
    const host = await startHostIn(dataDir);
    try {
      const { name } = await createSubmittedNomination(host, { person });
      await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], name, { answer: "approve" });
      await reviewByMail(host.url, demoUsers.desk, name, { answer: "approve", score: "92" });
      await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
      await host.settled();
      await signByMail(host.url, demoUsers.chairman, "Bằng khen của Chủ tịch");
      await host.settled();
      await check(host.url);
    } finally {
      await host.close();
    }
  };
  const readPage = async (url: string, number: number) =>
    (await createBrowser(url).open(`/verify/${number}/2022`)).text;
  const first = await startHostIn(live);
  await loadBaseRegistry(first);
  await loadDemoRegistry(first);
  await first.close();
  await runCommand(live, "backup", older);
  await issueIn(live, "Siu Trước", async (url) => {
    expect(await readPage(url, 1)).toContain("Siu Trước");
  });

  expect((await runCommand(live, "restore", older, "replace")).said).toMatch(
    /later decisions 1\/2022.*giấy khen.*Enter them again/su,
  );
  await runCommand(live, "go-live");
  await issueIn(live, "Siu Sau", async (url) => {
    expect(await readPage(url, 1)).toMatch(/do Liên minh HTX Việt Nam ban hành.*Siu Trước/su);
    expect(await readPage(url, 2)).toContain("Siu Sau");
  });
  expect((await runCommand(live, "verify", "decisions")).status).toBe(1);

  await restoreBackup(older, elsewhere, undefined, { LAST_DECISION: "07/2022" });
  await runCommand(elsewhere, "go-live");
  await issueIn(elsewhere, "Siu Khác", async (url) => {
    expect(await readPage(url, 8)).toContain("Siu Khác");
  });
});

it('restores nothing from a corrupt or newer backup, or over existing data without "replace"', async () => {
  const before = readdirSync(data).toSorted();
  const expectRefused = async (why: string, ...args: string[]) => {
    const { status, said } = await runCommand(data, "restore", copy, ...args);
    expect([status, said]).toEqual([1, expect.stringContaining(why)]);
    expect(readdirSync(data).toSorted()).toEqual(before);
  };
  await expectRefused('add the argument "replace"');
  const contents = join(copy, "contents.json");
  const listed = readFileSync(contents, "utf8");
  writeFileSync(contents, listed.replace(/"format":\d+/u, '"format":99'));
  await expectRefused("newer version", "replace");
  writeFileSync(contents, listed);
  const tables = join(copy, "dynamodb/tables.sqlite");
  const whole = readFileSync(tables);
  appendFileSync(tables, "x");
  await expectRefused("dynamodb/tables.sqlite is not as it was written", "replace");
  writeFileSync(tables, whole);

  expect(await runCommand(data, "restore", copy, "replace")).toEqual({
    status: 0,
    said: expect.any(String) as string,
  });
  const kept = readdirSync(folder.path).find((name) => name.startsWith("data.before-")) ?? "";
  expect(existsSync(join(folder.path, kept, "secret.txt"))).toBe(true);
});

it("restores a system that has no documents", async () => {
  const [emptyData, kept] = [join(folder.path, "young"), join(folder.path, "kept")];
  const first = await startHostIn(emptyData);
  await loadBaseRegistry(first);
  await first.close();
  expect(await runCommand(emptyData, "backup", kept)).toMatchObject({ status: 0 });
  rmSync(emptyData, { recursive: true });
  expect(await runCommand(emptyData, "restore", kept)).toMatchObject({ status: 0 });
  await (await startHostIn(emptyData)).close();
});
