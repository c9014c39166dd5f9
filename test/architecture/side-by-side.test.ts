import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";

const runner = join(import.meta.dirname, "../side-by-side.ts");
const folder = mkdtempSync(join(tmpdir(), "side-by-side-"));
const scripts = { good: "true", bad: "false", last: "printf 'last ran with <%s>'" };
writeFileSync(join(folder, "package.json"), JSON.stringify({ scripts }));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const run = (...args: string[]) =>
  spawnSync(process.execPath, [runner, ...args], { cwd: folder, encoding: "utf8" });

it("runs the last stage after an earlier one failed, and fails at the end", () => {
  const { status, stdout, stderr } = run("bad,good", "last");
  expect(stdout).toContain("last ran with <>");
  expect(stderr).toContain("FAILED: bad\n");
  expect(status).toBe(1);
});

it("fails when only the last stage fails", () => {
  expect(run("good", "bad").status).toBe(1);
});

it("passes further arguments to the last stage", () => {
  const { status, stdout } = run("good", "last", "a file");
  expect(stdout).toContain("last ran with <a file>");
  expect(status).toBe(0);
});
