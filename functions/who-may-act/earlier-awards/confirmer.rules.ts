import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findAllianceManagerSeat, findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { isAllianceOwnEntry } from "#schemas/earlier-awards/confirming-province.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Organisation, PersonRole } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isNationalUnit } from "#schemas/rules/registry/national-unit.rules.ts";
import { type Case, isOwnDeskCase, type Judge } from "#schemas/rules/registry/own-case.rules.ts";

/** An organisation and the alliance that is responsible for it today. */
export type UnitScope = { readonly unit: Organisation; readonly allianceId: string | undefined };

/** Returns the seat that oversees an entry. */
export const findOverseerSeat = (viewer: Viewer, scope: UnitScope, entry: EarlierAward): PersonRole | undefined =>
  isAllianceOwnEntry(scope.unit, entry) ? findDeskSeat(viewer) : findAllianceManagerSeat(viewer, scope.allianceId);

export const toEntryCase = (entry: EarlierAward, unit: Organisation): Case => ({
  nominee: { kind: entry.nomineeKind, name: entry.nominee, organisationId: entry.organisationId },
  correctedName: entry.corrects?.before.name,
  ownerId: unit.id,
  allianceId: isNationalUnit(unit) ? nationalAllianceId : undefined,
});

export const findJudgeSeat = (viewer: Judge, scope: UnitScope, entry: EarlierAward): PersonRole | undefined =>
  isOwnDeskCase(toEntryCase(entry, scope.unit), viewer) ? undefined : findOverseerSeat(viewer, scope, entry);

/**
 * Returns the seat with which the viewer may confirm or refuse an entry. They must be independent of its authors, who
 * include the recorder of a corrected line that nobody else has checked.
 */
export const findConfirmerSeat = (viewer: Judge, scope: UnitScope, entry: EarlierAward): PersonRole | undefined =>
  [entry.entered, entry.sent, entry.corrects?.recorder].every(
    (act) => !act || areIndependent(act.by, viewer.person, act.at),
  )
    ? findJudgeSeat(viewer, scope, entry)
    : undefined;
