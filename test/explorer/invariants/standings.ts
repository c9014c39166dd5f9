import { grantedAs } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { awardRowStanding, awardStanding, isListedEntry } from "#schemas/rules/award-standing.rules.ts";
import type { World } from "../world/world.ts";

function findRows({ records }: World, { id, nominee, provinceSubmission }: Nomination, name: string) {
  if (!provinceSubmission || records.all("pastAward").some(({ dossier }) => dossier?.id === id))
    return records.all("pastAward").filter(({ dossier }) => dossier?.id === id);
  return records
    .all("earlierAward")
    .filter((entry) => (isListedEntry(entry) || entry.isInRegistryFile) && entry.state !== "withdrawn")
    .filter((entry) => entry.source?.submissionId === provinceSubmission.id)
    .filter((entry) => entry.organisationId === nominee.organisationId && entry.namesake === nominee.namesake)
    .filter((entry) => nominee.kind === "collective" || entry.nominee === name);
}

/** A dossier that was awarded has a row in the register, and both give the same name, award, standing and grantor's number. */
export function checkStandings(world: World) {
  for (const dossier of world.records.all("nomination")) {
    const { state, name, award, paper } = awardStanding(dossier);
    if (state !== "held" && state !== "revoked") continue;
    const rows = findRows(world, dossier, name).map(awardRowStanding);
    // A paper prints the name that a unit has on its day, and the dossier keeps the submitted one.
    const mayBeRenamed = dossier.nominee.kind === "collective" && !dossier.correction;
    const agrees = rows.some(
      (row) =>
        (row.state === "revoked") === (state === "revoked") &&
        row.award === grantedAs(award) &&
        (!dossier.grantorAnswer || row.paper?.number === paper?.number) &&
        (mayBeRenamed || row.name === name),
    );
    if (!agrees)
      world.fail(
        "the register agrees with the dossier",
        state,
        `${dossier.id} says ${name}, ${award}, ${state}, but its rows say ${JSON.stringify(rows)}`,
      );
  }
}
