import * as providers from "#functions/adapters/providers.ts";
import { findVotingYear, suggestAwardYear } from "#functions/campaigns/award-year.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { selectListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findVacancies } from "#functions/work/registry/vacancies.rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadRoles } from "../seats/list/load-roles.ts";
import { readRoleFilter } from "../seats/list/role-filter.rules.ts";
import { loadCalendar } from "./load-calendar.ts";
import { loadPendingProposals } from "./load-proposals.ts";
import { buildClustersView, readYear } from "./registry-view.rules.ts";
import {
  AuthorityPage,
  CampaignsPage,
  ClustersPage,
  MergersPage,
  ProposalsPage,
  RegulationsPage,
  RolesPage,
  SeasonsPage,
} from "./sections.page.tsx";

const dependencies = [providers.clock, providers.registry, providers.seatChanges];

type ShowSection = (deps: DepsFrom<typeof dependencies>, request: SignedInRequest, day: LocalDate) => Promise<Reply>;

const newestFirst = <Item extends { readonly from: string }>(items: readonly Item[]): Item[] =>
  items.toSorted((a, b) => b.from.localeCompare(a.from));

const sections: Readonly<Record<string, ShowSection>> = {
  roles: async ({ registry }, { pageContext, query }, day) => {
    const filter = readRoleFilter(query);
    const [{ roles, hasMoreRoles, alliances }, seats, clusters] = await Promise.all([
      loadRoles(registry, filter, day),
      registry.listNonOfficerSeats(day),
      suggestAwardYear({ registry }, day).then((year) => registry.listClusters(year)),
    ]);
    const ownProvince = pageContext.ownAlliance?.province;
    const vacancies = findVacancies({ day, seats, clusters, alliances, ownProvince });
    return htmlReply(pageContext, RolesPage, {
      filter,
      roles: selectListPage(roles, query),
      hasMoreRoles,
      vacancies,
    });
  },
  seasons: async ({ registry }, { pageContext, query }, day) => {
    const { seasons, campaigns } = await loadCalendar(registry);
    return htmlReply(pageContext, SeasonsPage, {
      day,
      page: selectListPage(seasons, query),
      campaigns,
    });
  },
  clusters: async ({ registry }, { pageContext, query }, day) => {
    const seasons = await registry.listSeasons();
    const year = readYear(query) ?? (await findVotingYear({ registry }, day));
    const [clusters, previousClusters, alliances] = await Promise.all([
      registry.listClusters(year),
      registry.listClusters(year - 1),
      registry.listAlliances(),
    ]);
    const view = buildClustersView({ day, year, clusters, previousClusters, seasons, alliances });
    return htmlReply(pageContext, ClustersPage, { view });
  },
  campaigns: async ({ registry }, { pageContext, query }, day) => {
    const { campaigns } = await loadCalendar(registry);
    return htmlReply(pageContext, CampaignsPage, {
      day,
      page: selectListPage(newestFirst(campaigns), query),
    });
  },
  regulations: async ({ registry }, { pageContext, query }, day) => {
    const regulations = await registry.listRegulations();
    const listed = selectListPage(newestFirst(regulations), query);
    return htmlReply(pageContext, RegulationsPage, { day, page: listed, regulations });
  },
  mergers: async ({ registry }, { pageContext, query }, day) => {
    const alliances = await registry.listAlliances();
    const merged = newestFirst(alliances.filter(({ predecessors }) => predecessors.length > 0));
    return htmlReply(pageContext, MergersPage, {
      day,
      page: selectListPage(merged, query),
      alliances,
    });
  },
  proposals: async (deps, { pageContext, query }, day) => {
    const proposals = await loadPendingProposals(deps);
    return htmlReply(pageContext, ProposalsPage, { day, page: selectListPage(proposals, query) });
  },
  power: (_deps, { pageContext }) => htmlReply(pageContext, AuthorityPage, {}),
};

/** Shows the desk one section of the registry. The sections share a route to save stack resources. */
export async function showSection(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ subject: string }>,
): Promise<Reply> {
  const name = request.params.subject;
  const show = Object.hasOwn(sections, name) ? sections[name] : undefined;
  if (!show) throw new NotFound("The registry has no such section");
  return show(deps, request, toLocalDate(deps.clock.now()));
}

export const handler = page({
  name: "show-section",
  for: audiences.desk,
  run: inject(dependencies, showSection),
});
