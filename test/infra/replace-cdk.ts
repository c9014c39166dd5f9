/*
 * Preloaded into a command under test and its children. The real CDK needs an account, so the process
 * that would run its script runs the shell script `cdk` of the current folder instead.
 */

import { spawnSync } from "node:child_process";

const [, script = "", ...args] = process.argv;
if (script.includes("aws-cdk")) {
  const env = { ...process.env, NODE_OPTIONS: "" };
  process.exit(spawnSync("./cdk", args, { env, stdio: "inherit" }).status ?? 1);
}
