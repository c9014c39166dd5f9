import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findAllianceManagerSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import {
  findConfirmerSeat,
  findJudgeSeat,
  type UnitScope,
} from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import { listAwardNames } from "#schemas/catalogue/award-names.ts";
import { grantedAwardCodes } from "#schemas/catalogue/awards.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation, PersonRole } from "#schemas/registry/registry.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { slugify } from "#schemas/values/normalise-text.ts";

/** Returns the seat with which the viewer sees and enters a unit's earlier awards. */
export const findEntrySeat = (viewer: Viewer, { unit, allianceId }: UnitScope): PersonRole | undefined =>
  findViewerSeat(viewer, ["officer"], unit.id) ?? findAllianceManagerSeat(viewer, allianceId);

/** An entry among the lines of its paper, named with its unit. */
export type PaperLine = { readonly entry: EarlierAward; readonly label: string; readonly mayConfirm: boolean };

/** What can be done with an entry. The names are the posted values of `action`. */
export type EntryAction = "send" | "confirm" | "refuse" | "withdraw";

/** Lists what a viewer who can see an entry may do with it now. */
export function listEntryActions(viewer: Judge, scope: UnitScope, entry: EarlierAward): readonly EntryAction[] {
  // A unit could otherwise choose its own name and award, or remove a row of the office's register.
  if ((entry.corrects ?? entry.listed) && !findAllianceManagerSeat(viewer, scope.allianceId)) return [];
  switch (entry.state) {
    case "draft":
      return ["send", "withdraw"];
    case "waiting":
      return findConfirmerSeat(viewer, scope, entry) ? ["confirm", "refuse"] : ["withdraw"];
    case "confirmed":
      // Otherwise a unit could remove the record of a once-only medal.
      return findJudgeSeat(viewer, scope, entry) ? ["withdraw"] : [];
    case "refused":
    case "withdrawn":
      return [];
  }
}

/** Returns the catalogue code if a typed name is one of the catalogue's, so that the award counts. */
export function resolveAwardName(name: string): string {
  const toKey = (text: string): string => slugify(text).replaceAll("y", "i");
  return grantedAwardCodes.find((code) => listAwardNames(code).some((known) => toKey(known) === toKey(name))) ?? name;
}

export const summariseEntry = (entry: EarlierAward, unit: Organisation): string =>
  `${entry.nominee}${entry.nomineeKind === "individual" ? `, ${unit.name}` : ""}: ${pastAwardTitle(entry, "vi")} năm ${entry.year}, Quyết định số ${entry.number} ngày ${formatShortDate(entry.date)} của ${entry.issuer}`;

/** Selects the waiting lines that one tick confirms with an entry. A correction has no such tick. */
export const selectConfirmable = ({ corrects }: EarlierAward, lines: readonly PaperLine[]): PaperLine[] =>
  corrects ? [] : lines.filter(({ mayConfirm }) => mayConfirm);

export const hasSameFacts = (a: EarlierAward, b: EarlierAward): boolean =>
  (["nominee", "namesake", "award", "year", "number", "date", "issuer"] as const).every((name) => a[name] === b[name]);
