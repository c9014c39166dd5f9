import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadOfficers } from "#functions/registry/organisations/load-officers.ts";
import { locateDossiers, maxLocatedPerList } from "#functions/work/located/load-located.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { RegisterRow } from "#schemas/registry/register-row.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { organisationLineage } from "#schemas/rules/award-history.rules.ts";
import { citeGrantorAnswer } from "#schemas/rules/award-standing.rules.ts";
import { successorsOn } from "#schemas/rules/registry/successors.rules.ts";
import { isSamePaper } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { listOpenProvinces, toRegisterLines } from "../award-register/register.rules.ts";
import { findMatches, type Matches } from "./find-matches.ts";
import { mayNameProvince, type NameSearch, parseNameSearch } from "./search-text.rules.ts";
import type { SearchResults } from "./search.page.tsx";

type SearchDeps = Pick<
  Deps,
  "awardRegister" | "clock" | "decisions" | "mailRecords" | "nominations" | "registry" | "sessions" | "taskSources"
>;

/** Each list of dossiers costs a query. Further matches are shown without theirs. */
const maxLists = 3;

const queuesOfRole: Partial<Record<RoleName, readonly ("reviews" | "votes")[]>> = {
  reviewer: ["reviews", "votes"],
  desk: ["reviews", "votes"],
  "cluster-voter": ["votes"],
  chairman: ["reviews"],
};

/** Finds the units, people, nominees and awards of a name, with the dossiers of the first few units and people. */
export async function searchNames(deps: SearchDeps, viewer: Viewer, text: string): Promise<SearchResults> {
  const scope = await loadSearchScope(deps, viewer, text);
  const { search, allianceIds, provinces, openProvinces } = scope;
  const [matches, nominees, awards] = await Promise.all([
    findMatches(deps, viewer, search),
    deps.nominations.searchByNominee(search.name, allianceIds),
    deps.awardRegister.searchByName(search.name, listAwardProvinces(scope)),
  ]);
  const lists = await loadDossierLists(deps, matches);

  const listed = [...lists.owned.flatMap(({ items }) => items), ...lists.held.flat()];
  const others = nominees.items
    .filter(({ id }) => !listed.some((one) => one.id === id))
    .filter(({ province }) => provinces?.includes(province) ?? true);
  // A grant has both a dossier and an entry.
  const awardRows = awards.items.filter((row) => ![...listed, ...others].some((dossier) => isGrantOf(row, dossier)));

  // Together, so that their reads of seats and of people share two batches.
  const [located, officers, awardUnits] = await Promise.all([
    locateDossiers(deps, viewer, [...listed, ...others]),
    Promise.all(matches.units.map((unit) => loadOfficers(deps, unit))),
    deps.registry.findOrganisations([...new Set(awardRows.map(({ organisationId }) => organisationId))]),
  ]);

  return {
    province: buildProvinceResult(viewer, matches),
    units: buildUnitResults(matches, lists, officers, located),
    people: buildPersonResults(viewer, matches, lists, located),
    nominees: selectLocated(others, located),
    awards: toRegisterLines(awardRows, awardUnits, openProvinces),
    hasMore: matches.hasMore || nominees.hasMore || awards.next !== undefined || lists.areQueuesCut,
  };
}

/** The named provinces that the viewer may open. Undefined stands for all. */
function listAwardProvinces({ provinces, openProvinces }: SearchScope): readonly string[] | undefined {
  if (!provinces) return openProvinces;
  return openProvinces ? provinces.filter((province) => openProvinces.includes(province)) : provinces;
}

type DossierLists = Awaited<ReturnType<typeof loadDossierLists>>;
type Located = Awaited<ReturnType<typeof locateDossiers>>;

function buildProvinceResult(viewer: Viewer, { province }: Matches): SearchResults["province"] {
  if (!province) return undefined;
  return {
    name: province.alliance.province,
    reviewers: province.reviewers.map(({ person }) => toContact(viewer, person)),
  };
}

/** Only the desk and the administrators see the numbers of others than officers. */
function toContact(viewer: Viewer, { name, phone }: Person) {
  return { name, phone: findDeskSeat(viewer) ? phone : undefined };
}

function buildUnitResults(
  { units }: Matches,
  { owned }: DossierLists,
  officersPerUnit: readonly Awaited<ReturnType<typeof loadOfficers>>[],
  located: Located,
): SearchResults["units"] {
  return units.map((unit, index) => {
    const list = owned[index];
    return {
      unit,
      officers: officersPerUnit[index] ?? [],
      dossiers: list && selectLocated(list.items, located),
      hasMore: list?.next !== undefined,
    };
  });
}

function buildPersonResults(
  viewer: Viewer,
  { holders }: Matches,
  { held, queues }: DossierLists,
  located: Located,
): SearchResults["people"] {
  return holders.map(({ person, role, organisation }) => {
    const heldInSeat = held.filter((_, index) => queues[index]?.seat === role).flat();
    return {
      contact: toContact(viewer, person),
      role: role.role,
      organisation,
      // The chairman's queue also has the dossiers whose decision is with the desk.
      dossiers: selectLocated(heldInSeat, located).filter(
        ({ turn }) => turn?.seat && seatKey(turn.seat) === seatKey(role),
      ),
    };
  });
}

function selectLocated(nominations: readonly ListedNomination[], located: Located): Located {
  return nominations.flatMap(({ id }) => located.find(({ nomination }) => nomination.id === id) ?? []);
}

/** Loads the latest dossiers of the matched units, and the queues of the matched people, up to `maxLists` lists. */
async function loadDossierLists({ nominations, taskSources }: SearchDeps, { units, holders, hasMore }: Matches) {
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

  const areQueuesCut = queues.length < allQueues.length || held.some(({ length }) => length === maxLocatedPerList);
  return { owned, held, queues, areQueuesCut };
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
    // The national Alliance's own units have an address in a province too.
    allianceIds: reviewed ?? [...lineage.map(({ id }) => id), nationalAllianceId],
    provinces: lineage.map(({ province }) => province),
    openProvinces,
  };
}
