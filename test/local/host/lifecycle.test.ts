// @module-tag long

import { once } from "node:events";
import { statSync } from "node:fs";
import { mkdir, readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { startVerificationHost } from "#infra/local/host/verification-host.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { demoProvince } from "#infra/scenarios/demo/province/seed-bloc.ts";
import { readWholeBoard } from "#test/support/board-pages.ts";
import { spawnHostProcess, hostCommands } from "./spawn-host-process.ts";
import { createTempFolder, startTestHost } from "./test-host.ts";

const post = (url: string, body: unknown) => fetch(url, { method: "POST", body: JSON.stringify(body) });
const call = async (url: string, name: string, payload: unknown) =>
  (await post(`${url}/2015-03-31/functions/${name}/invocations`, payload)).json();
const now = async (url: string) => ((await (await fetch(`${url}/_local/clock`)).json()) as { now: string }).now;
/** Lists the files under a folder that grant any access to group or others. */
const readableByOthers = async (folder: string) => {
  const names = await readdir(folder, { recursive: true });
  expect(names).toContain("dynamodb/tables.sqlite");
  return names.filter((name) => (statSync(join(folder, name)).mode & 0o077) !== 0);
};

describe("stopping", () => {
  it.each(["SIGTERM", "SIGINT"] as const)("exits with 0 on %s and ends its child processes", async (signal) => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path });
    const url = await host.ready();
    expect(host.stdout()).toBe(`ready ${url}\nmail  ${url}/_local/mail\n`);
    expect(await host.kill(signal)).toBe(0);
    expect(host.isAlive()).toBe(false);
    // Windows has access lists instead of modes.
    if (process.platform !== "win32") expect(await readableByOthers(folder.path)).toEqual([]);
  });

  it("also exits cleanly when started through npm", async () => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.npm, { DATA_DIR: folder.path });
    await host.ready();
    expect(await host.kill("SIGTERM")).toBe(0);
    expect(host.isAlive()).toBe(false);
  });

  it("ends its child processes when stopped during startup", async () => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path });
    await expect.poll(() => readFile(join(folder.path, "host.txt"), "utf8"), { interval: 1 }).toContain("process");
    expect(await host.kill("SIGTERM")).toBe(0);
    expect(host.isAlive()).toBe(false);
  });
});

describe("after kill -9", () => {
  it("keeps its URL, clock, records and accepted asynchronous invocations", async () => {
    await using folder = await createTempFolder();
    const env = { DATA_DIR: folder.path };
    await using first = spawnHostProcess(hostCommands.fixtures, env);
    const url = await first.ready();
    await call(url, "KeepOne", { act: "write" });
    await post(`${url}/_local/clock`, { advance: "PT5H" });
    const before = await now(url);
    const runs = await call(url, "CountHours", {});
    const accepted = await fetch(`${url}/2015-03-31/functions/CountHours/invocations`, {
      method: "POST",
      body: "{}",
      headers: { "x-amz-invocation-type": "Event" },
    });
    await first.kill("SIGKILL");

    await using second = spawnHostProcess(hostCommands.fixtures, env);
    expect(await second.ready()).toBe(url);
    expect((await now(url)) >= before).toBe(true);
    expect(await call(url, "ReadOne", { act: "read" })).toBe("yes");
    expect([runs, accepted.status]).toEqual([6, 202]);
    await expect.poll(() => call(url, "CountHours", {})).toBeGreaterThanOrEqual(8);
    await second.kill("SIGTERM");
  });
});

describe("an empty system", () => {
  it("emails the first ADMIN_EMAIL once, and ignores later values once she has signed in", async () => {
    await using folder = await createTempFolder();
    for (const ADMIN_EMAIL of ["first@vca.example", "first@vca.example", "second@vca.example"]) {
      await using host = spawnHostProcess(hostCommands.main, {
        DATA_DIR: folder.path,
        ADMIN_EMAIL,
      });
      const url = await host.ready();
      expect(await fetchEmailsTo(url, "first@vca.example")).toHaveLength(1);
      expect(await fetchEmailsTo(url, "second@vca.example")).toEqual([]);
      const { status } = await post(`${url}/_local/sign-in`, { email: ADMIN_EMAIL });
      expect(status).toBe(ADMIN_EMAIL === "first@vca.example" ? 200 : 404);
      await host.kill("SIGTERM");
    }
  });
});

describe("the demo", () => {
  it("has a season and a bloc in progress, and an issued decision, once ready", async () => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path, DEMO: "1" });
    const url = await host.ready();
    const desk = await signedInBrowser(url, demoUsers.desk);
    expect((await readWholeBoard(desk)).text).toContain("HTX đan len Quý Anh");
    const { links } = await desk.open("/decisions");
    expect(links.filter(({ href }) => href.includes("/decisions/d-")).length).toBeGreaterThan(1);
    expect(await fetchEmailsTo(url, demoUsers.chairman)).not.toEqual([]);
    const issued = await fetch(`${url}/verify/1/2022`);
    expect(await issued.text()).toContain("HTX Nam Yang");
    const signInPage = await fetch(`${url}/_local/sign-in`);
    expect(await signInPage.text()).toContain(demoProvince.leader);
    const leader = await signedInBrowser(url, demoProvince.leader);
    const { links: tasks } = await leader.open("/");
    expect(tasks.map(({ href }) => href).join(" ")).toContain(`cluster=${demoProvince.bloc}`);
  });
});

describe("many large files at once", () => {
  it("are processed within the memory limit of npm start", async () => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.npm, { DATA_DIR: folder.path });
    const url = await host.ready();
    const uploadForComparison = async () => {
      const body = new FormData();
      body.set("file", new File([Buffer.alloc(4_000_000, "%PDF-1.7 ")], "quyet-dinh.pdf"));
      const { status } = await fetch(`${url}/verify`, { method: "POST", body });
      return status;
    };
    const statuses = await Promise.all(Array.from({ length: 24 }, uploadForComparison));
    expect(new Set(statuses)).toEqual(new Set([200]));
    expect((await fetch(`${url}/healthz`)).status).toBe(200);
  });
});

describe("an unhandled error in a function", () => {
  it.each(["reject unseen", "throw unseen"])("fails only that invocation: %s", async (way) => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.fixtures, { DATA_DIR: folder.path });
    const url = await host.ready();
    expect(await call(url, "Misbehave", { way })).toMatchObject({
      errorType: "Runtime.UnhandledPromiseRejection",
    });
    expect(await call(url, "Misbehave", { way: "print" })).toBe("printed");
  });
});

describe("refuses to start with", () => {
  const startAndFail = async (env: Record<string, string>) => {
    await using host = spawnHostProcess(hostCommands.main, env);
    const code = await host.exited;
    expect(host.isAlive()).toBe(false);
    expect(host.stdout()).toBe("");
    return [code, host.stderr()];
  };

  it("a port in use", async () => {
    await using folder = await createTempFolder();
    const other = createServer().listen(0, "127.0.0.1");
    await once(other, "listening");
    const PORT = String((other.address() as AddressInfo).port);
    const refusal = await startAndFail({ DATA_DIR: folder.path, PORT });
    other.close();
    const message = `suy-ton: port ${PORT} is in use: stop what uses it, or set PORT\n`;
    expect(refusal).toEqual([1, message]);
  });

  it("a data folder in use, naming the other host's URL", async () => {
    await using folder = await createTempFolder();
    await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path });
    const url = await host.ready();
    expect(await startAndFail({ DATA_DIR: folder.path })).toEqual([
      1,
      expect.stringMatching(new RegExp(`is in use by process \\d+, which answers at ${url}: `)),
    ]);
    expect((await fetch(`${url}/healthz`)).status).toBe(200);
  });

  it.each(["http", "-1", "65536", "3000.5", ""])("PORT %j", async (PORT) => {
    expect(await startAndFail({ DATA_DIR: "/nowhere", PORT })).toEqual([
      1,
      `suy-ton: PORT is "${PORT}": it must be a whole number from 0 to 65535\n`,
    ]);
  });

  it("an invalid ADMIN_EMAIL", async () => {
    await using folder = await createTempFolder();
    expect(await startAndFail({ DATA_DIR: folder.path, ADMIN_EMAIL: "the boss" })).toEqual([
      1,
      'suy-ton: ADMIN_EMAIL is "the boss": it must be a mail address\n',
    ]);
  });

  it("a data folder that is a file, or inside one", async () => {
    await using folder = await createTempFolder();
    const file = join(folder.path, "file");
    await writeFile(file, "");
    for (const DATA_DIR of [file, join(file, "inside")]) {
      expect(await startAndFail({ DATA_DIR })).toEqual([
        1,
        expect.stringMatching(/^suy-ton: DATA_DIR is not a folder: set it to one \(.*\)\n$/),
      ]);
    }
  });

  it.each(["secret.txt", "clock.txt", "host.lock", "later/call.json"])(
    "a corrupt %s, leaving the file untouched",
    async (name) => {
      await using folder = await createTempFolder();
      const path = join(folder.path, name);
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, "what is this\n".repeat(100));
      const [code, message] = await startAndFail({ DATA_DIR: folder.path });
      expect(code).toBe(1);
      expect(message).toMatch(new RegExp(`^suy-ton: .*${name} is corrupt.*\n$`));
      expect(await readFile(path, "utf8")).toContain("what is this");
    },
  );

  it.each(["dynamodb/tables.sqlite", "states/states.sqlite", "s3/index.sqlite"])(
    "a corrupt %s, naming the service and leaving the file untouched",
    async (name) => {
      await using folder = await createTempFolder();
      const path = join(folder.path, name);
      await mkdir(join(path, ".."), { recursive: true });
      await writeFile(path, "what is this\n".repeat(1000));
      const [code, message] = await startAndFail({ DATA_DIR: folder.path });
      expect(code).toBe(1);
      expect(message).toContain(`the service with data in ${join(path, "..")} failed to start`);
      expect(await readFile(path, "utf8")).toContain("what is this");
    },
  );

  it("a used data folder that has lost its records, files or keys", async () => {
    await using folder = await createTempFolder();
    const host = await startTestHost({ dataDir: folder.path });
    await host.close();
    await writeFile(join(folder.path, "loaded-schemas.txt"), "a digest");
    const refusal = (loss: string) => [
      1,
      `suy-ton: ${folder.path} has been used, but ${loss}: put back a copy of the whole folder, or set DATA_DIR to a new one to begin afresh\n`,
    ];
    const env = { DATA_DIR: folder.path };
    expect(await startAndFail(env)).toEqual(refusal("has an empty database"));
    for (const part of ["kms/stamps.key.json", "s3/objects"]) {
      await rm(join(folder.path, part), { recursive: true });
    }
    expect(await startAndFail(env)).toEqual(
      refusal(
        "has lost the documents of its dossiers (s3/objects) and the keys to its ballots and proofs (kms/stamps.key.json)",
      ),
    );
    // Verification must not create new keys either, which would hide the loss.
    await expect(startVerificationHost(folder.path, {})).rejects.toThrow("(kms/stamps.key.json)");
  });

  it("a data folder that has lost all three signing keys, which it does not replace", async () => {
    await using folder = await createTempFolder();
    await (await startTestHost({ dataDir: folder.path })).close();
    await writeFile(join(folder.path, "loaded-schemas.txt"), "a digest");
    for (const key of ["stamps", "access", "checkpoints"]) await rm(join(folder.path, `kms/${key}.key.json`));
    const [code, message] = await startAndFail({ DATA_DIR: folder.path });
    expect([code, message]).toEqual([1, expect.stringContaining("has lost the keys")]);
    expect(await readdir(join(folder.path, "kms"))).toEqual(["ballots.key.json"]);
  });

  it("a full disk", async () => {
    await using folder = await createTempFolder();
    await symlink("/dev/full", join(folder.path, "clock.txt.draft"));
    expect(await startAndFail({ DATA_DIR: folder.path })).toEqual([
      1,
      expect.stringMatching(/^suy-ton: the disk is full: free some space and start again.*\n$/),
    ]);
  });
});

it("exits with a message when the disk fills up while it runs", async () => {
  await using folder = await createTempFolder();
  await mkdir(join(folder.path, "logs"));
  await symlink("/dev/full", join(folder.path, "logs/requests.jsonl"));
  await using host = spawnHostProcess(hostCommands.main, { DATA_DIR: folder.path });
  const url = await host.ready();
  await fetch(`${url}/healthz`);
  expect(await host.exited).toBe(1);
  expect(host.stderr()).toMatch(/^suy-ton: the disk is full/);
  expect(host.isAlive()).toBe(false);
});
