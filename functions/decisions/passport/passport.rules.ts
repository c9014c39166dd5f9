import type { PastAward } from "../../../schemas/registry.ts";
import { citedPath } from "../../../schemas/rules/decision-number.rules.ts";
import { dayInWords } from "../../../schemas/values/dates.ts";

/** The decision behind an award: as it is cited, and where anybody may check one that was issued here. */
export const decisionOf = ({
  citation = "",
  decidedHere,
}: Pick<PastAward, "citation" | "decidedHere">): {
  readonly cited: string;
  readonly path?: string;
} => {
  const [, number, day] = /^(.+), (\d{4}-\d{2}-\d{2})$/u.exec(citation) ?? [];
  if (number === undefined || day === undefined) return { cited: citation };
  const cited = `${number}, ${dayInWords(day)}`;
  return decidedHere === true ? { cited, path: citedPath(number, day) } : { cited };
};
