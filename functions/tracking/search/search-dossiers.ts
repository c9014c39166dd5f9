import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { ListedNomination } from "../../../schemas/nominations/nomination.ts";
import { parseReference } from "../../../schemas/nominations/reference.ts";
import type { Organisation, RoleName } from "../../../schemas/registry/registry.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { parseDecisionNumber } from "../../../schemas/rules/decisions/decision-number.rules.ts";
import { successorsOn } from "../../../schemas/rules/registry/successors.rules.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { toSearchWords } from "../../../schemas/values/normalise-text.ts";
import * as providers from "../../adapters/providers.ts";
import { mayReadNomination } from "../../nominations/dossier/find-nomination.ts";
import { locateDossiers, maxLocatedPerList } from "../../nominations/list/load-located.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "../../platform/reply.ts";
import { findDecisions } from "./find-decisions.ts";
import { findMatches } from "./find-matches.ts";
import { mayNameProvince, type NameSearch, parseNameSearch } from "./search-text.rules.ts";
import { type SearchResults, SearchPage } from "./search.page.tsx";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.taskSources,
];

type SearchDeps = DepsFrom<typeof dependencies>;

const maxSearchChars = 200;

/** Each list of dossiers costs a query. Further matches are shown without theirs. */
const maxLists = 3;

const queuesOfRole: Partial<Record<RoleName, readonly ("reviews" | "votes")[]>> = {
  reviewer: ["reviews", "votes"],
  desk: ["reviews", "votes"],
  "cluster-voter": ["votes"],
  chairman: ["reviews"],
};

/** Finds dossiers by a reference, a decision's number, a tax code or a name. */
export async function searchDossiers(
  deps: SearchDeps,
  { pageContext, query, viewer }: SignedInRequest,
): Promise<Reply> {
  const text = (query.get("q") ?? "").trim();
  const show = (props: Pick<Parameters<typeof SearchPage>[0], "problem" | "results">) =>
    htmlReply(pageContext, SearchPage, { ...props, text, now: deps.clock.now() });
  if (text.length > maxSearchChars) return show({ problem: "long" });
  if (toSearchWords(text).length === 0) return show({ problem: "empty" });
  const reference = parseReference(text);
  const [found, decisions] = await Promise.all([
    reference === undefined ? undefined : deps.nominations.findByReference(reference),
    findDecisions(deps, viewer, text),
  ]);
  const nomination = found && (await mayReadNomination(deps, viewer, found)) ? found : undefined;
  if (decisions.length > 0) {
    // "22/2022" may also be a reference.
    const nominees = nomination ? await locateDossiers(deps, viewer, [nomination]) : [];
    return show({ results: { decisions, units: [], people: [], nominees, hasMore: false } });
  }
  if (!nomination) {
    const results = await searchNames(deps, viewer, text);
    // A registration number can look like a reference.
    if (results.units.length > 0) return show({ results });
    if (/[/\p{L}]/u.test(text) && parseDecisionNumber(text).number !== undefined) return show({ problem: "decision" });
    return show(reference === undefined ? { results } : { problem: "reference" });
  }
  if (nomination.state !== "draft") return seeOther(routes.nomination(nomination.id));
  // A draft has no holder, so its own page would not say whom to phone.
  const owners = await deps.registry.findOrganisations([nomination.ownerId]);
  const dossiers = await locateDossiers(deps, viewer, [nomination]);
  const units = await Promise.all(
    owners.map(async (unit) => ({ unit, officers: await loadOfficers(deps, unit), dossiers })),
  );
  return show({ results: { units, people: [], nominees: [], hasMore: false } });
}

async function searchNames(deps: SearchDeps, viewer: Viewer, text: string): Promise<SearchResults> {
  const { nominations, taskSources } = deps;
  const isDesk = findDeskSeat(viewer) !== undefined;
  const { search, allianceIds } = await loadSearchScope(deps, viewer, text);
  const [{ units, holders, hasMore }, nominees] = await Promise.all([
    findMatches(deps, viewer, search),
    nominations.searchOpenByNominee(search.name, allianceIds),
  ]);
  const allQueues = holders.flatMap(({ role: seat }) =>
    (queuesOfRole[seat.role] ?? []).map((queue) => ({ seat, queue })),
  );
  // A search with too many matches has spent most of the page's requests on finding them.
  const listCount = hasMore ? 1 : maxLists;
  const queues = allQueues.slice(0, listCount - Math.min(1, units.length));
  const listedUnits = units.slice(0, listCount - queues.length);
  const [owned, held] = await Promise.all([
    Promise.all(listedUnits.map(({ id }) => nominations.listLatestByOwner(id, maxLocatedPerList))),
    Promise.all(queues.map(({ seat, queue }) => taskSources.listQueue(seat, queue === "votes", maxLocatedPerList))),
  ]);
  const listed = [...owned.flatMap(({ items }) => items), ...held.flat()];
  const others = nominees.items
    .filter(({ id }) => !listed.some((one) => one.id === id))
    .filter(({ province }) => search.province === undefined || province === search.province);
  // Together, so that their reads of seats and of people share two batches.
  const [located, officers] = await Promise.all([
    locateDossiers(deps, viewer, [...listed, ...others]),
    Promise.all(units.map((unit) => loadOfficers(deps, unit))),
  ]);
  const pick = (list: readonly ListedNomination[]) =>
    list.flatMap(({ id }) => located.find(({ nomination }) => nomination.id === id) ?? []);
  return {
    units: units.map((unit, index) => {
      const list = owned[index];
      return {
        unit,
        officers: officers[index] ?? [],
        dossiers: list && pick(list.items),
        hasMore: list?.next !== undefined,
      };
    }),
    people: holders.map(({ person, role, organisation }) => ({
      contact: { name: person.name, phone: isDesk ? person.phone : undefined },
      role: role.role,
      organisation,
      dossiers: pick(held.filter((_, index) => queues[index]?.seat === role).flat()),
    })),
    nominees: pick(others),
    hasMore:
      hasMore ||
      nominees.hasMore ||
      queues.length < allQueues.length ||
      held.some(({ length }) => length === maxLocatedPerList),
  };
}

/** A named province narrows the search, and never widens a reviewer's. A former one means its successor. */
async function loadSearchScope(
  { registry, clock }: SearchDeps,
  viewer: Viewer,
  text: string,
): Promise<{ readonly search: NameSearch; readonly allianceIds: readonly string[] | undefined }> {
  const reviewed = findDeskSeat(viewer)
    ? undefined
    : viewer.seats.flatMap(({ role, organisationId }) => (role === "reviewer" ? [organisationId] : []));
  const alliances = mayNameProvince(text) ? await registry.listAlliances() : [];
  const search = parseNameSearch(
    text,
    alliances.map(({ province }) => province),
  );
  const named = alliances.find(({ province }) => province === search.province);
  if (!named) return { search, allianceIds: reviewed };
  const { id, province } = successorsOn(alliances, toLocalDate(clock.now())).get(named.id) ?? named;
  return {
    search: { ...search, province },
    // The national Alliance's own units are in a province too.
    allianceIds: reviewed?.filter((one) => one === id) ?? [id, nationalAllianceId],
  };
}

async function loadOfficers({ registry, clock }: SearchDeps, { id, joining }: Organisation) {
  const seat = { role: "officer", organisationId: id } as const;
  const holders = await registry.listSeatHolders(seat, toLocalDate(clock.now()));
  return holders.map(({ person }) => ({
    name: person.name,
    phone: person.phone ?? (joining?.personId === person.id ? joining.phone : undefined),
  }));
}

export const handler = page({
  name: "search-dossiers",
  for: audiences.provinceManagers,
  run: inject(dependencies, searchDossiers),
});
