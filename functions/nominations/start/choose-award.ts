import { findPledgeObstacles } from "#functions/campaigns/find-pledge.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { getAward, isAwardCode } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Campaign, Organisation, PersonRole, Season } from "#schemas/registry/registry.ts";
import { isOfferedTo } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findLastDay } from "../achievement-report/assisted-writing/paper-copy.rules.ts";
import { findSharedCompetenceObstacle } from "../eligibility/competence.rules.ts";
import { type NominationObstacle, seasonObstacles, unitObstacles } from "../eligibility/eligibility.rules.ts";
import { placeOwners } from "../eligibility/offered-awards.ts";
import { ChooseAwardPage } from "./choose-award.page.tsx";

/** Shows the open seasons with the awards that the user's organisations may nominate for. */
export const chooseAward = async (
  deps: Pick<Deps, "clock" | "registry">,
  { pageContext, query }: SignedInRequest,
  seats: readonly PersonRole[],
  unit: string | undefined,
): Promise<Reply> =>
  htmlReply(pageContext, ChooseAwardPage, {
    ...(await loadOfferedSeasons(deps, seats, unit)),
    unit,
    isReviewer: seats.some(({ role }) => role === "reviewer"),
    organisation: query.get("organisation") ?? undefined,
    today: toLocalDate(deps.clock.now()),
  });

/** Loads the seasons that still take a draft, each with the awards that the user's organisations are offered. */
export async function loadOfferedSeasons(
  deps: Pick<Deps, "clock" | "registry">,
  seats: readonly PersonRole[],
  unit: string | undefined,
) {
  const { registry, clock } = deps;
  const day = toLocalDate(clock.now());

  const [organisations, national, legalChanges] = await Promise.all([
    loadOwners(registry, seats, unit),
    registry.listSeasons(),
    registry.listLegalChanges(),
  ]);
  const [owners, campaigns] = await Promise.all([
    placeOwners(deps, organisations),
    registry.findCampaignsForSeasons(national),
  ]);
  const provincial = await loadProvincialSeasons(
    registry,
    owners.flatMap(({ allianceId }) => allianceId ?? []),
  );

  const seasons = [...provincial, ...national]
    .map((season) => ({
      ...season,
      awards: season.awards
        .filter(isAwardCode)
        .filter((award) => day <= findLastDay(season, award, unit !== undefined))
        .filter((award) => owners.some((owner) => isOfferedTo(season, award, owner))),
    }))
    .filter(({ awards }) => awards.length > 0);

  const ended = owners.map((owner) => unitObstacles(owner, day));
  // Block the user only if all their organisations have ended.
  const [blockedBy] = ended.every((obstacles) => obstacles.length > 0) ? ended.flat() : [];

  const campaignOf = ({ campaignId }: Season): Campaign | undefined => campaigns.find(({ id }) => id === campaignId);
  return {
    blockedBy,
    seasons: await mapInBatches(seasons, async (season) => {
      // Awards past their last day were filtered out above, so today is passed as the last day.
      const obstacles = seasonObstacles({ season, campaign: campaignOf(season), lastDay: day }, day);
      const isOpen = obstacles.length === 0;
      return {
        season,
        obstacles,
        grantedByOthers: season.awards.flatMap(
          (award) => findSharedCompetenceObstacle({ season, award, legalChanges }, owners, day) ?? [],
        ),
        unpledged: isOpen ? await findSharedPledgeObstacles(deps, season, owners) : [],
      };
    }),
  };
}

async function loadProvincialSeasons(registry: Registry, allianceIds: readonly string[]) {
  const provincialIds = [...new Set(allianceIds)].filter((id) => id !== nationalAllianceId);
  return (await mapInBatches(provincialIds, (id) => registry.listSeasons(id))).flat();
}

/** Returns the pledge obstacles if none of the organisations can nominate for the titles of the season's year. */
async function findSharedPledgeObstacles(
  deps: Pick<Deps, "clock" | "registry">,
  season: Season,
  owners: readonly Organisation[],
): Promise<readonly NominationObstacle[]> {
  const award = season.awards.filter(isAwardCode).find((code) => getAward(code).pledged);
  if (!award) return [];
  const perOwner = await mapInBatches(owners, (owner) => findPledgeObstacles(deps, { season, award, owner }));
  return perOwner.every((obstacles) => obstacles.length > 0) ? perOwner.flat() : [];
}

/** Loads the organisations for which the user nominates: their own, or the one they write for. */
export const loadOwners = (
  registry: Registry,
  seats: readonly PersonRole[],
  unit: string | undefined,
): Promise<readonly Organisation[]> =>
  registry.findOrganisations(unit === undefined ? seats.map(({ organisationId }) => organisationId) : [unit]);
