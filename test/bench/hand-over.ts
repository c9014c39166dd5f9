import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Figure } from "./support/figure.ts";

const pageLimitMs = 28_000;

/** Times a whole season's workbook against the limit of a page. */
export async function measureHandOver(): Promise<Figure[]> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    `--import=${new URL("../config/module-hooks.ts", import.meta.url).href}`,
    join(import.meta.dirname, "measure-hand-over.ts"),
  ]);
  const { rowCount, slowestMs } = JSON.parse(stdout.trim().split("\n").at(-1) ?? "") as Record<
    "rowCount" | "slowestMs",
    number
  >;
  const subject = `a season's workbook of ${rowCount} rows`;
  return [{ subject, figure: "slowest of three", value: slowestMs, aim: pageLimitMs, unit: "ms", isHeadline: true }];
}
