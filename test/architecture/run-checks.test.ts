// @module-tag premerge

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { findTool } from "#infra/cli/find-tool.js";
import { codeRoot } from "#infra/installation.ts";
import { ProgressReporter } from "#test/config/progress-reporter.ts";

it("runs every check after one failed, and prints only that check's output", () => {
  const cwd = mkdtempSync(join(tmpdir(), "run-checks-"));
  onTestFinished(() => {
    rmSync(cwd, { recursive: true });
  });
  const lint = "echo unused variable && exit 1";
  const scripts = { types: "echo chatter", lint, format: "echo chatter", imports: "echo chatter" };
  writeFileSync(join(cwd, "package.json"), JSON.stringify({ scripts }));
  const script = join(import.meta.dirname, "../config/run-checks.ts");
  const { status, stdout, stderr } = spawnSync(process.execPath, [script], { cwd, encoding: "utf8" });
  expect(stdout).toContain("✗ lint\nunused variable");
  expect(stdout).toContain("✓ imports");
  expect(stdout).not.toContain("chatter");
  expect(stderr).toContain("FAILED: lint\n");
  expect(status).toBe(1);
});

it("reports the progress of a run until it ends", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  const reporter = new ProgressReporter();
  reporter.onTestRunStart([{}, {}, {}] as never);
  reporter.onTestModuleEnd({ ok: () => false } as never);
  vi.advanceTimersByTime(10_000);
  reporter.onTestRunEnd();
  vi.advanceTimersByTime(10_000);
  expect(write.mock.calls).toEqual([["1 of 3 test files after 10 s, 1 with failures\n"]]);
});

it.each([
  ["typescript-native", "node_modules/typescript-native/bin/tsc"],
  ["aws-cdk", "node_modules/aws-cdk/bin/cdk"],
])("the launcher finds the command of %s", (name, script) => {
  expect(findTool(codeRoot, name)).toBe(join(codeRoot, script));
});

it.each(["zod", "no-such-tool", "infra/cli/main.ts", "--import", ".."])("the launcher takes %s for no tool", (name) => {
  expect(findTool(codeRoot, name)).toBeUndefined();
});
