import { type AttributeReader, copyCellText, isTrue } from "./stream-xml.ts";
import type { TableBudget } from "./table-limits.ts";

/** A part of a cell's text. One without a font of its own (`struck` is undefined) takes the cell's. */
export type TextRun = { readonly text: string; readonly struck: boolean | undefined };

/** Text without fonts is a plain string, which needs less memory. */
export type RichText = string | readonly TextRun[];

/** Reads a `<strike>` element, which is on unless its value says otherwise. */
export const isStrikeOn = (attribute: AttributeReader): boolean => isTrue(attribute("val") ?? "1");

/** Collects the runs of shared or inline strings. `take` returns those since its last call. */
export function createRunCollector(budget: TableBudget) {
  let runs: TextRun[] = [];
  let struck: boolean | undefined;
  return {
    open: (name: string, attribute: AttributeReader): void => {
      if (name === "rPr" || name === "strike") struck = name === "strike" && isStrikeOn(attribute);
    },
    close: (name: string, text: string, parent: string): void => {
      if (name === "r") struck = undefined;
      // `rPh` holds Japanese phonetic guides, which are not cell text.
      if (name !== "t" || parent === "rPh") return;
      budget.spendText(text);
      if (runs.push({ text: copyCellText(text), struck }) > 1) budget.zip.spend();
    },
    take: (): RichText => {
      const taken = runs;
      runs = [];
      return taken.some((run) => run.struck !== undefined) ? taken : joinRuns(taken);
    },
  };
}

export const joinRuns = (runs: readonly TextRun[]): string => runs.map(({ text }) => text).join("");
