// @module-tag long

import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { writeBackupManifest } from "#infra/local/host/backup/contents.ts";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { unpackOldFolder, readRows, runCommand, hashFiles } from "./old-folder.ts";

describe("an old data folder that this release has never started", () => {
  it("can be verified, backed up and restored without being upgraded", async () => {
    await using folder = await unpackOldFolder("format-1-played");
    const before = readRows(folder.data);
    const [backup, restored] = [join(folder.path, "backup"), join(folder.path, "restored")];
    expect(await runCommand(folder.data, "backup", backup)).toMatchObject({ status: 0 });
    // The release that used data format 2 writes and accepts only this backup format.
    expect(JSON.parse(readFileSync(join(backup, "contents.json"), "utf8"))).toMatchObject({
      format: 1,
    });
    expect(await runCommand(restored, "restore", backup)).toMatchObject({ status: 0 });

    const decision = await runCommand(restored, "verify", "01/2022");
    expect(decision).toMatchObject({ status: 0, stderr: "" });
    expect(decision.stdout).toContain("cannot be proved");
    const seats = await runCommand(restored, "verify", "seats");
    expect(seats.status).toBe(0);
    expect(seats.stdout).toMatch(/Decision-making roles: [1-9]\d* are held/u);
    expect(readRows(restored)).toEqual(before);
    expect(existsSync(join(restored, "verify-scratch"))).toBe(false);
  });
});

describe("data of a newer format", () => {
  const marker = JSON.stringify({ format: currentDataFormat + 1, writtenBy: "9.1.0" });
  const refusal = (path: string) =>
    `suy-ton: ${path} was written by a newer version (suy-ton 9.1.0, data format ${currentDataFormat + 1}; this one reads up to format ${currentDataFormat}) and was not changed: install suy-ton 9.1.0 or later\n`;

  it("is refused by every command, and nothing changes", async () => {
    await using folder = await unpackOldFolder("format-2-open-vote");
    writeFileSync(join(folder.data, "format.json"), marker);
    const backup = join(folder.path, "newer-backup");
    mkdirSync(backup);
    writeFileSync(join(backup, "secret.txt"), "0".repeat(64));
    await writeBackupManifest(backup, "2030-01-01T00:00:00.000Z");
    writeFileSync(join(backup, "format.json"), marker);
    const before = hashFiles(folder.path);

    const stderr = refusal(folder.data);
    expect(await runCommand(folder.data, "main")).toEqual({ status: 1, stdout: "", stderr });
    expect(await runCommand(folder.data, "verify", "01/2022")).toEqual({
      status: 2,
      stdout: "",
      stderr,
    });
    expect(await runCommand(folder.data, "backup", join(folder.path, "new"))).toEqual({
      status: 1,
      stdout: "",
      stderr,
    });
    expect(await runCommand(join(folder.path, "new"), "restore", backup)).toEqual({
      status: 1,
      stdout: "",
      stderr: refusal(backup),
    });
    expect(hashFiles(folder.path)).toEqual(before);
  });
});

describe.skipIf(process.platform === "win32")("a folder without write permission", () => {
  it("is refused by every command, and nothing changes", async () => {
    await using folder = await unpackOldFolder("format-1-played");
    const backup = join(folder.path, "backup");
    await runCommand(folder.data, "backup", backup);
    const before = hashFiles(folder.path);
    chmodSync(folder.data, 0o500);
    try {
      const stderr = `suy-ton: ${folder.data} cannot be written, so nothing was changed: give this user write permission, or set DATA_DIR\n`;
      expect(await runCommand(folder.data, "main")).toEqual({ status: 1, stdout: "", stderr });
      expect(await runCommand(folder.data, "verify", "01/2022")).toEqual({
        status: 2,
        stdout: "",
        stderr,
      });
      expect(await runCommand(folder.data, "backup", join(folder.path, "new"))).toEqual({
        status: 1,
        stdout: "",
        stderr,
      });
      expect(await runCommand(folder.data, "restore", backup, "replace")).toEqual({
        status: 1,
        stdout: "",
        stderr,
      });
      expect(hashFiles(folder.path)).toEqual(before);
    } finally {
      chmodSync(folder.data, 0o700);
    }
  });
});
