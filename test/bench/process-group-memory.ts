import { execFileSync } from "node:child_process";

/** Returns the total resident memory of a process group. Shared pages count once per process. */
export const processGroupMegabytes = (group: number): number => {
  const listed = execFileSync("ps", ["-A", "-o", "pgid=", "-o", "rss="], { encoding: "utf8" });
  const kilobytes = listed
    .split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number))
    .filter(([pgid]) => pgid === group)
    .reduce((sum, [, rss = 0]) => sum + rss, 0);
  return kilobytes / 1024;
};
