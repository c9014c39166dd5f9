import type { ListedAward, Remark } from "#schemas/earlier-awards/award-list.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { normaliseForSearch, normalisePersonName } from "#schemas/values/normalise-text.ts";
import type { ValidRow } from "./check-rows.rules.ts";

/** A valid row that is not on record. `mends` is the loaded row that it may be the correction of. */
export type OfferedRow = {
  readonly award: ListedAward;
  readonly remarks: readonly Remark[];
  readonly mends?: EarlierAward | undefined;
};

/** Rows that are saved only if the uploader ticks them. */
export type Tick = {
  readonly value: string;
  readonly awards: readonly ListedAward[];
  readonly mends: EarlierAward | undefined;
  readonly doubts: readonly Remark[];
  readonly isTicked: boolean;
};

export const tickField = "keep";

/** The one tick that answers all footnotes without a name. Nothing is saved without it. */
export const footnotesField = "footnotes";

/** More rows than this with one remark share a tick. */
const maxSingleTicks = 5;

export const selectDoubts = (remarks: readonly Remark[]): Remark[] => remarks.filter(({ isDoubtful }) => isDoubtful);

/** A register may note a revocation in a second row, so a row also takes the doubts of the others for its award. */
export function shareDoubts(rows: readonly ValidRow[]): (ValidRow & { readonly remarks: readonly Remark[] })[] {
  const toKey = ({ award: { organisationId, nominee, award, year } }: ValidRow) =>
    [organisationId, normalisePersonName(nominee), award, year].join(" ");
  const byAward = Map.groupBy(rows, toKey);
  return rows.map((one) => {
    const twins = (byAward.get(toKey(one)) ?? []).filter((other) => other !== one);
    return { ...one, remarks: [...one.row.remarks, ...twins.flatMap(({ row }) => selectDoubts(row.remarks))] };
  });
}

/** Lists one tick for each doubtful row. The rows under one heading, or many with one remark, share theirs. */
export function listTicks(
  offered: readonly OfferedRow[],
  answers: URLSearchParams,
  sha256: (text: string) => string,
): Tick[] {
  const asked = offered.filter(({ remarks, mends }) => mends !== undefined || selectDoubts(remarks).length > 0);
  const alike = [...Map.groupBy(asked, toTickKey).values()];
  const groups = alike.flatMap((rows) => (sharesTick(rows) ? [rows] : rows.map((row) => [row])));

  return groups.map((rows) => {
    const { mends, remarks = [] } = rows[0] ?? {};
    const awards = rows.map(({ award }) => award);
    const value = sha256(JSON.stringify([awards.map(({ sheet, row }) => [sheet, row]), mends?.id])).slice(0, 12);
    return { value, awards, mends, doubts: selectDoubts(remarks), isTicked: answers.getAll(tickField).includes(value) };
  });
}

/** Figures are left out, so that an unknown column of amounts is one question. */
function toTickKey({ award, remarks, mends }: OfferedRow): string {
  if (mends) return award.id;
  const toWords = ({ text, isHeading }: Remark) =>
    isHeading ? text : normaliseForSearch(text).replaceAll(/\d[\d.,/]+/gu, "#");
  return selectDoubts(remarks).map(toWords).join("\n");
}

const sharesTick = (rows: readonly OfferedRow[]): boolean =>
  rows.length > maxSingleTicks ||
  rows.every(({ remarks }) => selectDoubts(remarks).every(({ isHeading }) => isHeading));
