import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Campaign, Season } from "#schemas/registry/registry.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { sessionEndTime } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Activities, HeldVote } from "./activities.rules.ts";
import { firstDayOfPeriod } from "./period.rules.ts";
import type { ResultsReport } from "./results.rules.ts";

type CoveredDays = Pick<ResultsReport, "asOf" | "period">;

/** Loads the campaigns and the finished votes of a report's period. */
export async function loadActivities(
  deps: Pick<Deps, "registry" | "sessions">,
  covered: CoveredDays,
): Promise<Activities> {
  const { period } = covered;
  const seasons = await deps.registry.listSeasons();
  // A year's awards are voted on in that year or the next, so the reads do not grow with the years.
  const recent = seasons.filter(({ year }) => year === period.year || year === period.year - 1);

  const [campaigns, ballots, meetings] = await Promise.all([
    loadCampaigns(deps.registry, seasons, covered),
    mapInBatches(recent, (season) => loadAnnouncedBallots(deps, season, covered)),
    mapInBatches(recent, (season) => loadConfirmedMeetings(deps, season, covered)),
  ]);
  return { campaigns, votes: [...ballots, ...meetings].flat() };
}

/** Loads the campaigns in force in a report's period. A new one takes pledges long before it has a season. */
export async function loadCampaigns(
  registry: Deps["registry"],
  seasons: readonly Season[],
  covered: CoveredDays,
): Promise<Campaign[]> {
  const campaigns = await registry.findCampaignsForSeasons([...seasons, ...(await registry.listCampaignYears())]);
  const firstDay = firstDayOfPeriod(covered.period);
  return campaigns.filter(({ from, until }) => from <= covered.asOf && (until === undefined || until >= firstDay));
}

async function loadAnnouncedBallots(
  { sessions }: Pick<Deps, "sessions">,
  season: Season,
  covered: CoveredDays,
): Promise<HeldVote[]> {
  const announced = (await sessions.listBySeason(season.id)).filter(({ state }) => state === "announced");
  // A summary has only the deadline, and a vote may end before or after it.
  const heads = await mapInBatches(announced, ({ id }) => sessions.findHead(id));

  return heads
    .filter((head) => head !== undefined)
    .map((head) => ({
      body: head.body,
      bodyName: head.bodyName,
      seasonName: season.name,
      day: toLocalDate(sessionEndTime(head)),
    }))
    .filter(({ day }) => isCovered(day, covered));
}

async function loadConfirmedMeetings(
  { registry, sessions }: Pick<Deps, "registry" | "sessions">,
  season: Season,
  covered: CoveredDays,
): Promise<HeldVote[]> {
  const meetings = (await sessions.listMeetings(season.id)).filter(
    ({ confirmed, date }) => confirmed !== undefined && isCovered(date, covered),
  );

  return mapInBatches(meetings, async ({ id, clusterId, confirmed, date, members, present }) => {
    const cluster = await registry.findCluster(clusterId, season.year);
    if (!cluster) throw new Error(`Meeting ${id} has no cluster ${clusterId} in ${season.year}`);
    const bodyName = asOf(cluster, confirmed?.at).name;
    return { body: "cluster", bodyName, seasonName: season.name, day: date, attendance: { present, members } };
  });
}

const isCovered = (day: LocalDate, covered: CoveredDays): boolean =>
  firstDayOfPeriod(covered.period) <= day && day <= covered.asOf;
