// @module-tag premerge

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { expect, it, onTestFinished } from "vitest";
import { errorCodeOf } from "#infra/local/errors.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { copyLauncher } from "./copy-launcher.ts";

/** Copies the launcher into a folder without dependencies, beside an `npm` that never finishes. */
function createCheckout(): string {
  const checkout = mkdtempSync(join(tmpdir(), "suy-ton-install-"));
  onTestFinished(() => {
    rmSync(checkout, { recursive: true });
  });
  copyLauncher(checkout);
  writeFileSync(join(checkout, "package-lock.json"), "{}");

  const npm = `#!/bin/sh\nexec "${process.execPath}" "${join(import.meta.dirname, "unending-npm.js")}" "$@"\n`;
  writeFileSync(join(checkout, "npm"), npm, { mode: 0o755 });
  return checkout;
}

/** Starts the launcher in its own process group, as a terminal does, and waits until npm is unpacking. */
async function startInstall(checkout: string) {
  const env = { ...minimalEnv, PATH: checkout + delimiter + minimalEnv.PATH };
  const launcher = spawn(process.execPath, ["infra/cli/launch.js", "--version"], {
    cwd: checkout,
    env,
    detached: true,
  });
  const exitCode = once(launcher, "exit").then(([code]) => code as number | null);
  const pid = launcher.pid!;
  onTestFinished(() => {
    if (isRunning(-pid)) process.kill(-pid, "SIGKILL");
  });

  let announcement = "";
  for await (const line of createInterface(launcher.stderr)) {
    const npmPid = /^unpacking in process (\d+)$/u.exec(line)?.[1];
    if (npmPid !== undefined) return { pid, npmPid: Number(npmPid), exitCode, announcement };
    announcement = line;
  }
  throw new Error("The launcher ended without installing");
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    if (errorCodeOf(error) === "ESRCH") return false;
    throw error;
  }
}

it.each([
  { signal: "SIGINT", to: "group", code: 130 },
  { signal: "SIGHUP", to: "group", code: 129 },
  { signal: "SIGTERM", to: "launcher", code: 143 },
])("ends npm before it exits, after $signal to the $to", async ({ signal, to, code }) => {
  const { pid, npmPid, exitCode } = await startInstall(createCheckout());

  process.kill(to === "group" ? -pid : pid, signal);

  expect([await exitCode, isRunning(npmPid)]).toEqual([code, false]);
});

it.each(["dependencies", "tools' binaries", "database"])("installs the %s again after Ctrl-C", async (missing) => {
  const checkout = createCheckout();
  if (missing === "tools' binaries") {
    const binary = { optional: true, engines: {}, os: [process.platform], cpu: [process.arch] };
    writeFileSync(
      join(checkout, "package-lock.json"),
      JSON.stringify({ packages: { "node_modules/dependency": binary } }),
    );
  }
  if (missing !== "dependencies") {
    mkdirSync(join(checkout, "node_modules"));
    writeFileSync(join(checkout, "node_modules/.package-lock.json"), "{}");
  }
  const first = await startInstall(checkout);
  process.kill(-first.pid, "SIGINT");
  await first.exitCode;

  const second = await startInstall(checkout);

  expect([isRunning(first.npmPid), isRunning(second.npmPid)]).toEqual([false, true]);
  expect(second.announcement).toBe(first.announcement);
});
