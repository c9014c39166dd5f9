// @module-tag long

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { commands } from "#infra/cli/commands.ts";
import { scriptPath } from "#infra/installation.ts";
import { operatorFunctions } from "#infra/lambda/operator-functions.ts";
import { minimalEnv } from "#test/support/child-env.ts";

/** Node can deadlock in `process.exit` while V8 still compiles in the background (nodejs/node#54918). */
const nodeOptions = ["--no-concurrent-recompilation", "--no-concurrent-sparkplug"];

/** Runs a script beside a data folder, and lists what it has added there. */
function run(script: string, ...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), "command-help-"));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  mkdirSync(join(cwd, "data"));
  writeFileSync(join(cwd, "data/secret.txt"), "secret");
  const list = () => readdirSync(cwd, { recursive: true });
  const before = list();
  const env = { ...minimalEnv, DATA_DIR: join(cwd, "data"), PORT: "0", AWS_EC2_METADATA_DISABLED: "true" };
  // The time limit ends a host that was started by mistake.
  const options = { cwd, env, encoding: "utf8", timeout: 120_000 } as const;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...nodeOptions, scriptPath(script), ...args],
    options,
  );
  return { status, stdout, stderr, written: list().filter((path) => !before.includes(path)) };
}

describe.each(commands)("$name", ({ name, script }) => {
  const ways = [
    { line: `npm run ${name} --`, start: (flag: string) => run(script, flag) },
    { line: `npx suy-ton ${name}`, start: (flag: string) => run("infra/cli/suy-ton", name, flag) },
  ];

  it.each(ways)("$line --help prints the usage and writes nothing", ({ line, start }) => {
    expect(start("--help")).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(`Usage: ${line}`),
      written: [],
    });
  });

  it.each(ways)("$line --dry-run is refused and writes nothing", ({ line, start }) => {
    const stderr = expect.stringContaining(`"${line} --help"`);
    expect(start("--dry-run")).toMatchObject({ status: 2, stdout: "", stderr, written: [] });
  });
});

it.each([
  ["faults", "infra/scenarios/faults/play-faults"],
  ["explore", "test/explorer/explore"],
  ["rehearse", "test/rehearsal/rehearse"],
  ["bench", "test/bench/bench"],
  ["pictures", "test/browser/take-pictures"],
])("npm run %s -- --help prints the usage and writes nothing", (name, script) => {
  const stdout = expect.stringContaining(`sage: npm run ${name} --`);
  expect(run(script, "--help")).toMatchObject({ status: 0, stdout, written: [] });
});

it("the help of invoke names every function that it runs", () => {
  const { stdout } = run("infra/cli/invoke", "--help");
  expect(operatorFunctions.filter((name) => !stdout.includes(name))).toEqual([]);
});
