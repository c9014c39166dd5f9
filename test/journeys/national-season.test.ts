// @module-tag long

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { lockDataFolder } from "#infra/local/host/data-folder/data-folder.ts";
import { runSeason } from "#infra/scenarios/season/run-season.ts";

const root = join(import.meta.dirname, "../..");

const aFolder = async () => {
  const folder = await mkdtemp(join(tmpdir(), "season-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
};

/** Spawns the `npm run season` script with the given arguments. */
const spawnSeason = (args: readonly string[], env: NodeJS.ProcessEnv = {}) =>
  spawn(process.execPath, ["infra/scenarios/season/play-season.ts", ...args], {
    cwd: root,
    env: { ...process.env, ...env },
  });

describe("a national season", () => {
  it("grants exactly the given figures, from dossier entry to verified decisions", async () => {
    const folder = await aFolder();
    const out = join(folder, "out");
    const figures = [
      { award: "FLAG_VCA", collectives: 1, individuals: 0 },
      { award: "MERIT_BCH", collectives: 1, individuals: 1 },
    ] as const;
    const { awards, counted, exact, faults, scenes, forms, longestMail } = await runSeason({
      figures,
      out,
      dataDir: join(folder, "data"),
      onReady: () => undefined,
      onScene: () => undefined,
      signal: new AbortController().signal,
    });

    expect(faults).toEqual([]);
    expect(awards.map(({ award, granted }) => ({ award, ...granted }))).toEqual(figures);
    expect(exact).toBe(true);
    expect(scenes).toHaveLength(11);
    // Six voters of a cluster of seven (the nominee's own member is recused), and a council of
    // eleven.
    expect(counted).toMatchObject({ nominations: 3, decisions: 2, ballots: 6 + 11 });
    expect(forms).toMatchObject({ "desk (sessions)": 2, chairman: 2 });
    expect(forms["desk (appraisal)"]).toBeLessThanOrEqual(3);
    expect(longestMail.words).toBeGreaterThan(100);
    // Three nominations, two sessions, two decisions.
    expect(counted.executions).toBe(3 + 2 + 2);
    expect(counted.stateTransitions).toBeGreaterThan(3 * 8);
    expect(counted.mails).toBeGreaterThan(counted.ballots);
    const papers = await readdir(out);
    expect(papers).toHaveLength(3);
    for (const paper of papers) {
      const begins = (await readFile(join(out, paper))).subarray(0, 4).toString();
      expect(begins).toBe(paper.endsWith(".docx") ? "PK\u0003\u0004" : "%PDF");
    }
    // The folder's lock is free, so the host and its database have exited.
    lockDataFolder(join(folder, "data")).release();
  });
});

describe("the command", () => {
  it.each([
    [["2021-H2"], /there is no season "2021-H2"/],
    [["2021-H1", "--fast"], /season has no option "--fast"/],
  ])("rejects %j with a one-line error and creates nothing", async (args, why) => {
    const folder = join(await aFolder(), "data");
    const run = spawnSeason(args, { DATA_DIR: folder });
    const output: string[] = [];
    run.stderr.on("data", (part: Buffer) => output.push(part.toString()));
    run.stdout.on("data", (part: Buffer) => output.push(part.toString()));
    const [status] = await once(run, "close");
    expect(status).toBe(2);
    expect(output.join("").trim().split("\n")).toEqual([expect.stringMatching(why)]);
    await expect(readdir(folder)).rejects.toThrow("ENOENT");
  });

  it("refuses to empty a folder that holds other data", async () => {
    const folder = await aFolder();
    const data = join(folder, "data");
    lockDataFolder(data).release();
    const run = spawnSeason(["2021-H1"], { DATA_DIR: data });
    const [status] = await once(run, "close");
    expect(status).toBe(1);
    expect(await readdir(data)).toContain("host.lock");
  });

  it("stops all its child processes when interrupted", async () => {
    const folder = join(await aFolder(), "data");
    const run = spawnSeason(["2021-H1", "--json"], { DATA_DIR: folder });
    const ended = once(run, "close");
    let printed = "";
    run.stdout.on("data", (part: Buffer) => (printed += part.toString()));
    for await (const line of createInterface(run.stderr)) {
      if (line.startsWith("ready")) break;
    }
    run.kill("SIGINT");
    const [status] = await ended;
    expect(status).toBe(1);
    expect(printed).toBe("");
    lockDataFolder(folder).release();
  });
});
