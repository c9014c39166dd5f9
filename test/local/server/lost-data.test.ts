// @module-tag premerge

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { verifyBackup } from "#infra/local/host/backup/contents.ts";
import { describeLoss } from "#infra/local/host/backup/describe-loss.ts";
import { readLossNote } from "#infra/local/host/backup/loss-note.ts";
import { makeBackup } from "#infra/local/host/backup/make-backup.ts";
import { listOpenVotes } from "#infra/local/host/backup/open-votes.ts";
import { writeCopyList } from "#infra/local/host/backup/remote-copies.ts";
import { restoreBackup } from "#infra/local/host/backup/restore-backup.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import {
  hasIntactObject,
  listIndexedObjects,
  objectIndexPath,
  objectPath,
} from "#infra/local/host/backup/stored-objects.ts";
import { assertOwnData, readSystemId } from "#infra/local/host/data-folder/system-id.ts";
import { createBackupWatch } from "#infra/local/host/server/backup-watch.ts";
import { type FixtureName, unpackOldFolder } from "../migrations/old-folder.ts";

afterEach(() => vi.restoreAllMocks());

/** A system with signed decisions and an open vote, after its first nightly backup. */
async function createSystem(name: FixtureName = "format-14-open-vote") {
  vi.spyOn(console, "error").mockImplementation(() => undefined);
  const folder = await unpackOldFolder(name);
  onTestFinished(() => folder[Symbol.asyncDispose]());
  const { data, path } = folder;
  const [backup, restored] = [join(path, "backup"), join(path, "restored")];
  const runNightly = (env = {}) => makeBackup(data, backup, env, { replaces: true });
  await runNightly();
  return {
    path,
    data,
    backup,
    restored,
    runNightly,
    id: readSystemId(data)!,
    decision: listIndexedObjects(data).find(({ key }) => key.startsWith("decisions/"))!,
    restore: (env = {}) => restoreBackup(backup, restored, "replace", env),
    readCopies: () => readFileSync(join(backup, "copies.txt"), "utf8"),
  };
}

describe("SYSTEM_ID", () => {
  it("admits only its own data, and not its keys alone", async () => {
    const { data, id } = await createSystem();
    const check = (SYSTEM_ID: string) => () => {
      assertOwnData(data, { SYSTEM_ID });
    };
    expect(check(id.toUpperCase())).not.toThrow();
    expect(check("00000000")).toThrow(`holds system ${id}`);
    expect(check("ID")).toThrow("eight hexadecimal digits");

    for (const name of readdirSync(data).filter((entry) => entry !== "kms"))
      rmSync(join(data, name), { recursive: true });
    expect(check(id)).toThrow("lacks the data");
  });

  it("stops the backup and the restore of another system", async () => {
    const { runNightly, restore, restored, id } = await createSystem();
    await expect(runNightly({ SYSTEM_ID: "00000000" })).rejects.toThrow(`holds system ${id}`);
    await expect(restore({ SYSTEM_ID: "00000000" })).rejects.toThrow(`is a backup of system ${id}`);
    expect(existsSync(restored)).toBe(false);
  });
});

describe("the copies that a backup may overwrite", () => {
  it.each(["format-1-open-vote", "format-14-open-vote"] as const)("are only the latest in %s", async (name) => {
    const { readCopies, id } = await createSystem(name);
    expect(readCopies()).toBe(`${id}/latest\n`);
  });

  it("rotate over five weeks while no vote is open", async () => {
    const { data, backup, readCopies } = await createSystem("format-1-played");
    const weeks = ["01", "08", "15", "22", "29", "30"].map((day) => {
      writeCopyList(data, backup, `2027-03-${day}T00:00:00.000Z`);
      return /week-(\d)/u.exec(readCopies())?.[1];
    });
    expect(new Set(weeks)).toEqual(new Set("12345"));
    expect(weeks[5]).toBe(weeks[4]);
  });

  it("are none while the data is not live", async () => {
    const { data, runNightly, readCopies } = await createSystem();
    writeSendingState(data, "held");
    await runNightly();
    expect(readCopies()).toBe("");
  });
});

describe("a half-lost data folder", () => {
  it.each(["missing", "damaged"])("leaves a %s decision in the backup, with an alarm until it is back", async (how) => {
    const { data, backup, path, decision, runNightly } = await createSystem();
    const file = objectPath(data, decision.sha256);
    if (how === "missing") rmSync(file);
    else writeFileSync(file, "damaged");

    await runNightly();
    await runNightly();
    await makeBackup(data, join(path, "once"), {});

    expect(hasIntactObject(backup, decision.sha256)).toBe(true);
    const { state, description } = createBackupWatch(data).figure();
    expect(state).toBe("ALARM");
    expect(description).toContain(decision.key);
    expect(description).toContain(`"${backup}/s3/objects/" "${data}/s3/objects/"`);

    copyFileSync(objectPath(backup, decision.sha256), file);
    await runNightly();
    expect(createBackupWatch(data).isStale()).toBe(false);
  });

  it("raises the alarm once for a document that the backup lacks too", async () => {
    const { data, backup, decision, runNightly } = await createSystem();
    for (const folder of [data, backup]) rmSync(objectPath(folder, decision.sha256));
    await runNightly();
    expect(createBackupWatch(data).figure().description).toContain("a weekly copy");
    await runNightly();
    expect(createBackupWatch(data).isStale()).toBe(false);
  });

  it("is not one from which a document was deleted on purpose", async () => {
    const { data, backup, decision, runNightly } = await createSystem();
    using index = new DatabaseSync(objectIndexPath(data));
    index.prepare("DELETE FROM versions WHERE sha256 = ?").run(decision.sha256);
    rmSync(objectPath(data, decision.sha256));
    await runNightly();
    expect([hasIntactObject(backup, decision.sha256), createBackupWatch(data).isStale()]).toEqual([false, false]);
  });

  it.each(["dynamodb", "s3/index.sqlite", "kms/stamps.key.json"])("replaces no backup without %s", async (name) => {
    const { data, backup, runNightly } = await createSystem();
    const before = await verifyBackup(backup);
    rmSync(join(data, name), { recursive: true });
    await expect(runNightly()).rejects.toThrow("has lost");
    expect(await verifyBackup(backup)).toEqual(before);
  });
});

describe("a restore", () => {
  it("notes the backup's time by the data's own clock, and names the open votes", async () => {
    const { restore, restored, data } = await createSystem();
    const printed = describeLoss(await restore()).join("\n");
    expect(readLossNote(restored)).toMatch(/^2022-10-10T/u);
    expect(printed).toContain(listOpenVotes(data)[0]!.title);
  });

  it("notes nothing for a move", async () => {
    const { restore, restored } = await createSystem();
    await restore({ NOTHING_LOST: "1" });
    expect(readLossNote(restored)).toBeUndefined();
  });

  it("keeps the time of an earlier loss that nobody was told of", async () => {
    const { restore, restored, backup } = await createSystem();
    const { lostSince } = await restore();
    await makeBackup(restored, backup, {}, { replaces: true });
    expect(await restore()).toMatchObject({ lostSince });
  });

  it("asks for the last number, also when it is repeated, until it is given", async () => {
    const { restore } = await createSystem();
    await restore();
    expect(describeLoss(await restore()).join()).toContain("LAST_DECISION");
    expect(describeLoss(await restore({ LAST_DECISION: "17/2022" })).join()).not.toContain("LAST_DECISION");
  });

  it("keeps the last number when it is repeated, unless the operator corrects it", async () => {
    const { restore } = await createSystem();
    await restore({ LAST_DECISION: "71/2022" });
    expect((await restore()).laterDecisions.withoutFile).toEqual(["71/2022"]);
    expect((await restore({ LAST_DECISION: "17/2022" })).laterDecisions.withoutFile).toEqual(["17/2022"]);
  });

  it("restores nothing with a wrong variable", async () => {
    const { restore, restored, path } = await createSystem();
    const SIGNED_PDFS = join(path, "signed");
    await expect(restore({ NOTHING_LOST: "yes" })).rejects.toThrow("set it to 1");
    await expect(restore({ NOTHING_LOST: "1", LAST_DECISION: "17/2022" })).rejects.toThrow("lacks decision 17/2022");
    await expect(restore({ SIGNED_PDFS })).rejects.toThrow("must be a folder");
    mkdirSync(SIGNED_PDFS);
    await expect(restore({ SIGNED_PDFS })).rejects.toThrow("holds no .pdf file");
    expect(readSystemId(restored)).toBeUndefined();
  });
});
