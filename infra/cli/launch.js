/*
 * Usage: node infra/cli/launch.js [NODE_OPTION…] [SCRIPT [ARGUMENT…]]
 *        node infra/cli/launch.js PACKAGE [ARGUMENT…]
 *
 * Every npm script of a checkout starts here, on any system and on Node 20 or later. The launcher
 * installs what is missing, then runs the script on Node 26. Without a script it only installs.
 * The name of an installed package, such as `vitest`, stands for that package's command.
 */

import { rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { stopWhenOrphaned } from "../program/signals.js";
import { listSkippedBinaries } from "../program/skipped-binaries.js";
import { findTool } from "./find-tool.js";
import { runNpmWithProgress } from "./npm.js";
import { provideNode } from "./provide-binaries.js";
import { reportFailure } from "./report-failure.js";
import { runNode } from "./run-node.js";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** @param {string} path */
const modifiedAt = (path) => statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;

/** npm writes `.package-lock.json` last, so an interrupted install is repeated. */
async function installDependencies() {
  if (modifiedAt("node_modules/.package-lock.json") >= modifiedAt("package-lock.json")) return;
  process.stderr.write("Installing the dependencies, which takes about a minute …\n");
  if (!(await runNpmWithProgress(["ci", "--include=dev"], root))) {
    throw new Error("the dependencies could not be installed: see npm's message above");
  }
}

/** A failure is not fatal, because `npm start` and most other commands need none of these binaries. */
async function installSkippedBinaries() {
  const skipped = listSkippedBinaries(root);
  if (skipped.length === 0) return;
  const node = await provideNode(root);
  process.stderr.write("Installing the tools' binaries, which npm skips on an older Node …\n");

  // npm would take a half-unpacked package for an installed one.
  for (const folder of skipped) rmSync(join(root, folder), { recursive: true, force: true });
  await runNpmWithProgress(["install", "--no-save", "--ignore-scripts", "--include=dev"], root, node);

  // npm also succeeds if it cannot download an optional package.
  if (listSkippedBinaries(root).length === 0) return;
  process.stderr.write("Some binaries are still missing, so tests and builds may fail. The next start tries again.\n");
}

/**
 * `npm start` begins with `exec`: otherwise npm's SIGTERM ends only the shell, and npm exits before
 * the host has closed its data. cmd.exe has no `exec`, so `prestart` provides one.
 */
function provideExec() {
  if (process.platform !== "win32") return;
  writeFileSync(join(root, "node_modules/.bin/exec.cmd"), "@%*\r\n");
}

try {
  // npm forwards signals to a shell between it and this process; dash exits without passing them on.
  stopWhenOrphaned();
  await installDependencies();
  await installSkippedBinaries();
  provideExec();
  // Keeps compiled code and stripped types between runs.
  process.env["NODE_COMPILE_CACHE"] ??= join(root, "node_modules/.cache/node");
  const [first, ...rest] = process.argv.slice(2);
  if (first !== undefined) process.exitCode = await runNode(root, [findTool(root, first) ?? first, ...rest]);
} catch (error) {
  reportFailure(error);
}
