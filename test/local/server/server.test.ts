// @module-tag long

import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, vi } from "vitest";
import { listFilesRecursively } from "#infra/local/host/backup/contents.ts";
import { collectSettings } from "#infra/local/host/server/setup/questions.ts";
import { readSettingsFile } from "#infra/local/host/server/setup/settings-file.ts";
import { createBrowser, pollUntil, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { demoStartMs } from "#infra/scenarios/demo/start-demo.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision } from "#infra/scenarios/demo/steps/sign.ts";
import { issueSubmissionByMail } from "#infra/scenarios/demo/steps/submission.ts";
import { approve, officeFor, todayOn } from "#test/journeys/decisions/office.ts";
import { createDraftNomination } from "#test/journeys/support/create-nomination.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { hostCommands, spawnHostProcess } from "../host/spawn-host-process.ts";
import { createTestFolder } from "../s3/test-store.ts";
import { playWithDeliveredMail } from "./delivered-mail-only.ts";
import { createTestMachine } from "./setup/test-machine.ts";
import { findFreePort, smtpPassword, startSmtpInbox } from "./smtp-inbox.ts";

const root = join(import.meta.dirname, "../../..");
const season = "dot-xuat-2022";
const reviewer = demoUsers.reviewerIn["Gia Lai"];

/** Emails about waiting work leave in office hours only, so the process gets another system time. */
function startAt(time: number, env: Record<string, string>) {
  const preload = new URL(`set-system-time.ts?offsetMs=${time - Date.now()}`, import.meta.url);
  const host = spawnHostProcess(hostCommands.main.toSpliced(1, 0, `--import=${preload.href}`), env);
  return { ...host, skipMinute: () => void host.kill("SIGUSR2") };
}

/** The settings that setup saves if the operator answers each optional question with Enter. */
async function acceptSuggestedAnswers() {
  const { machine, saveSettings } = await createTestMachine();
  saveSettings();
  const pressEnter = () => Promise.resolve("");
  const terminal = { ask: pressEnter, askSecret: pressEnter };
  return collectSettings(machine, readSettingsFile(machine), { terminal, isNew: true });
}

const patience = { timeout: 60_000, interval: 100 };

it("goes from the suggested answers to a decision without the sample seal, with delivered emails only", async () => {
  await using inbox = await startSmtpInbox();
  const [folder, port] = [await createTestFolder(), await findFreePort()];
  const [dataDir, site] = [join(folder, "data"), `http://127.0.0.1:${port}`];
  const env = {
    ...(await acceptSuggestedAnswers()),
    DEMO: "",
    DATA_DIR: dataDir,
    PORT: String(port),
    PUBLIC_URL: site,
    SMTP_URL: inbox.url(),
    MAIL_FROM: "thu@suyton.example",
    ADMIN_EMAIL: "dau-tien@lmhtxvn.example",
  };
  const run = async (command: string, ...args: string[]) => {
    const script = join(root, `infra/cli/${command}.ts`);
    const options = { env: { DATA_DIR: dataDir } };
    return (await promisify(execFile)(process.execPath, [script, ...args], options)).stdout;
  };
  await using firstHost = startAt(demoStartMs, env);
  await firstHost.ready();
  const readHealth = async (): Promise<unknown> => (await fetch(`${site}/healthz`)).json();
  void firstHost.kill("SIGHUP");
  await vi.waitUntil(() => firstHost.stderr().includes("SIGHUP ignored"), patience);

  for (const path of ["", "/mail", "/sign-in", "/clock", "/endpoints", "/metrics", "/tour"])
    expect((await fetch(`${site}/_local${path}`)).status, path).toBe(404);
  for (const path of [
    "/_local/sign-in",
    "/_local/tour",
    "/2015-03-31/functions/VerifyRecord/invocations",
    "/VerifyRecord",
    "/v2/email/outbound-emails",
  ])
    expect((await fetch(site + path, { method: "POST", body: "{}" })).status, path).toBe(404);
  const [operatorUrl = ""] = /http\S+/u.exec(readFileSync(join(dataDir, "host.txt"), "utf8")) ?? [];
  expect((await fetch(`${operatorUrl}/SealRecords`, { method: "POST", body: "{}" })).status).toBe(404);

  const origins = playWithDeliveredMail(site, inbox);
  const admin = createBrowser(site);
  const first = await admin.open(/http\S+code=[\w-]+/u.exec(inbox.mails[0]?.text ?? "")?.[0] ?? "");
  const entered = await admin.send(first, ({ fields }) => fields.has("code"), { consent: "yes" });
  expect(entered.url).toBe(`${site}/registry`);
  await run("invoke", "LoadRegistry", join(root, "infra/scenarios/demo/data/registry.json"));

  const { id, name, officer } = await createDraftNomination({ url: site }, { season });
  const browser = await signedInBrowser(site, officer);
  const { links } = await browser.open(`/nominations/${id}/files`);
  const file = await fetch(links.find(({ href }) => /\/f-\w+/u.test(href))?.href ?? "", {
    redirect: "manual",
  });
  expect(file.headers.get("location"), "a file needs a session").toContain("/sign-in");
  const opened = await browser.open(file.url);
  expect([opened.status, opened.url]).toEqual([200, expect.stringContaining(`${site}/suy-ton-dossiers/`)]);

  // An email over the sender's quota survives a restart, during which the mail server is down.
  inbox.refusals.set(reviewer, "550 5.4.5 Daily user sending limit exceeded");
  await submitNomination(site, id, officer);
  await vi.waitUntil(() => firstHost.stderr().includes("sending limit (550 5.4.5)"), patience);
  expect(await readHealth()).toMatchObject({ status: "mail-failing" });
  await inbox.stop();
  inbox.refusals.clear();
  expect(await firstHost.kill("SIGTERM")).toBe(0);
  await using host = startAt(demoStartMs + 3_600_000, env);
  await host.ready();
  await inbox.restart();
  await run("invoke", "SweepDeadlines");
  expect(await readHealth()).toEqual({ status: "ok" });
  expect(inbox.mails.filter(({ to, text }) => to === reviewer && text.includes("/review/"))).toHaveLength(1);

  await reviewByMail(site, reviewer, name, { answer: "approve" });
  await issueSubmissionByMail(site, reviewer, {
    number: "15",
    signer: "Trần Thị Bình",
    dossiers: 1,
  });
  await reviewByMail(site, demoUsers.desk, name, { answer: "approve", score: "92" });
  // A temporary refusal is retried without a sweep.
  inbox.refusals.set(demoUsers.chairman, "432 4.3.2 Concurrent connections limit exceeded");
  await draftDecision(site, demoUsers.desk, season, "MERIT_CHAIR");
  await vi.waitUntil(() => host.stderr().includes("432 4.3.2"), patience);
  inbox.refusals.clear();
  host.skipMinute();
  const server = { url: site, clock: { now: () => demoStartMs + 3_600_000 }, settled: () => Promise.resolve() };
  const office = officeFor(server, await approve(server, demoUsers.chairman, demoUsers.desk));
  const entry = { number: "1", date: todayOn(server) };
  await office.draw(entry);
  await office.upload(await signAsProvince(await office.download()));
  await office.send(entry);
  await office.confirm(demoUsers.administrator, entry);
  const verified = await pollUntil(
    "the decision",
    async () => {
      const { text } = await admin.open("/verify/01/2022");
      return text.includes("Nam Yang") ? text : undefined;
    },
    500,
  );
  expect(verified).not.toMatch(/dấu mẫu|bản mẫu/iu);
  expect(await run("verify", "01/2022")).toContain("Everything fits");
  expect(await run("export", join(folder, "running"))).toMatch(/Exported 1 dossier, 1 decision\b/u);

  const other = { season, nominee: "htx-cong-bang-thuan-an", award: "MERIT_CHAIR" } as const;
  const refused = await createDraftNomination({ url: site }, other);
  inbox.refusals.set(demoUsers.reviewerIn["Đắk Nông"], 550);
  await submitNomination(site, refused.id, refused.officer);
  const desk = await signedInBrowser(site, demoUsers.desk);
  await vi.waitFor(async () => {
    expect((await desk.open("/desk")).text).toContain("Thư chưa tới");
  }, patience);
  expect([...origins]).toEqual([site]);

  expect(readFileSync(join(dataDir, "clock.txt"), "utf8")).toBe("0");
  expect(await host.kill("SIGTERM")).toBe(0);
  const mailed = inbox.mails.map(({ text }) => text).join("\n");
  const tokens = mailed.match(/(?<=[/=])[\w-]{43}(?![\w-])/gu) ?? [];
  const codes = mailed.match(/\b\d{4}-\d{4}\b/gu)?.filter((code) => !/^20\d\d-20/u.test(code)) ?? [];
  expect(Math.min(tokens.length, codes.length)).toBeGreaterThan(1);
  const secrets = [...tokens, ...codes, smtpPassword, encodeURIComponent(smtpPassword)];
  const files = listFilesRecursively(dataDir);
  expect(files.filter((path) => path.startsWith("ses"))).toEqual([]);
  for (const path of files) {
    const bytes = readFileSync(join(dataDir, path));
    expect(
      secrets.filter((secret) => bytes.includes(secret)),
      path,
    ).toEqual([]);
  }
  const printed = [firstHost, host].map(({ stdout, stderr }) => stdout() + stderr()).join("");
  expect(secrets.filter((secret) => printed.includes(secret))).toEqual([]);

  await expect(run("export", join(folder, "stopped"))).rejects.toThrow("set PUBLIC_URL");

  await using plain = spawnHostProcess(hostCommands.main, { ...env, SMTP_URL: "" });
  expect([await plain.exited, plain.stderr()]).toEqual([1, expect.stringContaining("server mode only")]);
});
