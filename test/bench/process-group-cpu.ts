import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

const ticksPerSecond = 100;

/**
 * Starts a CPU timer for a process group and returns a function that reads it in seconds. Processes
 * that exit meanwhile are not counted.
 */
export const startGroupCpuTimer = (group: number): (() => number) => {
  const before = ticksIn(group);
  return () => {
    const taken = [...ticksIn(group)].map(([pid, ticks]) => ticks - (before.get(pid) ?? 0));
    return taken.reduce((sum, one) => sum + one, 0) / ticksPerSecond;
  };
};

const ticksIn = (group: number): ReadonlyMap<number, number> => {
  const listed = execFileSync("ps", ["-A", "-o", "pgid=", "-o", "pid="], { encoding: "utf8" });
  const lines = listed.split("\n").map((line) => line.trim().split(/\s+/).map(Number));
  return new Map(
    lines.flatMap(([pgid, pid = 0]) => (pgid === group ? [[pid, ticksOf(pid)] as const] : [])),
  );
};

/** Returns user plus kernel ticks. The command name, in parentheses, may contain spaces. */
const ticksOf = (pid: number): number => {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return Number(fields[11]) + Number(fields[12]);
};
