/*
 * Linux is asked through /proc, because slim containers have no `ps`. Other POSIX systems are asked through `ps`.
 * Windows is not asked: it ends a child process together with its parent, so no database outlives its host there.
 */

import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { errorCodeOf } from "../../errors.ts";

/**
 * Returns when a live process started, which distinguishes it from a later one with the same id. A killed process
 * remains a zombie until it is reaped, which many containers never do.
 */
export async function readProcessStartTime(
  pid: number,
  platform: NodeJS.Platform = process.platform,
): Promise<string | undefined> {
  if (platform === "win32") return undefined;
  if (platform !== "linux") {
    const line = (await listWithPs("state=", "lstart=")).get(pid);
    return line === undefined || line.startsWith("Z") ? undefined : line.replace(/^\S+\s+/u, "");
  }
  const stat = await readProcFile(pid, "stat");
  // The second field is the program name in parentheses, and may itself contain spaces and parentheses.
  const [state, ...fields] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return state === "Z" || state === "X" ? undefined : fields[18];
}

/** Returns the ids of running processes whose command line ends with these arguments. */
export async function findProcessesWithArgs(
  args: readonly string[],
  platform: NodeJS.Platform = process.platform,
): Promise<number[]> {
  if (platform === "win32") return [];
  if (platform !== "linux") {
    const lines = [...(await listWithPs("command="))];
    return lines.flatMap(([pid, line]) => (line.endsWith(` ${args.join(" ")}`) ? [pid] : []));
  }
  const pids = (await readdir("/proc")).map(Number).filter(Number.isInteger);
  const lines = await Promise.all(pids.map((pid) => readProcFile(pid, "cmdline")));
  return pids.filter((_, index) => lines[index]?.endsWith(`\0${args.join("\0")}\0`));
}

/**
 * Sums the peak resident memory of this process and of its children, such as the database. Only Linux reports a child's
 * peak.
 */
export async function measurePeakMegabytes(): Promise<number> {
  const children = await readProcFile(process.pid, `task/${process.pid}/children`);
  const statuses = await Promise.all((children.match(/\d+/gu) ?? []).map((pid) => readProcFile(Number(pid), "status")));
  const kilobytes = statuses
    .map((status) => Number(/^VmHWM:\s+(\d+) kB/mu.exec(status)?.[1] ?? 0))
    .reduce((sum, peak) => sum + peak, process.resourceUsage().maxRSS);
  return Math.round(kilobytes / 1024);
}

/** Returns these columns of every process, by its id. */
async function listWithPs(...columns: readonly string[]): Promise<Map<number, string>> {
  const args = ["-A", "-ww", ...["pid=", ...columns].flatMap((column) => ["-o", column])];
  const { stdout } = await promisify(execFile)("ps", args, {
    // `ps` replaces characters that the locale cannot print, and writes times in its zone.
    env: { ...process.env, LC_ALL: "en_US.UTF-8", TZ: "UTC" },
    maxBuffer: Infinity,
  });
  const rows = [...stdout.matchAll(/^ *(\d+) +(.*)$/gmu)];
  return new Map(rows.map(([, pid, rest = ""]) => [Number(pid), rest]));
}

/** Returns "" for a process that has ended or is hidden from this user. */
async function readProcFile(pid: number, name: string): Promise<string> {
  try {
    return await readFile(`/proc/${pid}/${name}`, "utf8");
  } catch (error) {
    if (["ENOENT", "ESRCH", "EACCES", "EPERM"].includes(errorCodeOf(error) ?? "")) return "";
    throw error;
  }
}
