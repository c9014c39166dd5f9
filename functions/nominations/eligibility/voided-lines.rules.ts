import { isUnconfirmedAward, isVoided, toPastAward } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import type { PastAward } from "#schemas/registry/registry.ts";
import { selectEnteredHistory, selectNomineeHistory } from "#schemas/rules/award-history.rules.ts";
import { formatPastAwards } from "./new-nomination.rules.ts";

type Dossier = { readonly nominee: Pick<Nominee, "kind" | "name" | "namesake">; readonly earlierAwards: string };

/**
 * Finds the lines of `earlierAwards` that came from a record which no longer gives them to the nominee: an entry that
 * was refused, withdrawn or corrected, or an award that bore her name by mistake. `entries` are the unit's.
 */
export function findVoidedLines(
  { nominee, earlierAwards }: Dossier,
  unit: { readonly awards: readonly PastAward[]; readonly names: readonly string[] },
  entries: readonly EarlierAward[],
): string[] {
  const toLines = (awards: readonly PastAward[]) => formatPastAwards(awards).split("\n").filter(Boolean);
  const toOwnLines = (records: readonly PastAward[]) => toLines(selectEnteredHistory(nominee, records, unit));

  const standing = [
    ...toLines(selectNomineeHistory(nominee, unit.awards, unit.names)),
    ...toOwnLines(entries.filter(isUnconfirmedAward).map(toPastAward)),
  ];
  const voided = toOwnLines([...entries.filter(isVoided).map(toPastAward), ...unit.awards.flatMap(listMistakenRows)]);
  return [...new Set(earlierAwards.split("\n"))].filter((line) => voided.includes(line) && !standing.includes(line));
}

function listMistakenRows({ correctedTo: _correctedTo, formerNames = [], ...past }: PastAward): PastAward[] {
  return formerNames.filter(({ whose }) => whose === "another").map(({ name }) => ({ ...past, nominee: name }));
}
