/*
 * Runs the npm scripts of the static checks. Every check runs even after a failure, and one that passes prints one line.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

const checks = ["types", "lint", "format", "imports"];

/**
 * The type checker and the linter's type rules are Go programs. They run one checker per thread,
 * and each infers the shared types again. One thread and fewer collections save over a third of the
 * CPU time.
 */
const goSettings = { GOMAXPROCS: "1", GOGC: "400", GOMEMLIMIT: "3GiB" };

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
if (failed.length > 0) {
  process.stderr.write(`FAILED: ${failed.join(", ")}\n`);
  if (failed.includes("format")) process.stderr.write("To correct the format, run: npm run format:write\n");
  process.exitCode = 1;
}
