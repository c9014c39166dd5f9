import { readGroupProcFiles } from "./process-group.ts";

/** Returns the total resident memory of a process group. Shared pages count once per process. */
export const processGroupMegabytes = (group: number): number => sumMegabytes(group, /^VmRSS:\s+(\d+)/mu);

/** Sums each process's highest resident memory so far. The peaks need not coincide. */
export const processGroupPeakMegabytes = (group: number): number => sumMegabytes(group, /^VmHWM:\s+(\d+)/mu);

const sumMegabytes = (group: number, kilobytes: RegExp): number =>
  [...readGroupProcFiles(group, "status").values()].reduce(
    (sum, status) => sum + Number(kilobytes.exec(status)?.[1] ?? 0) / 1024,
    0,
  );
