import { replaceWordSymbols } from "#schemas/values/pasted-text.ts";
import { type FontStyle, loadTypeface } from "../drawing/type-face.ts";
import { lineSizeFor, measureText, splitGraphemes } from "../shaping/shape-text.ts";
import { countTermSyllables } from "./compound-terms.ts";

/** A run of text in one font style and size. */
export type TextRun = { readonly text: string; readonly style: FontStyle; readonly size: number };

export type MeasuredWord = TextRun & { readonly width: number; readonly spaced: boolean };

/** One line of text: its words, its natural width, and whether it ends the paragraph. */
export type TextLine = {
  readonly words: readonly MeasuredWord[];
  readonly width: number;
  readonly size: number;
  readonly last: boolean;
};

/**
 * Breaks text into lines at its line breaks and at spaces, without hyphenation. A word wider than the line is split
 * between characters.
 */
export const breakLines = (runs: readonly TextRun[], width: number, indent = 0): TextLine[] =>
  splitAtLineBreaks(runs)
    .map(splitIntoGroups)
    .filter((groups) => groups.length > 0)
    .flatMap((groups, index) => breakGroups(groups, width, index === 0 ? indent : 0));

function splitAtLineBreaks(runs: readonly TextRun[]): TextRun[][] {
  const lines: TextRun[][] = [[]];
  for (const run of runs)
    for (const [index, text] of run.text.split("\n").entries()) {
      if (index > 0) lines.push([]);
      lines.at(-1)?.push({ ...run, text });
    }
  return lines;
}

/** Words that must stay on one line. */
type WordGroup = readonly MeasuredWord[];

function breakGroups(groups: readonly WordGroup[], width: number, indent = 0): TextLine[] {
  const lines: MeasuredWord[][] = [];
  let line: MeasuredWord[] = [];
  let used = indent;

  for (const group of groups) {
    const space = line.length > 0 && group[0]?.spaced ? spaceWidth(group[0]) : 0;
    const groupWidth = lineWidth(group);
    if (line.length > 0 && used + space + groupWidth > width) {
      lines.push(line);
      line = [];
      used = 0;
    }
    for (const word of groupWidth > width - used ? splitLongWord(group, width - used) : [group]) {
      if (line.length > 0 && used + lineWidth(word) > width) {
        lines.push(line);
        line = [];
        used = 0;
      }
      used += (line.length > 0 && word[0]?.spaced ? spaceWidth(word[0]) : 0) + lineWidth(word);
      line.push(...word);
    }
  }
  if (line.length > 0) lines.push(line);
  return lines.map((words, index) => ({
    words,
    width: lineWidth(words),
    size: Math.max(...words.map(({ text, size }) => lineSizeFor(text, size))),
    last: index === lines.length - 1,
  }));
}

const spaceWidth = ({ style, size }: TextRun): number => loadTypeface(style).width(" ", size);

const lineWidth = (words: readonly MeasuredWord[]) =>
  words.reduce((total, word, index) => total + word.width + (index > 0 && word.spaced ? spaceWidth(word) : 0), 0);

/**
 * Splits runs into groups that must stay on one line. A group has several words where the style changes without a
 * space.
 */
function splitIntoGroups(runs: readonly TextRun[]): MeasuredWord[][] {
  const groups: MeasuredWord[][] = [];
  let afterSpace = true;
  for (const { text, style, size } of runs) {
    for (const part of toPrintable(text).split(/( +)/u)) {
      if (part === "") continue;
      if (part.startsWith(" ")) {
        afterSpace = true;
        continue;
      }
      const word = measureWord({ text: part, style, size }, afterSpace);
      if (afterSpace) groups.push([word]);
      else groups.at(-1)?.push(word);
      afterSpace = false;
    }
  }
  return groups;
}

const measureWord = (run: TextRun, spaced: boolean): MeasuredWord => ({
  ...run,
  spaced,
  width: measureText(run.text, run.style, run.size),
});

/** Normalises to NFC, turns line breaks into spaces and removes invisible characters. */
const toPrintable = (text: string) =>
  replaceWordSymbols(text)
    .normalize("NFC")
    .replace(/\p{Default_Ignorable_Code_Point}/gu, "")
    .replace(/[\p{Cc}\u1680\u2028\u2029\u205f\u3000]+/gu, " ");

const splitLongWord = (group: readonly MeasuredWord[], width: number): MeasuredWord[][] =>
  lineWidth(group) <= width
    ? [[...group]]
    : group.flatMap((word) => {
        const parts: MeasuredWord[][] = [];
        let text = "";
        let groupWidth = 0;
        for (const letter of splitGraphemes(word.text)) {
          const letterWidth = measureText(letter, word.style, word.size);
          if (text !== "" && groupWidth + letterWidth > width) {
            parts.push([{ ...word, text, width: groupWidth, spaced: word.spaced && parts.length === 0 }]);
            text = "";
            groupWidth = 0;
          }
          text += letter;
          groupWidth += letterWidth;
        }
        parts.push([{ ...word, text, width: groupWidth, spaced: word.spaced && parts.length === 0 }]);
        return parts;
      });

/**
 * Breaks centred text into lines of similar length, so that no single word is left under a long line. Dates and
 * compound terms are not split, and neither are clauses, unless that would add a line.
 */
export function breakBalancedLines(texts: readonly TextRun[], width: number): TextLine[] {
  const runs = texts.map((run) => withWholeDates(run, width));
  const words = splitIntoGroups(runs);
  const unjoined = breakGroups(words, width);
  if (unjoined.length < 2) return unjoined;

  const terms = joinTerms(words, width);
  const lineCount = breakGroups(terms, width).length;
  const fits = (groups: readonly WordGroup[]) =>
    groups.every((group) => lineWidth(group) <= width) && breakGroups(groups, width).length <= lineCount;
  const clauses = clauseEnds.map((end) => joinClauses(terms, end)).find(fits);
  return breakEvenly(clauses ?? terms, width);
}

/** In the order of preference: a comma, or else a dash too, which may stand inside a unit's name. */
const clauseEnds = [/,$/u, /(?:,|(?:^|\s)\p{Pd})$/u];

function joinClauses(groups: readonly WordGroup[], end: RegExp): WordGroup[] {
  const clauses: MeasuredWord[][] = [[]];
  for (const group of groups) {
    clauses.at(-1)?.push(...group);
    if (end.test(group.at(-1)?.text ?? "")) clauses.push([]);
  }
  return clauses.filter((clause) => clause.length > 0);
}

/** Breaks at the smallest width that adds no line. */
function breakEvenly(groups: readonly WordGroup[], width: number): TextLine[] {
  const full = breakGroups(groups, width);
  const widest = Math.max(...groups.map(lineWidth));
  let [tooNarrow, enough] = [0, width];
  while (enough - tooNarrow > 2) {
    const middle = (tooNarrow + enough) / 2;
    if (middle > widest && breakGroups(groups, middle).length === full.length) enough = middle;
    else tooNarrow = middle;
  }
  return breakGroups(groups, enough);
}

/** Joins the syllables of each compound term that fits on a line. */
function joinTerms(groups: readonly WordGroup[], width: number): WordGroup[] {
  const syllables = groups.map((group) => group.map(({ text }) => text).join(""));
  const joined: WordGroup[] = [];
  for (let at = 0; at < groups.length;) {
    const count = countTermSyllables(syllables, at);
    const parts = groups.slice(at, at + count);
    joined.push(...(lineWidth(parts.flat()) <= width ? [parts.flat()] : parts));
    at += count;
  }
  return joined;
}

/**
 * Inserts non-breaking spaces: a date split across lines is easily misread, and a line starting with a dash looks like
 * a list item.
 */
const withWholeDates = (run: TextRun, width: number): TextRun => ({
  ...run,
  text: run.text
    .replace(datePattern, (text) =>
      loadTypeface(run.style).width(text, run.size) > width ? text : text.replaceAll(" ", "\u00a0"),
    )
    .replaceAll(" - ", "\u00a0- "),
});

const datePattern = /ngày \d{1,2} tháng \d{1,2} năm \d{4}/gu;
