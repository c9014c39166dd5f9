/*
 * Usage: run-checks.ts [--with-tests [VITEST_ARGUMENT…]]
 *
 * Runs the npm scripts of the static checks, and with `--with-tests` the quick tests beside them.
 * `--mode=all` runs both suites. Everything runs even after a failure.
 * A check that passes prints one line.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { runChild } from "../../infra/signals.js";

const checks = ["types", "lint", "format", "imports"];

/**
 * The type checker and the linter's type rules are Go programs. They run one checker per thread,
 * and each infers the shared types again. One thread and fewer collections save over a third of the
 * CPU time.
 */
const goSettings = { GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "3GiB" };

/** Returns the names of the checks that failed. */
async function runChecks(): Promise<string[]> {
  const failed = [];
  for (const name of checks) {
    const child = spawn(`npm run --silent ${name} 2>&1`, {
      shell: true,
      env: { ...goSettings, ...process.env },
      stdio: ["ignore", "pipe", "inherit"],
    });
    const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
    const passed = child.exitCode === 0;
    process.stdout.write(passed ? ` ✓ ${name}\n` : ` ✗ ${name}\n${output}\n`);
    if (!passed) failed.push(name);
  }
  return failed;
}

async function runTests(args: readonly string[]): Promise<string[]> {
  // A test that is named by its file runs, whichever suite it belongs to.
  const choosesTests = args.some((arg) => /\.test\b|^--mode\b/u.test(arg));
  const vitest = ["node_modules/vitest/vitest.mjs", "run", "--config=test/config/vitest.config.ts"];
  const suite = choosesTests ? [] : ["--mode=quick"];
  // As the launcher does. Otherwise the browser tests' host warns about Web Crypto.
  const command = ["--disable-warning=ExperimentalWarning", ...vitest, ...suite, ...args];
  return (await runChild(process.execPath, command)) === 0 ? [] : ["tests"];
}

const [option, ...vitestArgs] = process.argv.slice(2);
const results = await Promise.all([runChecks(), option === "--with-tests" ? runTests(vitestArgs) : []]);
const failed = results.flat();
if (failed.length > 0) {
  process.stderr.write(`FAILED: ${failed.join(", ")}\n`);
  process.exitCode = 1;
}
