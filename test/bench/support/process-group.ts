import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { errorCodeOf } from "#infra/local/errors.ts";

/** Reads a file of `/proc/PID` for each process of a group. Skips those that exit meanwhile. */
export const readGroupProcFiles = (group: number, name: string): ReadonlyMap<number, string> => {
  const listed = execFileSync("ps", ["-A", "-o", "pgid=", "-o", "pid="], { encoding: "utf8" });
  const texts = new Map<number, string>();
  for (const line of listed.split("\n")) {
    const [pgid, pid = 0] = line.trim().split(/\s+/).map(Number);
    try {
      if (pgid === group) texts.set(pid, readFileSync(`/proc/${pid}/${name}`, "utf8"));
    } catch (error) {
      if (!["ENOENT", "ESRCH"].includes(errorCodeOf(error) ?? "")) throw error;
    }
  }
  return texts;
};
