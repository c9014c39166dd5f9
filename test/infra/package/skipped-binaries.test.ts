// @module-tag premerge

import { execFile, execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { listSkippedBinaries } from "#infra/program/skipped-binaries.js";
import { createTestFolder } from "#test/local/s3/test-store.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { copyLauncher } from "./copy-launcher.ts";

const forThisMachine = { version: "1.0.0", engines: { node: ">=24" }, os: [process.platform], cpu: [process.arch] };
const locked = { ...forThisMachine, optional: true };

function writeFile(folder: string, path: string, content: object | string, mode?: number): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), typeof content === "string" ? content : JSON.stringify(content), { mode });
}

/** A checkout as an older Node's npm leaves it. Its one binary comes from a file, so npm needs no registry. */
async function createIncompleteCheckout(): Promise<string> {
  const checkout = await createTestFolder();
  copyLauncher(checkout);
  writeFile(checkout, "package/package.json", { name: "tool", ...forThisMachine });
  writeFile(checkout, "package/binary", "whole");
  execFileSync("tar", ["-czf", "tool.tgz", "package"], { cwd: checkout });

  const optionalDependencies = { tool: "file:tool.tgz" };
  const packages = { "": { optionalDependencies }, "node_modules/tool": { ...locked, resolved: "file:tool.tgz" } };
  writeFile(checkout, "package.json", { type: "module", optionalDependencies });
  writeFile(checkout, "package-lock.json", { lockfileVersion: 3, packages });
  writeFile(checkout, "node_modules/.package-lock.json", { lockfileVersion: 3, packages: {} });
  writeFile(checkout, "older/node", "#!/bin/sh\necho 'npm ran on the older Node' >&2\n", 0o755);
  return checkout;
}

/** Returns what the launcher printed. The user's npm runs on the older Node, unless the launcher chooses another. */
async function launch(checkout: string, settings: NodeJS.ProcessEnv = {}): Promise<string> {
  const env = {
    ...minimalEnv,
    PATH: join(checkout, "older") + delimiter + minimalEnv.PATH,
    HOME: checkout,
    npm_config_offline: "true",
    npm_config_update_notifier: "false",
    npm_execpath: process.env["npm_execpath"],
    npm_node_execpath: join(checkout, "older/node"),
    ...settings,
  };
  const { stderr } = await promisify(execFile)(process.execPath, ["infra/cli/launch.js"], { cwd: checkout, env });
  return stderr;
}

const readBinary = (checkout: string) => readFileSync(join(checkout, "node_modules/tool/binary"), "utf8");

it.each([
  ["an npm script", {}],
  ["a shell", { npm_execpath: undefined }],
  ["npm pack --dry-run", { npm_config_dry_run: "true" }],
])("installs a skipped binary once, when started by %s", async (_starter, settings) => {
  const checkout = await createIncompleteCheckout();
  const lockfile = readFileSync(join(checkout, "package-lock.json"), "utf8");

  expect(await launch(checkout, settings)).toMatch(/^Installing the tools' binaries/u);

  expect(readBinary(checkout)).toBe("whole");
  expect(readFileSync(join(checkout, "package-lock.json"), "utf8")).toBe(lockfile);
  expect(await launch(checkout, settings)).toBe("");
});

it("replaces a binary that an interrupted install left half unpacked", async () => {
  const checkout = await createIncompleteCheckout();
  renameSync(join(checkout, "package"), join(checkout, "node_modules/tool"));
  writeFile(checkout, "node_modules/tool/binary", "half");

  await launch(checkout);

  expect(readBinary(checkout)).toBe("whole");
});

it("says so and goes on if npm cannot fetch the binary", async () => {
  const checkout = await createIncompleteCheckout();
  rmSync(join(checkout, "tool.tgz"));
  expect(await launch(checkout)).toContain("Some binaries are still missing");
});

it("misses no binary of another platform or another libc, but each copy of this machine's", async () => {
  const checkout = await createTestFolder();
  const installed = { "node_modules/tool-gnu": locked };
  const absent = {
    "node_modules/tool-musl": locked,
    "node_modules/tool-aix": { ...locked, os: ["aix"] },
    "node_modules/tool-s390x": { ...locked, cpu: ["s390x"] },
    "node_modules/other/node_modules/tool-gnu": locked,
  };
  writeFile(checkout, "package-lock.json", { packages: { ...installed, ...absent } });
  writeFile(checkout, "node_modules/.package-lock.json", { packages: installed });
  writeFile(checkout, "node_modules/tool-gnu/binary", "whole");

  expect(listSkippedBinaries(checkout)).toEqual(["node_modules/other/node_modules/tool-gnu"]);
});
