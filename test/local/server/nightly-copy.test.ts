// @module-tag long

import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { verifyBackup } from "#infra/local/host/backup/contents.ts";
import { readLossNote } from "#infra/local/host/backup/loss-note.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { hostCommands, spawnHostProcess } from "../host/spawn-host-process.ts";
import { createTestFolder } from "../s3/test-store.ts";
import { startSmtpInbox } from "./smtp-inbox.ts";

const root = join(import.meta.dirname, "../../..");
const manual = readFileSync(join(root, "infra/local/host/server/README.md"), "utf8");
/** An operator's own line, which copies to the folders that `copies.txt` names. */
const ownLine =
  "suy-ton backup /var/lib/suy-ton/backup replace >/dev/null && xargs -a /var/lib/suy-ton/backup/copies.txt -I{} rsync -a --checksum --mkpath --delay-updates --delete-after --link-dest=../latest /var/lib/suy-ton/backup/ keeper@other.coop.example:suy-ton-copies/{}/";
const [manualLine = ""] = /(?<=^30 2 \* \* \* root ).*/mu.exec(manual) ?? [];
const [ageCheckLine = ""] = /(?<=^0 9 \* \* \* ).*/mu.exec(manual) ?? [];

/** Two folders stand for the server's disk and for the home folder on the second machine. */
async function createMachines() {
  const folder = await createTestFolder();
  const [disk, other] = [join(folder, "disk"), join(folder, "other")];
  for (const path of [disk, other]) mkdirSync(path);
  const script = `#!/bin/sh\nname=$1\nshift\nexec "${process.execPath}" "${root}/infra/cli/$name.ts" "$@"\n`;
  writeFileSync(join(folder, "suy-ton"), script, { mode: 0o755 });

  const inbox = await startSmtpInbox();
  onTestFinished(inbox.stop);
  const settings = {
    DATA_DIR: join(disk, "data"),
    PORT: "0",
    SMTP_URL: inbox.url(),
    PUBLIC_URL: "http://localhost:3000",
    MAIL_FROM: "thu@suyton.example",
    ADMIN_EMAIL: "admin@coop.example",
    ALARM_EMAIL: "operator@coop.example",
  };
  const start = (env = {}) => spawnHostProcess(hostCommands.main, { ...settings, ...env });

  return {
    other,
    start,
    data: settings.DATA_DIR,
    countEmptyStarts: () => inbox.mails.filter(({ subject }) => subject.includes("StartedEmpty")).length,
    /** Returns the id that the server asks its operator to set, if any. */
    startAndStop: async (env = {}) => {
      await using server = start(env);
      await server.ready();
      await server.kill("SIGTERM");
      return /SYSTEM_ID=(\w{8})/u.exec(server.stderr())?.[1];
    },
    loseDisk: () => {
      rmSync(disk, { recursive: true });
      mkdirSync(disk);
    },
    run: (line: string, env = {}) => {
      const local = line.replaceAll("/var/lib/suy-ton", disk).replaceAll(/\S+@\S+:/gu, `${other}/`);
      const PATH = `${folder}:${process.env["PATH"]}`;
      return promisify(execFile)("sh", ["-c", local], {
        cwd: other,
        env: { ...minimalEnv, ...settings, ...env, PATH },
      });
    },
  };
}

it.each([
  ["the manual", manualLine],
  ["an operator", ownLine],
])(
  "the line of %s keeps the good copy over three nights with a lost disk between them",
  async (_source, nightlyLine) => {
    const { other, data, run, start, startAndStop, loseDisk, countEmptyStarts } = await createMachines();
    const SYSTEM_ID = (await startAndStop())!;
    const copies = join(other, "suy-ton-copies", SYSTEM_ID);
    const latest = join(copies, "latest");
    const checkAge = async () => (await run(ageCheckLine.replace("3fa9c01e", SYSTEM_ID))).stdout;
    expect(await checkAge()).toContain("did not arrive");

    // The first night. Cron would email anything that the line prints.
    expect(await run(nightlyLine, { SYSTEM_ID })).toEqual({ stdout: "", stderr: "" });
    const good = await verifyBackup(latest);
    const weekly = join(
      copies,
      readdirSync(copies).find((name) => name.startsWith("week-"))!,
    );
    expect(await verifyBackup(weekly)).toEqual(good);
    expect(statSync(join(weekly, "kms/decisions.key.json")).nlink).toBe(2);
    expect(await checkAge()).toBe("");

    // The second night, with the manual's set-up.
    loseDisk();
    await using refused = start({ SYSTEM_ID });
    expect([await refused.exited, refused.stderr()]).toEqual([1, expect.stringContaining("restore its backup")]);
    expect(existsSync(data)).toBe(false);
    await expect(run(nightlyLine, { SYSTEM_ID })).rejects.toThrow("holds no data");

    // The same night without SYSTEM_ID.
    await startAndStop();
    await run(nightlyLine);
    expect(countEmptyStarts()).toBe(2);
    expect([await verifyBackup(latest), await verifyBackup(weekly)]).toEqual([good, good]);

    // Restored data overwrites nothing until it is live.
    loseDisk();
    await run(`suy-ton restore ${latest} replace`, { SYSTEM_ID });
    expect(readLossNote(data)).toBe(good.madeAt);
    await run(nightlyLine, { SYSTEM_ID });
    expect(await verifyBackup(latest)).toEqual(good);

    // The third night. A week's copy that is hard-linked to the latest must not change with it.
    await run(`cp -al ${weekly} last-week && suy-ton go-live`);
    expect(await startAndStop({ SYSTEM_ID })).toBeUndefined();
    expect([countEmptyStarts(), readLossNote(data)]).toEqual([2, undefined]);
    expect(await run(nightlyLine, { SYSTEM_ID })).toEqual({ stdout: "", stderr: "" });
    expect((await verifyBackup(latest)).madeAt > good.madeAt).toBe(true);
    expect(await verifyBackup(join(other, "last-week"))).toEqual(good);
  },
);
