import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";

/** Runs the script of `npm test` in a project whose checks and test runner only print. */
function runInProject(lint: string, testsExitCode: number, ...args: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), "run-checks-"));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  const scripts = { types: "echo chatter", lint, format: "echo chatter", imports: "echo chatter" };
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ scripts }));
  mkdirSync(join(cwd, "node_modules/vitest"), { recursive: true });
  writeFileSync(
    join(cwd, "node_modules/vitest/vitest.mjs"),
    `console.log("vitest", ...process.argv.slice(4)); process.exit(${testsExitCode});`,
  );
  const script = join(import.meta.dirname, "../config/run-checks.ts");
  return spawnSync(process.execPath, [script, "--with-tests", ...args], { cwd, encoding: "utf8" });
}

it("runs everything after a check failed, and prints only that check's output", () => {
  const { status, stdout, stderr } = runInProject("echo unused variable && exit 1", 0);
  expect(stdout).toContain("✗ lint\nunused variable");
  expect(stdout).toContain("✓ imports");
  expect(stdout).toContain("vitest --mode=quick\n");
  expect(stdout).not.toContain("chatter");
  expect(stderr).toContain("FAILED: lint\n");
  expect(status).toBe(1);
});

it("runs the suites that --mode names instead of the quick one", () => {
  expect(runInProject("echo chatter", 0, "--mode=all").stdout).toContain("vitest --mode=all\n");
});

it("runs a named file from either suite, and fails if it does", () => {
  const { status, stdout, stderr } = runInProject("echo chatter", 1, "test/a.test.ts");
  expect(stdout).toContain("vitest test/a.test.ts\n");
  expect(stderr).toContain("FAILED: tests\n");
  expect(status).toBe(1);
});
