#!/usr/bin/env node
import { stopWhenOrphaned } from "#infra/program/signals.js";
import { exitUnlessRunnable, parseArguments } from "./parse-arguments.ts";
import { reportFailure } from "./report-failure.js";
import { runCommand } from "./run-command.ts";

/*
 * The `suy-ton` command of the installed package. It and its imports must run on Node 20; the commands that it starts
 * run on Node 26.
 */

const { command, args } = exitUnlessRunnable(parseArguments(process.argv.slice(2)));
// npm forwards signals to a shell between it and this process; dash exits without passing them on.
if (process.env["npm_lifecycle_event"] === "npx") stopWhenOrphaned();

try {
  process.exitCode = await runCommand(command, args);
} catch (error) {
  reportFailure(error);
}
