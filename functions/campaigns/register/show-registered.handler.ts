import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { CampaignYear } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { cooperativeKinds } from "#schemas/rules/award-history.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { compareAlliances, compareUnitNames } from "#schemas/values/name-order.ts";
import { type AllianceRow, RegisteredPage } from "./registered.page.tsx";
import { hasEndedBefore, resolveRegistrationScope } from "./registration-scope.ts";

const dependencies = [providers.clock, providers.registry];

/** Shows a campaign year's registrations: counts per alliance, or one alliance's units with their targets. */
export async function showRegistered(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, viewer, query }: SignedInRequest,
): Promise<Reply> {
  const { years, year, alliance, alliances } = await resolveRegistrationScope(deps, viewer, query);
  const sent = query.get("asked") ?? "";
  const props = {
    years,
    year,
    today: toLocalDate(deps.clock.now()),
    sentCount: /^\d{1,4}$/.test(sent) ? Number(sent) : undefined,
  };
  if (!year) return htmlReply(pageContext, RegisteredPage, { ...props, view: { rows: [] } });
  if (alliance) {
    const cursor = query.get("after") ?? undefined;
    const [{ items, next }, unpledged] = await Promise.all([
      deps.registry.listPledgesByAlliance(year, alliance.id, cursor),
      isInForce(alliance, props.today)
        ? listUnpledged(deps, year, alliance, query.get("unpledged") ?? undefined)
        : undefined,
    ]);
    const pledges = items.toSorted((a, b) => compareUnitNames(a.name, b.name));
    return htmlReply(pageContext, RegisteredPage, { ...props, view: { alliance, pledges, next, unpledged } });
  }
  const onlyIds = alliances === "all" ? undefined : alliances.map(({ id }) => id);
  return htmlReply(pageContext, RegisteredPage, {
    ...props,
    view: { rows: await loadAllianceRows(deps, year, onlyIds, pageContext.ownAlliance?.province) },
  });
}

/** Lists those of one page of a province's active units that have signed no pledge, themselves or by a predecessor. */
async function listUnpledged(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  year: CampaignYear,
  { province }: Organisation,
  cursor: string | undefined,
): Promise<Page<Organisation>> {
  const page = await registry.listOrganisationsPage(province, toLocalDate(clock.now()), cursor);
  const units = page.items.filter(({ kind }) => cooperativeKinds.includes(kind));
  const listIds = ({ id, predecessors }: Organisation) => [id, ...predecessors];
  const pledges = await registry.findPledges(year, units.flatMap(listIds));
  const signedIds = new Set(pledges.filter(({ signed }) => signed).map(({ organisationId }) => organisationId));
  return { ...page, items: units.filter((unit) => !listIds(unit).some((id) => signedIds.has(id))) };
}

/** Loads one row per alliance that was invited or has a registered unit, or per id in `onlyIds` if given. */
async function loadAllianceRows(
  { registry }: Pick<Deps, "registry">,
  year: CampaignYear,
  onlyIds: readonly string[] | undefined,
  ownProvince: string | undefined,
): Promise<AllianceRow[]> {
  const [invitedIds, sums] = await Promise.all([
    ownProvince === undefined
      ? registry.listClusters(year.year).then((clusters) => clusters.flatMap(({ members }) => members))
      : registry.listAlliances().then((all) => all.flatMap(({ id, province }) => (province === ownProvince ? id : []))),
    registry.listPledgeSums(year),
  ]);
  const ids = onlyIds ?? [...new Set([...invitedIds, ...sums.map(({ allianceId }) => allianceId)])];
  const [alliances, own] = await Promise.all([registry.findOrganisations(ids), registry.findPledges(year, ids)]);
  return alliances
    .toSorted(compareAlliances)
    .map((alliance) => ({
      alliance,
      own: own.find(({ organisationId }) => organisationId === alliance.id),
      pledged: sums.find(({ allianceId }) => allianceId === alliance.id)?.pledged ?? 0,
    }))
    .filter((row) => row.own !== undefined || row.pledged > 0 || !hasEndedBefore(row.alliance, year));
}

export const handler = page({
  name: "show-registered",
  for: audiences.provinceManagers,
  run: inject(dependencies, showRegistered),
});
