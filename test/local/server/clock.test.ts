// @module-tag long

import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { codeRoot } from "#infra/installation.ts";
import { readSendingState, writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { markServerFolder } from "#infra/local/host/data-folder/server-folder.ts";
import { loadOrCreateSecret } from "#infra/local/host/data-folder/state-files.ts";
import { startHost } from "#infra/local/host/host.ts";
import { describeClockJump, readLastBeat } from "#infra/local/host/monitoring/downtime-log.ts";
import { confirmClock } from "#infra/local/host/server/clock-guard.ts";
import { prepareServerMode } from "#infra/local/host/server/server-mode.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { hostCommands, spawnHostProcess } from "../host/spawn-host-process.ts";
import { hashFiles } from "../migrations/old-folder.ts";
import { createTestFolder } from "../s3/test-store.ts";
import { findFreePort, startSmtpInbox } from "./smtp-inbox.ts";

const dayMs = 86_400_000;
const patience = { timeout: 60_000 };
const realNow = Date.now;

/** A server's folder whose last beat was `days` ago, with its settings and a clock that the test sets. */
async function createServer(days: number) {
  const printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const inbox = await startSmtpInbox();
  onTestFinished(() => {
    vi.restoreAllMocks();
    return inbox.stop();
  });
  const [dataDir, port] = [await createTestFolder(), await findFreePort()];
  markServerFolder(dataDir);
  loadOrCreateSecret(dataDir);
  writeSendingState(dataDir, "live");
  writeFileSync(join(dataDir, "downtime.json"), JSON.stringify({ seenAt: realNow() - days * dayMs, unreported: [] }));
  const site = `http://127.0.0.1:${port}`;
  const env = {
    SMTP_URL: inbox.url(),
    PUBLIC_URL: site,
    MAIL_FROM: "thu@suyton.example",
    ALARM_EMAIL: "lan@coop.example",
    HELP_LINE: "0262 000 0000",
  };
  return {
    dataDir,
    port,
    site,
    env,
    printed,
    prepare: () => prepareServerMode(env, { dataDir, port }),
    setClockAhead: (by: number) => vi.spyOn(Date, "now").mockImplementation(() => realNow() + by * dayMs),
    waitForAlarm: () => vi.waitUntil(() => inbox.mails.find(({ subject }) => subject.includes("ClockWrong")), patience),
    readHealth: async () => {
      const response = await fetch(`${site}/healthz`);
      return `${response.status} ${((await response.json()) as { status: string }).status}`;
    },
  };
}

it.each([
  [-1.1, true],
  [-0.9, false],
  [44.9, false],
  [45.1, true],
])("doubts a clock that is %d days after the last beat: %s", (days, isDoubted) => {
  expect(describeClockJump(100 * dayMs, (100 + days) * dayMs) !== undefined).toBe(isDoubted);
});

it("waits at the start, changing nothing, until a clock that is a year ahead is corrected", async () => {
  const server = await createServer(0);
  const before = hashFiles(server.dataDir);
  server.setClockAhead(365);
  const preparing = server.prepare();
  expect((await server.waitForAlarm()).text).toMatch(/clock says \d{4}-.* last ran on \d{4}-.*go-live/u);
  expect(await server.readHealth()).toBe("503 clock-wrong");
  const refused = await fetch(`${server.site}/ballot`, { method: "POST", body: new URLSearchParams({ a: "yes" }) });
  expect([refused.status, await refused.text()]).toEqual([503, expect.stringMatching(/Đồng hồ.*value="yes"/su)]);
  server.setClockAhead(0);
  using mode = await preparing;
  expect(mode.isClockTrusted()).toBe(true);
  expect(hashFiles(server.dataDir)).toEqual(before);
});

it.each([
  ["GET", "text/html"],
  ["POST", "text/html"],
  ["GET", "application/json"],
])("answers a %s for %s that the system is stopped, and whom to call", async (method, accept) => {
  const server = await createServer(0);
  server.setClockAhead(365);
  const preparing = server.prepare();
  await server.waitForAlarm();
  const text = await (await fetch(server.site, { method, headers: { accept } })).text();
  server.setClockAhead(0);
  (await preparing)[Symbol.dispose]();
  expect(text).toMatch(/đang tạm dừng.*Xin gọi 0262 000 0000/su);
  expect(text).not.toContain("bận");
});

it.each([90, -365])(
  "continues after go-live, %d days after its last beat, and is not taken for restored",
  async (days) => {
    const server = await createServer(days);
    const preparing = server.prepare();
    await server.waitForAlarm();
    const env = { ...minimalEnv, DATA_DIR: server.dataDir };
    await promisify(execFile)(process.execPath, [join(codeRoot, "infra/cli/go-live.ts")], { env });
    using mode = await preparing;
    expect(mode.isClockTrusted()).toBe(true);
    expect(readSendingState(server.dataDir)).toBe("live");
  },
);

it("takes no confirmation of today for a confirmation of next year", async () => {
  const server = await createServer(0);
  await confirmClock(server.dataDir);
  server.setClockAhead(365);
  const preparing = server.prepare();
  await server.waitForAlarm();
  expect(await server.readHealth()).toBe("503 clock-wrong");
  server.setClockAhead(0);
  (await preparing)[Symbol.dispose]();
});

it("runs no timer and records no beat while the clock of a running server is a year ahead", async () => {
  const server = await createServer(0);
  const { dataDir, port } = server;
  const host = await startHost({ dataDir, port, env: {}, serverMode: await server.prepare() });
  onTestFinished(host.close);
  const [soon, nextWeek] = [vi.fn<() => void>(), vi.fn<() => void>()];
  host.clock.at(realNow() + 7 * dayMs, nextWeek);
  host.clock.at(realNow(), soon);
  server.setClockAhead(365);
  await server.waitForAlarm();
  expect(await server.readHealth()).toBe("503 clock-wrong");
  await expect(host.invoke("WatchOperation", {})).rejects.toThrow("could not be checked");
  expect(soon).not.toHaveBeenCalled();
  expect(readLastBeat(dataDir)).toBeLessThan(realNow() + dayMs);
  server.setClockAhead(0);
  await vi.waitUntil(() => soon.mock.calls.length > 0, patience);
  expect(await server.readHealth()).toBe("200 ok");
  expect(nextWeek).not.toHaveBeenCalled();
});

it("stops a running server whose clock is confirmed to have gone back, and then starts without waiting", async () => {
  const server = await createServer(-30);
  const offsetFile = join(await createTestFolder(), "offset.txt");
  writeFileSync(offsetFile, String(30 * dayMs));
  const preload = `const { now } = Date, fs = process.getBuiltinModule("fs"); let offset; const read = () => { offset = Number(fs.readFileSync(${JSON.stringify(offsetFile)}, "utf8")); }; read(); setInterval(read, 100).unref(); Date.now = () => now() + offset;`;
  const command = hostCommands.main.toSpliced(1, 0, `--import=data:text/javascript,${preload}`);
  await using host = spawnHostProcess(command, { ...server.env, DATA_DIR: server.dataDir, PORT: String(server.port) });
  await host.ready();
  writeFileSync(offsetFile, "0");
  await server.waitForAlarm();
  await confirmClock(server.dataDir);
  expect(await host.exited).toBe(1);
  expect(host.stderr()).toContain("start the server again");
  using mode = await server.prepare();
  expect(mode.isClockTrusted()).toBe(true);
});

it("only warns outside server mode", async () => {
  const server = await createServer(0);
  const dataDir = await createTestFolder();
  writeFileSync(join(dataDir, "downtime.json"), readFileSync(join(server.dataDir, "downtime.json")));
  server.setClockAhead(365);
  const host = await startHost({ dataDir, port: 0, env: {}, functions: {} });
  await host.close();
  expect(server.printed).toHaveBeenCalledWith(expect.stringContaining("but the system last ran on"));
});
