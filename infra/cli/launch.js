/*
 * Usage: node infra/cli/launch.js [NODE_OPTION…] [SCRIPT [ARGUMENT…]]
 *        node infra/cli/launch.js PACKAGE [ARGUMENT…]
 *
 * Every npm script of a checkout starts here, on any system and on Node 20 or later. The launcher
 * installs what is missing, then runs the script on Node 24. Without a script it only installs.
 * The name of an installed package, such as `vitest`, stands for that package's command.
 */

import { statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { stopWhenOrphaned } from "../signals.js";
import { findTool } from "./find-tool.js";
import { runNpmWithProgress } from "./npm.js";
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
  provideExec();
  // Keeps compiled code and stripped types between runs.
  process.env["NODE_COMPILE_CACHE"] ??= join(root, "node_modules/.cache/node");
  const [first, ...rest] = process.argv.slice(2);
  if (first !== undefined) process.exitCode = await runNode(root, [findTool(root, first) ?? first, ...rest]);
} catch (error) {
  reportFailure(error);
}
