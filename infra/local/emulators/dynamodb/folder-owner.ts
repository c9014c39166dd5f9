import { readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { writeDurably } from "../write-durably.ts";

const Owner = z.object({ pid: z.int().positive(), start: z.string() });

/**
 * Claims the database folder for this process and kills any database left by a killed host. Throws
 * if another host is using it. Returns a function that releases the folder.
 */
export const claimDatabaseFolder = async (
  folder: string,
  file: string,
): Promise<() => Promise<void>> => {
  const pidFile = join(folder, "host.pid");
  const owner = await readOwner(pidFile);
  if (owner && (await readProcessStartTime(owner.pid)) === owner.start) {
    throw new Error(`${folder} is in use by process ${owner.pid}: stop it, or set DATA_DIR.`);
  }
  await killOrphans(file);
  const start = (await readProcessStartTime(process.pid)) ?? "";
  await writeDurably(pidFile, JSON.stringify({ pid: process.pid, start }));
  return () => rm(pidFile, { force: true });
};

const readOwner = async (pidFile: string) => {
  try {
    return Owner.safeParse(JSON.parse(await readFile(pidFile, "utf8"))).data;
  } catch {
    return undefined;
  }
};

const killOrphans = async (file: string) => {
  const find = () => findProcessesWithArgs("--db-path", file);
  const deadline = Date.now() + 5_000;
  for (let orphans = await find(); orphans.length > 0; orphans = await find()) {
    if (Date.now() > deadline) {
      throw new Error(`The database process ${orphans.join(", ")} holds ${file} and does not end.`);
    }
    // Acknowledged writes survive SIGKILL, and a hung database responds to no other signal.
    for (const pid of orphans) killIfAlive(pid);
    await sleep(5);
  }
};

const killIfAlive = (pid: number) => {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    // The process exited in the meantime.
  }
};

const readTextOrEmpty = async (path: string) => {
  try {
    return await readFile(path, "utf8");
  } catch {
    return "";
  }
};

/**
 * Returns a live process's start time in ticks since boot, which distinguishes it from a later
 * process with the same id.
 */
export const readProcessStartTime = async (pid: number): Promise<string | undefined> => {
  const stat = await readTextOrEmpty(`/proc/${pid}/stat`);
  // The second field is the program name in parentheses, and may itself contain spaces and
  // parentheses.
  const [state, ...fields] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  // A killed process remains a zombie until it is reaped, which many containers never do.
  return state === "Z" || state === "X" ? undefined : fields[18];
};

/** Returns the ids of running processes whose command line contains these consecutive arguments. */
export const findProcessesWithArgs = async (...args: readonly string[]): Promise<number[]> => {
  const pids = (await readdir("/proc")).map(Number).filter(Number.isInteger);
  const matches = await Promise.all(
    pids.map(async (pid) => {
      const line = await readTextOrEmpty(`/proc/${pid}/cmdline`);
      return `\0${line}`.includes(`\0${args.join("\0")}\0`) ? [pid] : [];
    }),
  );
  return matches.flat();
};
