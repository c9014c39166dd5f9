import { mentionsRefusal } from "#functions/platform/pure/tables/remarks/plain-refusals.ts";
import { normaliseForMatch, normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { hintsAtRefusal } from "../awardee-rows/refusal-words.rules.ts";
import { isVerdictColumn } from "../awardee-rows/remarks.rules.ts";
import { readMarkedLine, splitLines } from "./list-lines.rules.ts";

/** A line without its remark. That of a footnote is empty. */
type RemarkedLine = { readonly remark: string; readonly line: string };

/** One question that stops the list until it is answered. `keep` and `drop` are the answers of its `field`. */
export type RemarkChoice = {
  readonly field: string;
  readonly keep: string;
  readonly drop: string;
  readonly lines: readonly [RemarkedLine, ...RemarkedLine[]];
};

type Hasher = (text: string) => string;

const fieldPrefix = "keep";
const dropMark = "drop";

/** She can move and delete lines before she sends her answers, so a line's number would pass an answer to another. */
const toKey = (line: string, sha256: Hasher): string => sha256(line.trim()).slice(0, 12);

/** A shared answer holds the key of each line, so that it still covers the others if she edits one. */
const keySeparator = "-";

/** Lists one choice for each remark in square brackets. Mild remarks that differ only in their digits share one. */
export function listRemarkChoices(text: string, sha256: Hasher): RemarkChoice[] {
  const marked = [...new Set(splitLines(text).map((line) => line.trim()))].flatMap((written) => {
    const { remark, rest } = readMarkedLine(written);
    return remark === undefined ? [] : { key: toKey(written, sha256), remarked: { remark, line: rest } };
  });
  const groups = Map.groupBy(marked, ({ key, remarked: { remark, line } }) =>
    line === "" || mayRefuse(remark) ? key : `[${withoutDigits(remark)}]`,
  );

  // A choice for hundreds of lines fills many screens, and would hide those below it.
  const ordered = [...groups.values()].toSorted((one, other) => Number(one.length > 1) - Number(other.length > 1));
  return ordered.flatMap((group, index): RemarkChoice[] => {
    const [first, ...others] = group.map(({ remarked }) => remarked);
    const keep = group.map(({ key }) => key).join(keySeparator);
    return first
      ? [{ field: `${fieldPrefix}-${index + 1}`, keep, drop: dropMark + keep, lines: [first, ...others] }]
      : [];
  });
}

/** Dates and phone numbers are grouped in many ways. */
const withoutDigits = (remark: string): string => normaliseForMatch(remark).replaceAll(/\+?\d[\d ./-]*/gu, "0");

/** The end of a remark that was cut is unknown, and so is the meaning of a star or a question mark. */
const unknownMeaning = /…$|[*?]/u;

/** A remark may join several cells, each after its heading. */
function mayRefuse(remark: string): boolean {
  if (unknownMeaning.test(remark) || /\b(?:khong|chua|ko)\b/u.test(normaliseForSearch(remark))) return true;
  const hints = (part: string) => hintsAtRefusal(part, "proposal") || mentionsRefusal(part, "staff");
  return remark.split(/ · |: /u).some((part) => hints(part) || isVerdictColumn(part));
}

/** Removes the answered remarks from their lines, and empties the lines that she dropped. */
export function applyRemarkAnswers(text: string, form: URLSearchParams, sha256: Hasher): string {
  const isKeptByKey = readAnswers(form);
  if (isKeptByKey.size === 0) return text;

  const lines = splitLines(text).map((line) => {
    const { remark, rest } = readMarkedLine(line);
    const isKept = remark === undefined ? undefined : isKeptByKey.get(toKey(line, sha256));
    if (isKept === undefined) return line;
    return isKept ? rest : "";
  });
  return lines.slice(0, lines.findLastIndex((line) => line !== "") + 1).join("\n");
}

function readAnswers(form: URLSearchParams): ReadonlyMap<string, boolean> {
  const answers = [...form].flatMap(([field, answer]) => (field.startsWith(fieldPrefix) ? answer : []));
  return new Map(
    answers.flatMap((answer) => {
      const keys = answer.replace(dropMark, "").split(keySeparator);
      return keys.map((key) => [key, !answer.startsWith(dropMark)] as const);
    }),
  );
}
