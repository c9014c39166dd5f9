import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

/** These are not read from the catalogue, so that a wrong row there is found. */
const lifeAward = "MEDAL_COOP";
const yearAwards = /^(FLAG_(VCA|PROVINCE)$|FIGHTER_|WORKER_|TEAM_)/u;

function keyOf({ records }: World, { seasonId, award, nominee }: Nomination) {
  const season = records.find("season", seasonId);
  const isYearly = yearAwards.test(award) && season?.kind === "annual";
  const period = award === lifeAward ? "life" : isYearly ? season.year : seasonId;
  const unit = records.find("organisation", nominee.organisationId);
  const isUnit = nominee.kind === "collective" && [unit?.name, ...(unit?.calledBefore ?? [])].includes(nominee.name);
  return [period, award, nominee.organisationId, isUnit ? "" : nominee.name, nominee.namesake].join();
}

const isLive = ({ state, ending = "decided", amended, grantorAnswer, correction, voidedGrantId }: Nomination) =>
  state !== "draft" &&
  ["decided", "proposed"].includes(ending) &&
  amended?.act !== "revoke" &&
  (!grantorAnswer || (correction ?? grantorAnswer).award !== undefined) &&
  voidedGrantId === undefined;

/** Within an award's scope, a nominee has at most one dossier that is under way or awarded, under any of its names. */
export function checkDuplicates(world: World, changes: readonly Change[]) {
  const { records, fail } = world;
  for (const { kind, after } of changes) {
    if (kind !== "nomination" || !isLive(after)) continue;
    const twin = records
      .all("nomination")
      .find((one) => one.id !== after.id && isLive(one) && keyOf(world, one) === keyOf(world, after));
    if (twin)
      fail(
        "a nominee counts once",
        after.nominee.kind,
        `${twin.id} and ${after.id} both propose ${after.nominee.name} for ${after.award}`,
      );
  }
}
