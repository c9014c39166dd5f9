// @module-tag long

import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { verifyBackup, writeBackupManifest } from "#infra/local/host/backup/contents.ts";
import { copyBackup } from "#infra/local/host/backup/copy-backup.ts";
import { recordCopyOutcome } from "#infra/local/host/backup/copy-outcome.ts";
import { lineageName } from "#infra/local/host/backup/lineage.ts";
import { makeBackup } from "#infra/local/host/backup/make-backup.ts";
import { restoreBackup } from "#infra/local/host/backup/restore-backup.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { readSystemId } from "#infra/local/host/data-folder/system-id.ts";
import { createBackupWatch } from "#infra/local/host/server/backup-watch.ts";
import { createTestFolder } from "../s3/test-store.ts";

/** A server with two nights behind it. `older` is the first night's copy, and `snapshot` its data at that time. */
async function createServer() {
  const parent = await createTestFolder();
  const [data, backup, copies] = [join(parent, "data"), join(parent, "backup"), join(parent, "copies")];
  const [older, snapshot] = [join(parent, "older"), join(parent, "snapshot")];
  fs.mkdirSync(join(data, "kms"), { recursive: true });
  for (const path of ["secret.txt", "kms/ballots.key.json"]) fs.writeFileSync(join(data, path), "key");
  const latest = join(copies, readSystemId(data)!, "latest");

  const backUp = () => makeBackup(data, backup, {}, { replaces: true });
  const runNight = async (options = {}) => {
    await backUp();
    return copyBackup(data, { backupFolder: backup, destination: copies, ...options });
  };
  await runNight();
  fs.cpSync(latest, older, { recursive: true });
  fs.cpSync(data, snapshot, { recursive: true });
  const targets = await runNight();

  return {
    parent,
    data,
    backup,
    copies,
    latest,
    older,
    snapshot,
    backUp,
    runNight,
    watch: createBackupWatch(data),
    readCopies: () => Promise.all(targets.map((folder) => verifyBackup(folder))),
    failNight: () => expect(runNight({ destination: join(older, "secret.txt") })).rejects.toThrow("rsync ended"),
    restore: async (folder: string) => {
      await restoreBackup(folder, data, "replace");
      writeSendingState(data, "live");
    },
    /** Leaves the data and its backups as release 0.14 wrote them. */
    removeLineage: async () => {
      fs.rmSync(join(data, lineageName));
      for (const folder of [latest, older]) await rewriteManifest(folder);
    },
  };
}
type History = Record<string, (server: Awaited<ReturnType<typeof createServer>>) => Promise<void> | void>;

async function rewriteManifest(folder: string) {
  const { madeAt } = JSON.parse(fs.readFileSync(join(folder, "contents.json"), "utf8")) as { madeAt: string };
  fs.rmSync(join(folder, "contents.json"));
  await writeBackupManifest(folder, madeAt);
}

describe("the alarm", () => {
  it("gives rsync's reason, and ends only with a successful copy", async () => {
    const { data, latest, watch, failNight, backUp, runNight } = await createServer();
    await failNight();
    await backUp();
    await restoreBackup(latest, data, "replace");
    expect(await runNight()).toEqual([]);
    expect(watch.figure()).toMatchObject({ state: "ALARM", description: expect.stringContaining("Not a directory") });

    writeSendingState(data, "live");
    await runNight();
    expect(watch.isStale()).toBe(false);
  });

  it("starts if backups continue but no copy ends", async () => {
    const { watch, backUp } = await createServer();
    for (const isStale of [false, true]) {
      await backUp();
      watch.addRunningTime(24 * 3_600_000);
      expect(watch.isStale()).toBe(isStale);
    }
  });

  it.runIf(process.getuid?.() === 0)("is recorded as the data's owner when root copies", async () => {
    const data = await createTestFolder();
    fs.chownSync(data, 54_321, 54_321);
    recordCopyOutcome(data, {});
    expect([fs.statSync(join(data, "copy-outcome.json")).uid, process.geteuid?.()]).toEqual([54_321, 0]);
  });
});

describe("the latest copy", () => {
  const wentBack: History = {
    "a restore of an older copy": ({ restore, older }) => restore(older),
    "a disk snapshot": ({ snapshot, data }) => {
      fs.cpSync(snapshot, data, { recursive: true });
    },
    "a disk snapshot from before the first backup": ({ data }) => {
      fs.rmSync(join(data, lineageName));
    },
    "a restore of an earlier release's older copy": ({ removeLineage, restore, older }) =>
      removeLineage().then(() => restore(older)),
  };

  it.each(Object.entries(wentBack))("stays after %s, until the operator discards it", async (_name, play) => {
    const server = await createServer();
    await play(server);
    const before = await server.readCopies();

    for (let night = 0; night < 2; night++) await expect(server.runNight()).rejects.toThrow("no copy was overwritten");
    expect(await server.readCopies()).toEqual(before);
    expect(server.watch.figure().description).toMatch(/"Recover".*suy-ton copy .* replace/u);

    await server.runNight({ discardsLatest: true });
    await server.runNight();
    expect(server.watch.isStale()).toBe(false);
  });

  const wentOn: History = {
    "a restore of it": ({ restore, latest }) => restore(latest),
    "a restore of an older copy, and then of it": ({ restore, older, latest }) =>
      restore(older).then(() => restore(latest)),
    "a move with a backup that was never copied": ({ backUp, restore, backup }) => backUp().then(() => restore(backup)),
    "an upgrade": ({ removeLineage }) => removeLineage(),
    "a restore of it as an earlier release wrote it": ({ removeLineage, restore, latest }) =>
      removeLineage().then(() => restore(latest)),
    "a week of failed copies": async ({ failNight }) => {
      for (let night = 0; night < 7; night++) await failNight();
    },
  };

  it.each(Object.entries(wentOn))("is overwritten after %s", async (_name, play) => {
    const server = await createServer();
    await play(server);
    await server.runNight();
    expect(await verifyBackup(server.latest)).toEqual(await verifyBackup(server.backup));
  });

  it("stays if its manifest is damaged", async () => {
    const { latest, runNight } = await createServer();
    fs.writeFileSync(join(latest, "contents.json"), "{");
    await expect(runNight()).rejects.toThrow("damaged contents.json");
  });
});

describe("the destination", () => {
  it.each(["plain", 'H\'leo "5%" $HOME `echo x`'])("stays text for a remote shell: %s", async (name) => {
    const { parent, older, runNight, restore } = await createServer();
    // Like ssh, this gives its arguments to a shell as one line.
    fs.writeFileSync(join(parent, "shell"), `#!/bin/sh\nshift\ncd "${parent}"\nexec sh -c "$*"\n`, { mode: 0o755 });
    vi.stubEnv("RSYNC_RSH", join(parent, "shell"));
    const destination = `other.invalid:${name}`;

    await runNight({ destination });
    expect(fs.readdirSync(parent)).toContain(name);
    await restore(older);
    await expect(runNight({ destination })).rejects.toThrow("no copy was overwritten");
  });

  it("is not created in the mount point of an unplugged disk", async () => {
    const { data, copies, runNight } = await createServer();
    recordCopyOutcome(data, { mountedFolder: copies });
    fs.rmSync(copies, { recursive: true });
    for (let night = 0; night < 2; night++) await expect(runNight()).rejects.toThrow("not connected");
  });

  it("may not be inside the data", async () => {
    const { data, runNight } = await createServer();
    await expect(runNight({ destination: join(data, "copies") })).rejects.toThrow("is inside");
  });

  it("gets no folder but the system's own", async () => {
    const { older, runNight } = await createServer();
    fs.writeFileSync(join(older, "copies.txt"), "3fa9c01e/latest\n");
    await rewriteManifest(older);
    await expect(runNight({ backupFolder: older })).rejects.toThrow("no copies.txt for system");
  });
});

it("flushes every file and folder that a restore copies", async () => {
  const { parent, latest } = await createServer();
  const flushed = new Set<number>();
  const spy = vi.spyOn(fs, "fsyncSync").mockImplementation((file) => {
    flushed.add(fs.fstatSync(file).ino);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });

  await restoreBackup(latest, join(parent, "restored"), undefined);

  const restored = [".", "kms", "kms/ballots.key.json", "secret.txt", "s3/objects"];
  expect(restored.filter((path) => !flushed.has(fs.statSync(join(parent, "restored", path)).ino))).toEqual([]);
});
