import type { CampaignYear } from "../../../schemas/pledge.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { findRegistered } from "./find-registered.ts";
import { type AllianceRow, RegisteredPage } from "./registered.page.tsx";

const dependencies = [providers.clock, providers.registry];

/** Who has registered for a campaign: how many by alliance, and the units of one alliance with their targets. */
export const showRegistered =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: SignedInVisit): Promise<Reply> => {
    const { years, year, alliance, alliances } = await findRegistered(world)(viewer, query);
    const sent = query.get("asked") ?? "";
    const props = {
      frame,
      years,
      year,
      today: dayOf(world.clock.now()),
      asked: /^\d{1,4}$/.test(sent) ? Number(sent) : undefined,
    };
    if (!year) return show(RegisteredPage({ ...props, shown: { rows: [] } }));
    if (alliance) {
      const cursor = query.get("after") ?? undefined;
      const { items, next } = await world.registry.pledgesIn(year, alliance.id, cursor);
      return show(RegisteredPage({ ...props, shown: { alliance, pledges: items, next } }));
    }
    const only = alliances === "all" ? undefined : alliances.map(({ id }) => id);
    return show(RegisteredPage({ ...props, shown: { rows: await byAlliance(world, year, only) } }));
  };

/** Every alliance that was asked, or of which somebody registered. */
const byAlliance = async (
  { registry }: Pick<World, "registry">,
  year: CampaignYear,
  only: readonly string[] | undefined,
): Promise<AllianceRow[]> => {
  const [clusters, sums] = await Promise.all([
    registry.clusters(year.year),
    registry.pledgeSums(year),
  ]);
  const all = [
    ...clusters.flatMap(({ members }) => members),
    ...sums.map(({ allianceId }) => allianceId),
  ];
  const ids = only ?? [...new Set(all)];
  const [bodies, own] = await Promise.all([
    registry.organisations(ids),
    registry.pledges(year, ids),
  ]);
  return bodies
    .toSorted((one, two) => one.name.localeCompare(two.name, "vi"))
    .map((alliance) => ({
      alliance,
      own: own.find(({ organisationId }) => organisationId === alliance.id),
      pledged: sums.find(({ allianceId }) => allianceId === alliance.id)?.pledged ?? 0,
    }));
};

export const handler = page({
  name: "show-registered",
  for: "signed-in",
  run: inject(dependencies, showRegistered),
});
