import * as providers from "#functions/adapters/providers.ts";
import { findRecentSeason, suggestAwardYear, type ProvinceOffice } from "#functions/campaigns/award-year.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { type Reply, htmlReply } from "#functions/platform/reply.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { loadBlocsWithPledges } from "#functions/votes/session/bloc-pledges.ts";
import { belongsToCluster, findOrganiserSeat } from "#functions/votes/session/session-body.rules.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findReviewedAlliance, parseBlocYear } from "./bloc-alliance.ts";
import { type SeasonProgress, describeProgress, listUnplacedNominees } from "./bloc-progress.rules.ts";
import { hasBlocVote } from "./bloc.rules.ts";
import { type BlocRow, BlocsPage } from "./blocs.page.tsx";

const dependencies = [providers.clock, providers.nominations, providers.registry, providers.sessions];
type ShowDeps = DepsFrom<typeof dependencies>;

/** Shows a province's blocs and their progress: all to its reviewer, and their own to officers. */
export async function showBlocs(deps: ShowDeps, { pageContext, viewer, query }: SignedInRequest): Promise<Reply> {
  const { registry } = deps;
  const reviewed = await findReviewedAlliance(deps, viewer, query);
  const alliance = reviewed?.alliance ?? (await loadOfficerAlliance(deps, viewer, query));
  const isServedAlone = pageContext.ownAlliance?.province === alliance.province;
  const { year, years, seasons, season } = await loadShownSeason(
    deps,
    { allianceId: alliance.id, isServedAlone },
    query,
  );

  const [listed, progress] = await Promise.all([
    loadBlocsWithPledges(deps, alliance, { year }),
    loadProgress(deps, season),
  ]);
  const visible = listed.filter(({ bloc }) => belongsToCluster(viewer, bloc));
  const rows = await Promise.all(
    visible.map(async ({ bloc, pledged }): Promise<BlocRow> => {
      const [leader, scale] = await Promise.all([
        registry.findOrganisation(bloc.leader),
        registry.findScale(bloc.id, year, alliance.id),
      ]);
      return {
        bloc,
        pledged,
        leader: leader?.name ?? bloc.leader,
        hasScale: scale !== undefined,
        isOrganiser: findOrganiserSeat(viewer, bloc) !== undefined,
        ...describeProgress(bloc, progress),
      };
    }),
  );

  const isReviewer = reviewed !== undefined;
  const blocs = listed.map(({ bloc }) => bloc);
  const canCopy = isReviewer && blocs.length === 0 && (await registry.listClusters(year - 1, alliance.id)).length > 0;
  const unplaced = isReviewer ? listUnplacedNominees(blocs, progress) : [];

  const props = { alliance, year, years, seasons, season, rows, canCopy, unplaced, isReviewer };
  return htmlReply(pageContext, BlocsPage, props);
}

/** Unless the query names a year, that of a season that is open or closed recently is shown. */
async function loadShownSeason({ clock, registry }: ShowDeps, province: ProvinceOffice, query: URLSearchParams) {
  const all = (await registry.listSeasons(province.allianceId)).filter(hasBlocVote);
  const today = toLocalDate(clock.now());
  const recent = findRecentSeason(all, today);

  const thisYear = yearOf(today);
  const year = query.has("year")
    ? parseBlocYear(query.get("year") ?? "")
    : (recent?.year ?? (await suggestAwardYear({ registry }, today, province)));
  const seasons = all.filter((one) => one.year === year);
  const season = seasons.find(({ id }) => id === query.get("season")) ?? seasons[0];
  return { year, years: [thisYear - 1, thisYear, thisYear + 1], seasons, season };
}

async function loadOfficerAlliance(
  { clock, registry }: ShowDeps,
  viewer: Viewer,
  query: URLSearchParams,
): Promise<Organisation> {
  const units = await registry.findOrganisations(
    viewer.seats.filter(({ role }) => role === "officer").map(({ organisationId }) => organisationId),
  );
  const provinces = new Set(units.map(({ province }) => province));
  for (const province of provinces) {
    const alliance = await registry.findAllianceByProvince(province, toLocalDate(clock.now()));
    if (alliance && [null, alliance.id].includes(query.get("alliance"))) return alliance;
  }
  throw new NotFound("The viewer has no unit in the requested alliance");
}

async function loadProgress(deps: ShowDeps, season: Season | undefined): Promise<SeasonProgress> {
  if (!season) return { nominations: [], sessions: [], meetings: [] };
  const [nominations, sessions, meetings] = await Promise.all([
    deps.nominations.listReported(season.id),
    deps.sessions.listBySeason(season.id),
    deps.sessions.listMeetings(season.id),
  ]);
  return { nominations, sessions, meetings };
}

export const handler = page({
  name: "show-blocs",
  for: audiences.blocMembers,
  run: inject(dependencies, showBlocs),
});
