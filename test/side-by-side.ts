// Usage: node test/side-by-side.ts a,b c [arguments of c]
// Runs the npm scripts a and b in parallel, then c. All of them run, even after a failure.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

/** Runs a script and prints its output when it ends, so that parallel outputs never mix. */
const runBuffered = async (script: string): Promise<boolean> => {
  const child = spawn(`npm run ${script} 2>&1`, {
    shell: true,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
  process.stdout.write(output);
  return child.exitCode === 0;
};

const runLive = async (script: string, args: readonly string[]): Promise<boolean> => {
  const child = spawn("npm", ["run", script, "--", ...args], { stdio: "inherit" });
  await once(child, "close");
  return child.exitCode === 0;
};

const [parallelList, last, ...lastArgs] = process.argv.slice(2);
if (parallelList === undefined || last === undefined) {
  throw new Error("Usage: side-by-side.ts SCRIPT,SCRIPT… LAST_SCRIPT [ARGUMENTS…]");
}
const parallel = parallelList.split(",");
process.stdout.write(`side by side: ${parallel.join(", ")}; then ${last}\n`);
const passed = await Promise.all(parallel.map(runBuffered));
passed.push(await runLive(last, lastArgs));

const failed = [...parallel, last].filter((_, index) => passed[index] !== true);
if (failed.length > 0) {
  process.stderr.write(`FAILED: ${failed.join(", ")}\n`);
  process.exitCode = 1;
}
