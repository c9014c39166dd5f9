import { grantsAwards } from "#functions/decisions/awardees/awardees.rules.ts";
import { loadOwnAwardeeIds } from "#functions/decisions/awardees/own-awardees.ts";
import { loadDecision } from "#functions/decisions/record/find-decision.ts";
import { loadUnitAccess } from "#functions/earlier-awards/load-entries.ts";
import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { findReportSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { slicePage } from "#functions/platform/pure/slice-page.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { AwardRegister, RegisterQuery } from "#functions/ports/registry/award-register.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { nationalProvince, type RegisterRow } from "#schemas/registry/register-row.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { buildDecidedRow } from "#schemas/rules/decisions/issued-award.rules.ts";
import { formatShortDate, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { compareAlliances, compareNames } from "#schemas/values/name-order.ts";
import { loadOutsiderIds } from "./load-outsider-ids.ts";
import { loadUnmarkedPosts } from "./load-unmarked-posts.ts";
import { registerMessages } from "./register.messages.ts";
import type { RegisterView } from "./register.page.tsx";
import { listOpenProvinces, listProvinces, listReviewedIds, toRegisterLines } from "./register.rules.ts";

type RegisterDeps = Pick<
  Deps,
  "awardRegister" | "clock" | "decisions" | "earlierAwards" | "nominations" | "registry" | "submissions"
>;
export type RegisterRequest = Pick<SignedInRequest, "pageContext" | "query" | "viewer">;
type Slice = { readonly limit: number; readonly cursor: string | undefined };
type Listing = Omit<RegisterView, "lines" | "next"> & { readonly rows: Page<RegisterRow> };

/** Loads a part of the view that the URL names. Throws `NotFound` for a view that the viewer may not see. */
export async function loadRegister(deps: RegisterDeps, request: RegisterRequest, slice: Slice): Promise<RegisterView> {
  const { query, viewer } = request;
  const load = selectViewLoader(query);
  if (load !== loadYearView && !findViewerSeat(viewer, ["desk", "administrator", "reviewer"]))
    throw new NotFound("The viewer may see the register only by year");

  const [{ rows, ...view }, alliances] = await Promise.all([load(deps, request, slice), deps.registry.listAlliances()]);
  const [units, posts, outsiderIds] = await Promise.all([
    deps.registry.findOrganisations([...new Set(rows.items.map((row) => row.organisationId))]),
    loadUnmarkedPosts(deps, rows.items),
    loadOutsiderIds(deps, rows.items, alliances),
  ]);
  return {
    ...view,
    lines: toRegisterLines(rows.items, units, listOpenProvinces(viewer, alliances), posts, outsiderIds),
    next: rows.next,
  };
}

function selectViewLoader(query: URLSearchParams): typeof loadYearView {
  if (query.has("decision")) return loadDecisionView;
  return query.has("unit") ? loadUnitView : loadYearView;
}

async function loadYearView(
  { awardRegister, clock, registry }: RegisterDeps,
  request: RegisterRequest,
  slice: Slice,
): Promise<Listing> {
  const { pageContext, query, viewer } = request;
  const messages = registerMessages[pageContext.language];
  const today = toLocalDate(clock.now());
  const asked = query.get("year");
  if (asked !== null && !/^[1-9]\d{3}$/u.test(asked))
    throw new InvalidInput('Query parameter "year" must have four digits');

  const alliances = await registry.listAlliances();
  const { choices, chosen } = chooseProvince(request, alliances, today);
  const province = chosen.value;

  const named = province === nationalAllianceId ? [nationalProvince] : listProvinces([province], alliances);
  const isDesk = listOpenProvinces(viewer, alliances) === undefined;
  const hasEntries = province !== "" && (isDesk || listReviewedIds(viewer).includes(province));
  const provinces = province === "" ? undefined : named;
  const scope = { provinces, hasEntries, ...slice };
  const { year, rows } =
    asked === null
      ? await findLatestYear(awardRegister, { ...scope, year: yearOf(today) })
      : { year: Number(asked), rows: await awardRegister.listByYear({ ...scope, year: Number(asked) }) };

  const noteWithoutEntries = isDesk ? messages.needsProvince : messages.withoutEntries;
  return {
    title: messages.ofYear(year),
    caption: chosen.label,
    note: hasEntries ? undefined : noteWithoutEntries,
    view: { year, province },
    choices,
    rows,
  };
}

/** Lists the provinces that the viewer may choose, and picks the one that the URL names, or else the viewer's own. */
function chooseProvince(
  { pageContext: { language, ownAlliance }, query, viewer }: RegisterRequest,
  alliances: readonly Organisation[],
  today: LocalDate,
) {
  const messages = registerMessages[language];
  const reviewedIds = listReviewedIds(viewer);
  const seesCountry = findReportSeat(viewer) !== undefined;
  const offered = alliances
    .filter((one) => (seesCountry && isInForce(one, today)) || reviewedIds.includes(one.id))
    .toSorted(compareAlliances);

  const own = offered.find((one) => !seesCountry || one.province === ownAlliance?.province);
  const province = query.get("province") ?? own?.id ?? "";
  const choices = [
    ...(seesCountry ? [{ value: "", label: messages.allProvinces }] : []),
    ...offered.map(({ id, province: label }) => ({ value: id, label })),
    ...(seesCountry ? [{ value: nationalAllianceId, label: messages.national }] : []),
  ];

  const chosen = choices.find(({ value }) => value === province);
  if (!chosen) throw new NotFound("The province was not found among those that the viewer may see");
  return { choices, chosen };
}

/** The search for a year takes at most this many of a page's 20 requests. */
const maxYearRequests = 12;

/** Goes back from the query's year to the latest that has awards, and stays there if it finds none. */
async function findLatestYear(register: AwardRegister, query: RegisterQuery) {
  const requestsPerYear = (query.provinces?.length ?? 1) * (query.hasEntries ? 2 : 1);
  const years = Math.max(2, Math.floor(maxYearRequests / requestsPerYear));
  for (let year = query.year; year > query.year - years; year -= 1) {
    const rows = await register.listByYear({ ...query, year });
    if (rows.items.length > 0) return { year, rows };
  }
  return { year: query.year, rows: { items: [] } };
}

async function loadUnitView(deps: RegisterDeps, request: RegisterRequest, slice: Slice): Promise<Listing> {
  const { unit } = await loadUnitAccess(deps, request.viewer, request.query.get("unit") ?? undefined);
  const lineage = await loadLineages(deps, [unit.id]);
  const rows = (await Promise.all([...lineage.keys()].map(deps.awardRegister.listByUnit))).flat();
  return {
    title: unit.name,
    caption: registerMessages[request.pageContext.language].title,
    view: { unit: unit.id },
    rows: slicePage(
      rows.toSorted((a, b) => b.year - a.year || compareNames(a.award, b.award) || compareNames(a.nominee, b.nominee)),
      slice.limit,
      slice.cursor,
    ),
  };
}

/** Reads the decision and not its rows, so that a notice's link is right before the index has them. */
async function loadDecisionView(deps: RegisterDeps, request: RegisterRequest, slice: Slice): Promise<Listing> {
  const decision = await loadDecision(deps, request.query.get("decision") ?? "");
  if (!grantsAwards(decision)) throw new NotFound(`Decision ${decision.id} is not issued, or grants no awards`);

  const only = await loadOwnAwardeeIds(deps, request.viewer, decision.id);
  const rows = decision.awardees
    .filter(({ nominationId }) => only?.includes(nominationId) ?? true)
    .map((awardee) => ({ ...buildDecidedRow(decision, awardee), decidedHere: true }));
  const messages = registerMessages[request.pageContext.language];
  return {
    title: messages.ofDecision(formatDecisionNumber(decision.number), formatShortDate(decision.date)),
    caption: messages.title,
    view: { decision: decision.id },
    hasCertificates: rows.some(({ revokedBy }) => revokedBy === undefined),
    rows: slicePage(rows, slice.limit, slice.cursor),
  };
}
