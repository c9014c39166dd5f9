import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Figure } from "./support/figure.ts";

const usualNames = 40;
const mostNames = 400;
/** The last of several presses lists the lines once more, which a single press need not. */
const margin = 1.1;

type Cost = { readonly items: number; readonly presses: number; readonly cpuSeconds: number };

/**
 * Measures the pages and presses with which a second person confirms the corrected number of a decision. Its reads may
 * grow only in proportion to its names.
 */
export async function measureRenumbering(): Promise<Figure[]> {
  const usual = await measure(usualNames);
  const most = await measure(mostNames);
  const maxItems = Math.round(margin * (mostNames / usualNames) * usual.items);
  return [...toFigures(usualNames, usual), ...toFigures(mostNames, most, maxItems)];
}

async function measure(nameCount: number): Promise<Cost> {
  const { stdout } = await promisify(execFile)(process.execPath, [
    `--import=${new URL("../config/module-hooks.ts", import.meta.url).href}`,
    join(import.meta.dirname, "measure-renumbering.ts"),
    String(nameCount),
  ]);
  return JSON.parse(stdout.trim().split("\n").at(-1) ?? "") as Cost;
}

function toFigures(nameCount: number, { items, presses, cpuSeconds }: Cost, aim?: number): Figure[] {
  const shared = { subject: `correcting the number of a decision with ${nameCount} names`, isHeadline: true };
  return [
    { ...shared, figure: "items read", value: items, unit: "count", ...(aim !== undefined && { aim }) },
    { ...shared, figure: "presses", value: presses, unit: "count" },
    { ...shared, figure: "processor time, without the database", value: cpuSeconds, unit: "s" },
  ];
}
