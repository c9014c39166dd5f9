import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { Cluster, Season } from "#schemas/registry/registry.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { maySeeSession } from "../session-body.rules.ts";

/** A season, that year's clusters, and the season's sessions that a viewer may see. */
export type VisibleSeason = {
  readonly season: Season;
  readonly clusters: readonly Cluster[];
  readonly sessions: readonly SessionSummary[];
};

/** A season with the facts that decide its position in the list. */
type RankedSeason = {
  readonly season: Season;
  readonly hasOpenVote: boolean;
  /** One of its sessions is unfinished, or has yet to be opened. */
  readonly hasWork: boolean;
  /** It has work, or is this year's. */
  readonly isCurrent: boolean;
};

/** Where a page starts: at a season and, with `sessionCursor`, within that season's sessions. */
type PageStart = { readonly seasonId: string | undefined; readonly sessionCursor: string | undefined };

const seasonsPerPage = 3;
const maxCurrentSeasons = 6;
const sessionsPerPage = 50;
/** Unfinished sessions only decide the order of the seasons, so this hides none. */
const maxUnfinishedRead = 60;

/**
 * Loads a page of opened seasons, each with the sessions that the viewer may see (possibly none). `after` is the
 * cursor: a season id, optionally followed by a dot and a cursor within that season.
 */
export async function listVisibleSessions(
  deps: Pick<Deps, "clock" | "registry" | "sessions">,
  viewer: Viewer,
  after = "",
  awaitingSeasonIds: readonly string[] = [],
  onlyYear?: number,
): Promise<Page<VisibleSeason>> {
  const [seasonId, sessionCursor] = after.split(".");
  const ranked = await loadRankedSeasons(deps, awaitingSeasonIds, onlyYear);

  const startIndex = ranked.findIndex(({ season }) => season.id === seasonId);
  const remaining = startIndex < 0 ? ranked : ranked.slice(startIndex);
  const pageSize = countSeasonsOnPage(remaining);
  const seasons = remaining.slice(0, pageSize).map(({ season }) => season);

  const page = await loadSessionsOfSeasons(deps, viewer, seasons, { seasonId, sessionCursor });
  const next = page.next ?? remaining[pageSize]?.season.id;
  return { items: page.items, ...(next !== undefined && { next }) };
}

/** Loads the opened seasons: first those with an open vote, then those with work, then this year's, then the newest. */
async function loadRankedSeasons(
  { sessions, registry, clock }: Pick<Deps, "clock" | "registry" | "sessions">,
  awaitingSeasonIds: readonly string[],
  onlyYear: number | undefined,
): Promise<RankedSeason[]> {
  const today = toLocalDate(clock.now());
  const thisYear = Number(today.slice(0, 4));
  const [seasons, { items: unfinished }] = await Promise.all([
    registry.listSeasons(),
    sessions.listUnfinishedPage(maxUnfinishedRead),
  ]);

  const opened = seasons.filter(({ opens, year }) => opens <= today && (onlyYear === undefined || year === onlyYear));
  const ranked = opened.map((season) => {
    const ownSessions = unfinished.filter(({ seasonId }) => seasonId === season.id);
    const hasOpenVote = ownSessions.some(({ state }) => state === "open");
    const hasWork = awaitingSeasonIds.includes(season.id) || ownSessions.some((one) => isSessionUnfinished(one));
    return { season, hasOpenVote, hasWork, isCurrent: hasWork || season.year === thisYear };
  });
  return ranked.toSorted(compareSeasons);
}

function compareSeasons(a: RankedSeason, b: RankedSeason): number {
  return (
    Number(b.hasOpenVote) - Number(a.hasOpenVote) ||
    Number(b.hasWork) - Number(a.hasWork) ||
    Number(b.isCurrent) - Number(a.isCurrent)
  );
}

/** A page grows to hold every season with an open vote, and the current seasons up to a limit. */
function countSeasonsOnPage(remaining: readonly RankedSeason[]): number {
  const votingCount = remaining.filter(({ hasOpenVote }) => hasOpenVote).length;
  const currentCount = remaining.filter(({ isCurrent }) => isCurrent).length;
  return Math.max(seasonsPerPage, votingCount, Math.min(maxCurrentSeasons, currentCount));
}

/** A season that has more sessions than a page holds ends the page, and continues on the next one. */
async function loadSessionsOfSeasons(
  { sessions, registry }: Pick<Deps, "registry" | "sessions">,
  viewer: Viewer,
  seasons: readonly Season[],
  start: PageStart,
): Promise<Page<VisibleSeason>> {
  const years = [...new Set(seasons.map(({ year }) => year))];
  const listSessions = ({ id }: Season) =>
    sessions.listPageBySeason(id, sessionsPerPage, id === start.seasonId ? start.sessionCursor : undefined);
  const [clustersPerYear, pagePerSeason] = await Promise.all([
    Promise.all(years.map((year) => registry.listClusters(year))),
    Promise.all(seasons.map(listSessions)),
  ]);

  const items: VisibleSeason[] = [];
  for (const [index, season] of seasons.entries()) {
    const clusters = clustersPerYear[years.indexOf(season.year)] ?? [];
    const { items: listed = [], next } = pagePerSeason[index] ?? {};
    items.push({ season, clusters, sessions: listed.filter((session) => maySeeSession(viewer, session, clusters)) });

    if (next !== undefined) return { items, next: `${season.id}.${next}` };
  }
  return { items };
}
