import * as providers from "#functions/adapters/providers.ts";
import { suggestAwardYear } from "#functions/campaigns/award-year.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { selectListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { loadRoles } from "../seats/list/load-roles.ts";
import { readRoleFilter } from "../seats/list/role-filter.rules.ts";
import { loadLeaversRoles, loadRolesBesideProposal } from "../seats/other-roles/load-other-roles.ts";
import { isSiblingProposal } from "../second-approval/sibling-proposals.rules.ts";
import { loadProvinceSetup } from "../setup/load-province-setup.ts";
import { canSeeSetupTasks, pendingSetupChecklist } from "../setup/open-tasks.rules.ts";
import type { SetupState } from "../setup/setup.rules.ts";
import { loadCalendar } from "./load-calendar.ts";
import { loadPendingProposals } from "./load-proposals.ts";
import { RegistrySearchPage } from "./registry-search.page.tsx";
import {
  buildClustersView,
  type HandOverSummary,
  type PendingProposal,
  readYear,
  registryNotices,
} from "./registry-view.rules.ts";
import { RegistryPage } from "./registry.page.tsx";

const dependencies = [providers.clock, providers.registry, providers.seatChanges];
type RegistryDeps = DepsFrom<typeof dependencies>;

/** Shows the desk the registry's start page, or the results of its search. */
export async function showRegistry(deps: RegistryDeps, request: SignedInRequest): Promise<Reply> {
  const { search, role } = readRoleFilter(request.query);
  const show = search === "" && role === "" ? showStartPage : showSearchResults;
  return show(deps, request, toLocalDate(deps.clock.now()));
}

async function showSearchResults(
  { registry }: RegistryDeps,
  { pageContext, query }: SignedInRequest,
  day: LocalDate,
): Promise<Reply> {
  const filter = readRoleFilter(query);
  const { where } = filter;
  const [{ roles, hasMoreRoles, alliances }, found] = await Promise.all([
    loadRoles(registry, filter, day),
    filter.role === "" ? registry.searchAllUnits(filter.search, where) : undefined,
  ]);
  return htmlReply(pageContext, RegistrySearchPage, {
    filter,
    roles: selectListPage(roles, query),
    hasMoreRoles,
    unitSearch: found && {
      units: found.units.filter((unit) => isListedOrganisation(unit) && isInForce(unit, day)),
      hasMore: found.hasMore,
      isByEnd: where === "end",
      alliances: alliances.filter((alliance) => isInForce(alliance, day)),
    },
  });
}

async function showStartPage(
  deps: RegistryDeps,
  { pageContext, query }: SignedInRequest,
  day: LocalDate,
): Promise<Reply> {
  const { registry } = deps;
  const requestedYear = readYear(query);
  const showsSetup = canSeeSetupTasks(pageContext);

  const [calendar, ofYear, proposals, seats, alliances, regulations, legalChanges, officers] = await Promise.all([
    loadCalendar(registry),
    loadClustersOfYear(deps, requestedYear, day),
    loadPendingProposals(deps),
    registry.listNonOfficerSeats(day),
    registry.listAlliances(),
    registry.listRegulations(),
    registry.listLegalChanges(),
    showsSetup ? loadOfficerUnits(registry, day) : undefined,
  ]);
  const facts = { ...calendar, ...ofYear, day, seats, alliances, legalRegister: buildLegalRegister(legalChanges) };

  const { ownAlliance } = pageContext;
  const province = showsSetup && ownAlliance ? await loadProvinceSetup(deps, ownAlliance.province) : undefined;
  const sent = proposals.find(({ proposal }) => proposal.id === query.get("proposed"));
  const [proposed, handedOver, otherRoles] = await Promise.all([
    sent && loadSentProposals(deps, sent, proposals),
    loadHandOverSummary(deps, query),
    sent ? loadRolesBesideProposal(deps, sent.proposal) : loadLeaversRoles(deps, query),
  ]);

  return htmlReply(pageContext, RegistryPage, {
    facts: {
      ...facts,
      ownProvince: ownAlliance?.province,
      regulations,
      proposalCount: proposals.length,
    },
    selectedYear: requestedYear === undefined ? undefined : buildClustersView(facts),
    setup: officers && ofYear.isCurrentYear ? pendingSetupChecklist(pageContext, { ...facts, officers }, province) : [],
    notice: registryNotices.find((value) => value === query.get("said")),
    handedOver,
    proposed,
    otherRoles,
  });
}

async function loadSentProposals(deps: RegistryDeps, sent: PendingProposal, pending: readonly PendingProposal[]) {
  const proposals = [...pending.filter(({ proposal }) => isSiblingProposal(sent.proposal, proposal)), sent];
  const approvers = await Promise.all(proposals.map(({ proposal }) => findSecondApprovers(deps, proposal)));
  const namesById = new Map(approvers.flat().map(({ person }) => [person.id, person.name]));
  return { proposals, approvers: [...namesById.values()] };
}

async function loadClustersOfYear({ registry }: RegistryDeps, requestedYear: number | undefined, day: LocalDate) {
  const currentYear = await suggestAwardYear({ registry }, day);
  const year = requestedYear ?? currentYear;
  const [clusters, previousClusters] = await Promise.all([
    registry.listClusters(year),
    requestedYear === undefined ? [] : registry.listClusters(year - 1),
  ]);
  return { year, clusters, previousClusters, isCurrentYear: year === currentYear };
}

/** A registry with this many officers is past its first cooperative, so no more are read. */
const maxOfficersRead = 25;

async function loadOfficerUnits(registry: Deps["registry"], day: LocalDate): Promise<SetupState["officers"]> {
  const seats = await registry.listFirstSeatsByRole("officer", maxOfficersRead);
  if (seats.length >= maxOfficersRead) return "many";
  const ids = seats.filter((seat) => isInForce(seat, day)).map((seat) => seat.organisationId);
  return registry.findOrganisations([...new Set(ids)]);
}

/**
 * Reads the summary of a completed hand-over from the query string. The name is loaded from the registry, never taken
 * from the URL.
 */
async function loadHandOverSummary(
  { registry }: Pick<Deps, "registry">,
  query: URLSearchParams,
): Promise<HandOverSummary | undefined> {
  const to = query.get("to");
  const person = to === null ? undefined : await registry.findPerson(to);
  const readCount = (name: string) => {
    const text = query.get(name) ?? "";
    return /^\d{1,4}$/.test(text) ? Number(text) : 0;
  };
  if (!person) return undefined;
  return { name: person.name, asked: readCount("asked"), left: readCount("left") };
}

export const handler = page({
  name: "show-registry",
  for: audiences.desk,
  run: inject(dependencies, showRegistry),
});
