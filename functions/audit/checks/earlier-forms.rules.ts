import { type DossierFile, maxFilesPerDocument } from "#schemas/files/dossier.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";

/*
 * A few hashed fields may change after an event has recorded their record. Each has few possible values, so an earlier
 * digest is checked against every form that the record may have had. All other fields stay bound to their first digest.
 */

/** Lists a file at every place in its document, turned in every way. */
export function listArrangements(file: DossierFile, files: readonly DossierFile[]): DossierFile[] {
  if (file.state !== "accepted") return [];
  // The upgrade to format 22 can give a paper more places than an upload may, but each of them has a record.
  const placeCount = Math.max(maxFilesPerDocument, files.filter(({ slot }) => slot === file.slot).length);
  const positions = Array.from({ length: placeCount }, (_, index) => index + 1);
  return [undefined, ...positions].flatMap((position) =>
    ([undefined, 90, 180, 270] as const).map((turned) => ({ ...file, position, turned })),
  );
}

/** An objection may be answered after the nomination has ended, which clears `objected`. */
export const listFormsWithObjection = (nomination: Nomination, events: readonly NominationEvent[]): Nomination[] =>
  events.flatMap(({ kind, at }) => (kind === "objected" ? [{ ...nomination, objected: at }] : []));

/**
 * Lists a nomination as it is and as it may have been before its alliance was merged. A merger moves it without an
 * event.
 */
export function listFormsBeforeMergers(
  nomination: Nomination,
  alliances: ReadonlyMap<string, Organisation>,
): Nomination[] {
  const predecessorsOf = (id: string) => organisationLineage(id, alliances).slice(1);
  const hasProvinceOfAlliance = alliances.get(nomination.allianceId)?.province === nomination.province;
  const homes = (hasProvinceOfAlliance ? predecessorsOf(nomination.allianceId) : []).map(({ id, province }) => ({
    allianceId: id,
    province,
  }));
  const owners = predecessorsOf(nomination.ownerId).map(({ id }) => ({ ownerId: id }));
  return [{}, ...homes].flatMap((home) => [{}, ...owners].map((owner) => ({ ...nomination, ...home, ...owner })));
}

/** The sweep sets and clears `lacksApprover` without an event, and recorded digests may include it. */
export function listFormsOfRefusal(nomination: Nomination): Nomination[] {
  if (!nomination.refusal) return [nomination];
  const { lacksApprover: _mark, ...refusal } = nomination.refusal;
  return [
    { ...nomination, refusal },
    { ...nomination, refusal: { ...refusal, lacksApprover: true } },
  ];
}
