import { readGroupProcFiles } from "./process-group.ts";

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

const ticksIn = (group: number): ReadonlyMap<number, number> =>
  new Map([...readGroupProcFiles(group, "stat")].map(([pid, stat]) => [pid, ticksOf(stat)]));

/** Returns user plus kernel ticks. The command name, in parentheses, may contain spaces. */
const ticksOf = (stat: string): number => {
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return Number(fields[11]) + Number(fields[12]);
};
