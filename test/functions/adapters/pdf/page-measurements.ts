import type { Area, RenderedChar, RenderedPage } from "./render-pages.ts";

/** A line of text with its bounding box on a rendered page. */
export type Line = RenderedPage["lines"][number];

/**
 * Finds the line that starts with `start`; `order` selects among several matches. Throws if there
 * is none.
 */
export const findLine = (page: RenderedPage, start: string, order = 0): Line => {
  const found = page.lines.filter(({ text }) => text.trim().startsWith(start)).at(order);
  if (!found) throw new Error(`no line begins with ${start}`);
  return found;
};

/** Returns the non-whitespace characters on a line. */
export const lettersOn = ({ letters }: RenderedPage, { left, top, right, bottom }: Line) =>
  letters.filter(
    (letter: RenderedChar) =>
      letter.text.trim() !== "" &&
      letter.top > top - 0.5 &&
      letter.bottom < bottom + 0.5 &&
      letter.left > left - 0.5 &&
      letter.right < right + 0.5,
  );

/** Returns the horizontal centre of an area. */
export const centreX = ({ left, right }: Area): number => (left + right) / 2;
export const widthOf = ({ left, right }: Area): number => right - left;

/** Returns the bounds of a line's underline: the ink between 0.3 and 2 mm below the line. */
export const findUnderline = (page: RenderedPage, line: Area): Area => {
  const below = { top: line.bottom + 0.3, bottom: line.bottom + 2 };
  const rule = page.bounds({ left: line.left - 3, right: line.right + 3, ...below });
  if (!rule) throw new Error("there is no rule");
  return rule;
};

/**
 * Returns a decision's body lines per page, from the first legal basis to the end of the last
 * article (`Điều`).
 */
export const bodyLines = (pages: readonly RenderedPage[]): readonly (readonly Line[])[] => {
  const lines = pages.map((page) => page.lines.filter(({ top, bottom }) => top > 19 && bottom < 280));
  const all = lines.flat();
  const first = all.findIndex(({ text }) => text.trim().startsWith("Căn cứ"));
  const last = all.findIndex(({ text }) => text.trim().endsWith("./."));
  const body = new Set(all.slice(first, last + 1).filter(({ text }) => !centredHeading.test(text)));
  return lines.map((pageLines) => pageLines.filter((line) => body.has(line)));
};

/** Matches the centred heading between the legal bases and the articles. */
const centredHeading = /^(QUYẾT ĐỊNH:)\s*$/u;
