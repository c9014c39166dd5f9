import { statfsSync } from "node:fs";
import type { RequestListener } from "node:http";
import { isDiskFullError } from "../../errors.ts";
import { createRefusingListener } from "../gateway/public-server.ts";
import type { Figure } from "../monitoring/figures.ts";

export type DiskWatch = {
  readonly state: () => "ok" | "low" | "full";
  /** Returns whether a write failed for lack of space. The disk then counts as full for a while. */
  readonly noteWriteError: (error: unknown) => boolean;
  readonly figures: () => readonly Figure[];
};

const lowMegabytes = 1_000;
/** Kept for work that has begun, so that it does not meet a full disk halfway. */
const reserveMegabytes = 100;
/** A quota or a lack of inodes does not show in the free space. Longer than between alarm checks. */
const fullAfterErrorMs = 120_000;

export function createDiskWatch(folder: string): DiskWatch {
  let fullUntil = 0;
  const readFreeMegabytes = () => {
    const { bavail, bsize } = statfsSync(folder);
    return Math.floor((bavail * bsize) / 1e6);
  };
  const state: DiskWatch["state"] = () => {
    const free = readFreeMegabytes();
    if (free < reserveMegabytes || Date.now() < fullUntil) return "full";
    return free < lowMegabytes ? "low" : "ok";
  };
  const figure = (name: string, isFiring: boolean, description: string, label: string): Figure => ({
    name,
    description,
    label,
    periodMinutes: 1,
    value: readFreeMegabytes(),
    state: isFiring ? "ALARM" : "OK",
  });
  return {
    state,
    noteWriteError: (error) => {
      if (!isDiskFullError(error)) return false;
      if (Date.now() >= fullUntil)
        console.error("suy-ton: the disk is full: forms are refused and logs are lost until space is freed");
      fullUntil = Date.now() + fullAfterErrorMs;
      return true;
    },
    figures: () => [
      figure(
        "DiskLow",
        state() !== "ok",
        "The disk of DATA_DIR is nearly full. Free megabytes",
        "Ổ đĩa sắp đầy. Số MB còn trống",
      ),
      figure(
        "DiskFull",
        state() === "full",
        "The disk of DATA_DIR is full, so forms and uploads are refused. Free megabytes",
        "Ổ đĩa đã đầy, không nhận biểu mẫu và tệp. Số MB còn trống",
      ),
    ],
  };
}

/** Refuses forms and uploads before they write anything, while the disk is full. Pages still open. */
export function withDiskGuard(disk: DiskWatch, next: RequestListener): RequestListener {
  const refuse = createRefusingListener("disk full");
  return (request, response) => {
    const isRead = request.method === "GET" || request.method === "HEAD";
    (isRead || disk.state() !== "full" ? next : refuse)(request, response);
  };
}
