import { awardOf, type AwardCode } from "../../schemas/catalogue/awards.ts";
import type { Pledge, YearOfCampaign } from "../../schemas/pledge.ts";
import type { Organisation, Season } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { type NotPledged, registration, yearToPledge } from "./pledge.rules.ts";

type Unit = Pick<Organisation, "id" | "predecessors">;

/** Who nominates for what. */
type Intention = { readonly season: Season; readonly award: AwardCode; readonly owner: Unit };

/** What keeps a unit from nominating for an award of a season because it has not pledged for the year. */
export const pledgeObstacles =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async ({ season, award, owner }: Intention): Promise<readonly NotPledged[]> => {
    if (!awardOf(award).pledged) return [];
    const year = yearToPledge(await registry.campaignYears(), season, award);
    if (!year) return [];
    const pledges = await pledgesOf(registry, year, owner);
    if (pledges.some(({ signed }) => signed !== undefined)) return [];
    const own = pledges.find(({ organisationId }) => organisationId === owner.id);
    const state = registration(year, own, dayOf(clock.now()));
    return [{ kind: "not-pledged", year, unitId: owner.id, state }];
  };

/** What a unit, or an alliance that merged into it, pledged for the year of a season; undefined where it did not. */
export const pledgeFor =
  ({ registry }: Pick<World, "registry">) =>
  async (season: Season | undefined, owner: Unit | undefined): Promise<Pledge | undefined> => {
    if (season?.kind !== "annual" || !owner) return undefined;
    return (await pledgesOf(registry, season, owner)).find(({ signed }) => signed !== undefined);
  };

const pledgesOf = (
  registry: World["registry"],
  of: YearOfCampaign,
  owner: Unit,
): Promise<readonly Pledge[]> => registry.pledges(of, [owner.id, ...owner.predecessors]);
