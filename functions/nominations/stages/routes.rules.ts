import { getAward, type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination, PlannedStage } from "#schemas/nominations/nomination.ts";
import type { Organisation, OrganisationKind, Season, SeasonKind } from "#schemas/registry/registry.ts";

export type StageRouteInput = {
  readonly award: AwardCode;
  readonly season: SeasonKind;
  /** Kind of the nominating organisation. */
  readonly owner: OrganisationKind;
};

/** Returns a nomination's route: the one fixed at submission, or for a draft the one it would get now. */
export const getStageRoute = (
  { award, route }: Pick<Nomination, "award" | "route">,
  season: Pick<Season, "kind">,
  owner: Pick<Organisation, "kind">,
): readonly StageName[] =>
  route.length > 0 ? route.map(({ name }) => name) : planStageRoute({ award, season: season.kind, owner: owner.kind });

/** Plans the stages for an award, season and organisation kind, in order. */
export const planStageRoute = (input: StageRouteInput): StageName[] =>
  getAward(input.award).routes[input.season].filter((stage) => !skippedStages(input).includes(stage));

/**
 * A national unit has no province, and a provincial alliance does not review its own dossier. What a province proposes
 * to another grantor never passes the national bodies.
 */
function skippedStages({ award, owner }: StageRouteInput): readonly StageName[] {
  if (owner === "unit" || owner === "national-alliance") return ["province-review", "cluster-vote"];
  const national: readonly StageName[] = isNationalAward(award) ? [] : ["appraisal", "council-vote"];
  return owner === "provincial-alliance" ? ["province-review", ...national] : national;
}

export const hasCouncilVote = (route: readonly PlannedStage[]): boolean =>
  route.some(({ name }) => name === "council-vote");
