import * as providers from "#functions/adapters/providers.ts";
import { mayReadNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { locateDossiers, maxLocatedPerList } from "#functions/work/located/load-located.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { parseReferences } from "#schemas/nominations/reference.ts";
import type { RegisterRow } from "#schemas/registry/register-row.ts";
import type { Organisation, RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { citeGrantorAnswer } from "#schemas/rules/award-standing.rules.ts";
import { parseDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { isSamePaper } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { toSearchWords } from "#schemas/values/normalise-text.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { listOpenProvinces, toRegisterLines } from "../award-register/register.rules.ts";
import { findDecisions } from "./find-decisions.ts";
import { findMatches } from "./find-matches.ts";
import { mayNameProvince, type NameSearch, parseNameSearch, separateProvince } from "./search-text.rules.ts";
import { type SearchResults, SearchPage } from "./search.page.tsx";

const dependencies = [
  providers.awardRegister,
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
  const references = parseReferences(text, yearOf(toLocalDate(deps.clock.now())));
  const findReadable = async (reference: string) => {
    const stored = await deps.nominations.findByReference(reference);
    return stored && (await mayReadNomination(deps, viewer, stored)) ? [stored] : [];
  };
  const [found, decisions] = await Promise.all([
    Promise.all(references.map(findReadable)).then((lists) => lists.flat()),
    findDecisions(deps, viewer, text),
  ]);
  // "22/2022" may be a decision's number and a reference.
  if (decisions.length > 0 || found.length > 1) {
    const nominees = await locateDossiers(deps, viewer, found);
    return show({ results: { decisions, units: [], people: [], nominees, hasMore: false } });
  }
  const [nomination] = found;
  if (!nomination) {
    const results = await searchNames(deps, viewer, text);
    // A registration number can look like a reference.
    if (results.units.length > 0) return show({ results });
    if (/[/\p{L}]/u.test(text) && parseDecisionNumber(text).number !== undefined) return show({ problem: "decision" });
    const narrowed = await findNarrowedSearch(deps, text, results);
    if (narrowed !== undefined) return seeOther(`${routes.search()}?q=${encodeURIComponent(narrowed)}`);
    return show(references.length === 0 ? { results } : { problem: "reference" });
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

/**
 * Many names end like a province, such as "HTX Hòa Bình", so only a search that found nothing is narrowed. It becomes a
 * new request, because two searches exceed a page's reads.
 */
async function findNarrowedSearch(
  { registry }: SearchDeps,
  text: string,
  { people, nominees, awards = [] }: SearchResults,
): Promise<string | undefined> {
  if (people.length + nominees.length + awards.length > 0 || mayNameProvince(text)) return undefined;
  const provinces = (await registry.listAlliances()).map(({ province }) => province);
  return separateProvince(text, provinces);
}

async function searchNames(deps: SearchDeps, viewer: Viewer, text: string): Promise<SearchResults> {
  const { nominations, taskSources } = deps;
  const isDesk = findDeskSeat(viewer) !== undefined;
  const { search, allianceIds, provinces, openProvinces } = await loadSearchScope(deps, viewer, text);
  const awardProvinces = provinces?.filter((one) => openProvinces?.includes(one) ?? true) ?? openProvinces;
  const [{ units, holders, hasMore }, nominees, awards] = await Promise.all([
    findMatches(deps, viewer, search),
    nominations.searchByNominee(search.name, allianceIds),
    deps.awardRegister.searchByName(search.name, awardProvinces),
  ]);
  // The holders of one seat share its queues.
  const allQueues = [...Map.groupBy(holders, ({ role }) => seatKey(role)).values()].flatMap(([first]) =>
    first ? (queuesOfRole[first.role.role] ?? []).map((queue) => ({ seat: first.role, queue })) : [],
  );
  // A search with too many matches has spent most of the page's requests on finding them.
  const listCount = hasMore || units.length > maxLists ? 1 : maxLists;
  const queues = allQueues.slice(0, listCount - Math.min(1, units.length));
  const listedUnits = units.slice(0, listCount - queues.length);
  const [owned, held] = await Promise.all([
    Promise.all(listedUnits.map(({ id }) => nominations.listLatestByOwner(id, maxLocatedPerList))),
    Promise.all(queues.map(({ seat, queue }) => taskSources.listQueue(seat, queue === "votes", maxLocatedPerList))),
  ]);
  const listed = [...owned.flatMap(({ items }) => items), ...held.flat()];
  const others = nominees.items
    .filter(({ id }) => !listed.some((one) => one.id === id))
    .filter(({ province }) => provinces?.includes(province) ?? true);
  // A grant has both a dossier and an entry.
  const awardRows = awards.items.filter((row) => ![...listed, ...others].some((dossier) => isGrantOf(row, dossier)));
  // Together, so that their reads of seats and of people share two batches.
  const [located, officers, awardUnits] = await Promise.all([
    locateDossiers(deps, viewer, [...listed, ...others]),
    Promise.all(units.map((unit) => loadOfficers(deps, unit))),
    deps.registry.findOrganisations([...new Set(awardRows.map(({ organisationId }) => organisationId))]),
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
    awards: toRegisterLines(awardRows, awardUnits, openProvinces),
    hasMore:
      hasMore ||
      nominees.hasMore ||
      awards.next !== undefined ||
      queues.length < allQueues.length ||
      held.some(({ length }) => length === maxLocatedPerList),
  };
}

function isGrantOf(row: RegisterRow, dossier: ListedNomination): boolean {
  const { organisationId, namesake } = dossier.nominee;
  const paper = citeGrantorAnswer(dossier);
  if (!("issuer" in row) || !paper) return false;
  return row.organisationId === organisationId && row.namesake === namesake && isSamePaper(row, paper);
}

type SearchScope = {
  readonly search: NameSearch;
  readonly allianceIds: readonly string[] | undefined;
  readonly provinces?: readonly string[];
  readonly openProvinces: readonly string[] | undefined;
};

/**
 * A named province narrows the search, and never widens a reviewer's. A former one means its successor. Closed dossiers
 * stay with a merged alliance, so each alliance stands for its predecessors too.
 */
async function loadSearchScope({ registry, clock }: SearchDeps, viewer: Viewer, text: string): Promise<SearchScope> {
  const isDesk = findDeskSeat(viewer) !== undefined;
  const alliances = !isDesk || mayNameProvince(text) ? await registry.listAlliances() : [];
  const alliancesById = new Map(alliances.map((alliance) => [alliance.id, alliance]));
  const reviewed = isDesk
    ? undefined
    : viewer.seats
        .filter(({ role }) => role === "reviewer")
        .flatMap(({ organisationId }) => organisationLineage(organisationId, alliancesById))
        .map(({ id }) => id);
  const search = parseNameSearch(
    text,
    alliances.map(({ province }) => province),
  );
  const named = alliances.find(({ province }) => province === search.province);
  const openProvinces = listOpenProvinces(viewer, alliances);
  if (!named) return { search, allianceIds: reviewed, openProvinces };
  const current = successorsOn(alliances, toLocalDate(clock.now())).get(named.id) ?? named;
  const lineage = organisationLineage(current.id, alliancesById);
  return {
    search: { ...search, province: current.province },
    // The national Alliance's own units are in a province too.
    allianceIds: reviewed ?? [...lineage.map(({ id }) => id), nationalAllianceId],
    provinces: lineage.map(({ province }) => province),
    openProvinces,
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
