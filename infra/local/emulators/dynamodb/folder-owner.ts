import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { writeDurably } from "../write-durably.ts";
import { findProcessesWithArgs, readProcessStartTime } from "./processes.ts";

const Owner = z.object({ pid: z.int().positive(), start: z.string() });

/**
 * Claims the database folder for this process and kills any database left by a killed host. Throws if another host is
 * using it. Returns a function that releases the folder.
 */
export async function claimDatabaseFolder(folder: string, file: string): Promise<() => Promise<void>> {
  const pidFile = join(folder, "host.pid");
  const owner = await readOwner(pidFile);
  if (owner && (await readProcessStartTime(owner.pid)) === owner.start) {
    throw new Error(`${folder} is in use by process ${owner.pid}: stop it, or set DATA_DIR.`);
  }
  await killOrphans(file);
  const start = (await readProcessStartTime(process.pid)) ?? "";
  await writeDurably(pidFile, JSON.stringify({ pid: process.pid, start }));
  return () => rm(pidFile, { force: true });
}

async function readOwner(pidFile: string) {
  try {
    return Owner.safeParse(JSON.parse(await readFile(pidFile, "utf8"))).data;
  } catch {
    return undefined;
  }
}

async function killOrphans(file: string) {
  const find = () => findProcessesWithArgs(["--db-path", file]);
  const deadline = Date.now() + 5_000;
  for (let orphans = await find(); orphans.length > 0; orphans = await find()) {
    if (Date.now() > deadline) {
      throw new Error(`The database process ${orphans.join(", ")} holds ${file} and does not end.`);
    }
    // Acknowledged writes survive SIGKILL, and a hung database responds to no other signal.
    for (const pid of orphans) killIfAlive(pid);
    await sleep(5);
  }
}

function killIfAlive(pid: number) {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // The process exited in the meantime.
  }
}
