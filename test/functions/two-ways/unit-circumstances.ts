import type { RegistryRows } from "#functions/ports/registry/registry.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { StoredFixture } from "#test/support/stored-fixture.ts";

/** What can happen to a unit, and to the record of its nominee, while a dossier is under way. */
export function unitCircumstances(deps: StoredFixture, organisationId: string, nominee: string, award: string) {
  const save = (rows: RegistryRows) =>
    deps.registry.saveEdit(rows, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  const load = (past: object) => deps.importRegistryFile(RegistryFile.parse({ pastAwards: [past] }));
  const correct = async (facts: Partial<Organisation>) =>
    save({ organisations: [{ ...(await deps.registry.findOrganisation(organisationId))!, ...facts }] });
  const earlier = { organisationId, nominee, award, citation: "12/QĐ-LMHTXVN" };
  return {
    awardedEarlier: () => load({ ...earlier, year: 2019 }),
    awardRevoked: () => load({ ...earlier, year: 2018, revokedBy: "30/QĐ-LMHTXVN" }),
    unitRenamed: () => correct({ name: "HTX Tân Tiến" }),
    unitEnded: () => correct({ until: "2022-10-09" }),
    yearHasTurned: () => {
      deps.setNow("2022-12-31T17:30:00.000Z");
    },
  };
}
