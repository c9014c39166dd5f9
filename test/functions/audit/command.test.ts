// @module-tag premerge

import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { anId } from "#test/support/a-session.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { startDecidedSeason } from "./decided-season-fixture.ts";

const program = join(import.meta.dirname, "../../../infra/cli/verify.ts");

let season: Awaited<ReturnType<typeof startDecidedSeason>>;

beforeAll(async () => {
  season = await startDecidedSeason();
});
afterAll(async () => {
  await season.close();
  await season.remove();
});

/** Runs the verify CLI in a child process. */
const verify = async (args: readonly string[], dataDir = season.folder) => {
  const child = spawn(process.execPath, [program, ...args], {
    env: { ...minimalEnv, DATA_DIR: dataDir },
  });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  return { status: child.exitCode, stdout, stderr };
};

/** Tampers with an event directly in the table. */
const tamperWithEvent = () => season.tamper("work", keys.event(anId("n", 1), 2), (item) => ({ ...item, facts: {} }));

describe("the verify command", () => {
  it("uses the running host and prints what was checked", async () => {
    const { status, stdout, stderr } = await verify(["01/QĐ-LMHTXVN/2022"]);
    expect(stderr).toBe("");
    expect(stdout).toMatch(/^ok {7}.*Ballot box of round 1: 5 voter markers, 5 sealed ballots/m);
    expect(stdout).toContain("Everything fits: ");
    expect(status).toBe(0);
  });

  it("exits with 1 and names the differences", async () => {
    await tamperWithEvent();
    const { status, stdout } = await verify([anId("n", 1)]);
    await season.restore();
    expect(stdout).toMatch(/^DIFFERS {2}Audit chains of 1 nomination\b/m);
    expect(stdout).toContain("the chain breaks at event 2");
    expect(status).toBe(1);
  });

  it("exits with 2 for an unknown record or invalid arguments", async () => {
    for (const args of [["02/2022"], [anId("n", 9)], ["abc"], [], ["1/2022", "2/2022"]]) {
      expect((await verify(args)).status).toBe(2);
    }
  });

  it("does not create a missing data folder", async () => {
    const folder = join(season.folder, "none");
    const { status, stderr } = await verify(["1/2022"], folder);
    expect(status).toBe(2);
    expect(stderr).toContain("holds no data of this system");
    expect(existsSync(folder)).toBe(false);
  });

  it("reads the data folder directly when no host is running, and leaves it unchanged", async () => {
    await tamperWithEvent();
    const clock = await readFile(join(season.folder, "clock.txt"), "utf8");
    const ports = await readFile(join(season.folder, "ports.json"), "utf8");
    await season.close();
    const { status, stdout, stderr } = await verify(["1/2022"]);
    expect(stderr).toBe("");
    expect(stdout).toContain("the chain breaks at event 2");
    expect(stdout).toContain("found differences.");
    expect(status).toBe(1);
    expect(await readFile(join(season.folder, "clock.txt"), "utf8")).toBe(clock);
    expect(await readFile(join(season.folder, "ports.json"), "utf8")).toBe(ports);
    expect(existsSync(join(season.folder, "host.txt"))).toBe(false);
  });
});
