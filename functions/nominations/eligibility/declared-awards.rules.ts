import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { formatPastAwards } from "./new-nomination.rules.ts";
import { pastAwardTitle } from "./past-awards.rules.ts";

export type RecordedAward = Pick<PastAward, "award" | "citation" | "revokedBy" | "year">;

/** A decision's number, such as `178/QĐ-LMHTXVN`. A date is none. */
export const decisionNumberPattern = /(?<![\d/])\d+[a-zA-Z]?(?:\/\d{4})?\/\p{L}[\p{L}\d-]*/u;

export const withoutListMark = (line: string): string => line.replace(/^\s*[-+•*]\s*/u, "").trim();

const saysNone = /^(?:khong|chua)(?: co)?\.?$/u;

/**
 * Returns the lines of a dossier's `earlierAwards` that name none of the recorded awards. A line names one by its year
 * together with its title or its decision's number.
 */
export function listDeclaredAwards(earlierAwards: string, recorded: readonly RecordedAward[]): string[] {
  const known = recorded.map((award) => ({
    year: new RegExp(`(?<![\\d/])${award.year}(?!\\d)`, "u"),
    title: normaliseForSearch(pastAwardTitle(award, "vi")),
    number: findDecisionNumber(award.citation ?? ""),
  }));
  return earlierAwards
    .split("\n")
    .map(withoutListMark)
    .filter((line) => {
      const text = normaliseForSearch(line);
      const cited = findDecisionNumber(line);
      const isRecorded = known.some(
        ({ year, title, number }) => year.test(line) && (text.includes(title) || (cited !== "" && cited === number)),
      );
      return text !== "" && !saysNone.test(text) && !isRecorded;
    });
}

/** Adds an entered award to a dossier's `earlierAwards`, in place of the lines that named it. */
export function withEnteredAward(earlierAwards: string, award: PastAward): string {
  const entered = formatPastAwards([award]);
  const lines = earlierAwards.split("\n");
  if (lines.includes(entered)) return earlierAwards;
  const others = lines.filter((line) => listDeclaredAwards(line, [award]).length > 0);
  return [...others, entered].join("\n");
}

export const withoutLines = (earlierAwards: string, omitted: readonly string[]): string =>
  earlierAwards
    .split("\n")
    .filter((line) => !omitted.includes(line))
    .join("\n");

const findDecisionNumber = (text: string): string => normaliseForSearch(decisionNumberPattern.exec(text)?.[0] ?? "");

/** A session stores this for hundreds of nominees. The dossier has the whole text. */
const maxSummaryChars = 400;

/** Joins the declared awards into one line of limited length. Empty if there are none. */
export function summariseDeclaredAwards(earlierAwards: string, recorded: readonly RecordedAward[]): string {
  const text = listDeclaredAwards(earlierAwards, recorded).join("; ");
  return text.length > maxSummaryChars ? `${text.slice(0, maxSummaryChars).toWellFormed()}…` : text;
}

/** The form that enters an earlier award for a dossier. */
export const declaredAwardsPath = ({ id, nominee }: Pick<Nomination, "id" | "nominee">): string =>
  `${routes.unitEarlierAwards(nominee.organisationId)}?nomination=${id}#add`;
