import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Competence } from "#schemas/catalogue/competences.ts";
import { buildLegalRegister, selectLegalRows } from "#schemas/law/legal-register.rules.ts";
import type { LegalChange } from "#schemas/law/legal-register.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { isInForce } from "#schemas/values/dates.ts";

/** The award is not the Alliance's to grant. `competences` says whose it is. */
export type CompetenceObstacle = {
  readonly kind: "granted-by-others";
  readonly award: AwardCode;
  readonly competences: readonly Competence[];
};

type CompetenceInput = {
  readonly season: Pick<Season, "openToCooperatives">;
  readonly award: AwardCode;
  readonly owner: Pick<Organisation, "kind">;
  readonly legalChanges?: readonly LegalChange[];
};

/** Returns the powers to grant an award within an organisation on a day. */
export const findCompetences = (
  { award, owner, legalChanges = [] }: Omit<CompetenceInput, "season">,
  day: LocalDate,
): readonly Competence[] =>
  selectLegalRows(buildLegalRegister(legalChanges), "competence").filter(
    (row) => row.awards.includes(award) && row.within.includes(owner.kind) && isInForce(row, day),
  );

/**
 * Returns an obstacle if only other offices grant the award and the season makes no exception. Checked when a
 * nomination is started, not when it is submitted, so that open ones continue.
 */
export function competenceObstacles(proposal: CompetenceInput, day: LocalDate): readonly CompetenceObstacle[] {
  const { season, award } = proposal;
  const inForce = findCompetences(proposal, day);
  const isOffered =
    inForce.length === 0 ||
    inForce.some(({ grantor }) => grantor === "alliance") ||
    season.openToCooperatives?.includes(award) === true;
  return isOffered ? [] : [{ kind: "granted-by-others", award, competences: inForce }];
}

/** Returns the obstacle to an award if none of a user's organisations may nominate for it. */
export function findSharedCompetenceObstacle(
  proposal: Omit<CompetenceInput, "owner">,
  owners: readonly CompetenceInput["owner"][],
  day: LocalDate,
): CompetenceObstacle | undefined {
  const perOwner = owners.map((owner) => competenceObstacles({ ...proposal, owner }, day));
  return perOwner.every((obstacles) => obstacles.length > 0) ? perOwner.flat()[0] : undefined;
}
