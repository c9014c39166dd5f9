import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import type { WrittenOpinionOutcome } from "#schemas/ballots/ballot-box.ts";
import { Id } from "#schemas/primitives.ts";
import type { Cluster, Person, Season, Seat } from "#schemas/registry/registry.ts";
import { overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, SessionSummary } from "#schemas/votes/session.ts";
import { mayManageSession, maySeeSession, getOpinionReaderRole, type OpinionReaderRole } from "./session-body.rules.ts";

/** A session with the data needed for access checks: its season and that year's clusters. */
type SessionWithSeason = {
  readonly session: Session;
  readonly season: Season;
  readonly clusters: readonly Cluster[];
};

/** Loads a session that the viewer may see. Throws `NotFound` otherwise, so that its existence is not revealed. */
export async function loadVisibleSession(
  deps: Pick<Deps, "registry" | "sessions">,
  viewer: Viewer,
  rawId: string | undefined,
): Promise<SessionWithSeason> {
  const found = await loadSessionWithSeason(deps, rawId);
  if (!maySeeSession(viewer, found.session, found.clusters))
    throw new NotFound(`Session ${found.session.id} is not visible to the viewer`);
  return found;
}

/**
 * Loads a session that the viewer may manage. Throws `Forbidden` if the viewer may only see it, and `NotFound`
 * otherwise.
 */
export async function loadManagedSession(
  deps: Pick<Deps, "registry" | "sessions">,
  viewer: Viewer,
  rawId: string | undefined,
): Promise<Session> {
  const { session, clusters } = await loadVisibleSession(deps, viewer, rawId);
  if (!mayManageSession(viewer, session, clusters))
    throw new Forbidden(`The viewer may not manage session ${session.id}`);
  return session;
}

/**
 * Loads a session whose written opinions the viewer may enter or check, with the viewer's role as reader. Throws
 * `NotFound` otherwise.
 */
export async function loadSessionForOpinions(
  deps: Pick<Deps, "registry" | "sessions">,
  viewer: Viewer,
  rawId: string | undefined,
): Promise<{ readonly session: Session; readonly reader: OpinionReaderRole }> {
  const { session, clusters } = await loadSessionWithSeason(deps, rawId);
  const reader = getOpinionReaderRole(viewer, session, clusters);
  if (!reader) throw new NotFound(`The viewer may not read the written opinions of session ${session.id}`);
  return { session, reader };
}

async function loadSessionWithSeason(
  { sessions, registry }: Pick<Deps, "registry" | "sessions">,
  rawId: string | undefined,
): Promise<SessionWithSeason> {
  const id = Id.safeParse(rawId);
  const session = id.success ? await sessions.find(id.data) : undefined;
  const season = session && (await registry.findSeason(session.seasonId));
  if (!session || !season) throw new NotFound("The requested session or its season was not found");
  if (session.allianceId === undefined) return { session, season, clusters: await registry.listClusters(season.year) };
  // By id, because a merger moves a bloc but not its closed seasons.
  const bloc = await registry.findCluster(session.clusterId ?? "", season.year);
  return { session, season, clusters: bloc ? [bloc] : [] };
}

/** Loads a session's cluster or bloc as it is today. Undefined for the council. */
export async function loadSessionCluster(
  { registry }: Pick<Deps, "registry">,
  { seasonId, clusterId }: Session,
): Promise<Cluster | undefined> {
  if (clusterId === undefined) return undefined;
  const season = await registry.findSeason(seasonId);
  return season && registry.findCluster(clusterId, season.year);
}

/** Loads the person who opened a session, if they can still manage it. */
export async function loadActingOpener(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<Person | undefined> {
  const cluster = await loadSessionCluster(deps, session);
  const [opener] = await loadPeopleWho(deps, [session.openedBy], (one) =>
    mayManageSession(one, session, cluster ? [cluster] : []),
  );
  return opener;
}

/** Loads the seat that oversees a session. After a merger, a bloc's is the successor's reviewer. */
export async function loadOverseerSeat({ registry }: Pick<Deps, "registry">, session: Session): Promise<Seat> {
  if (session.allianceId === undefined) return overseerSeat(session);
  return overseerSeat((await loadSessionCluster({ registry }, session)) ?? session);
}

/** A season, that year's clusters, and the season's sessions that a viewer may see. */
type VisibleSeasonSessions = {
  readonly season: Season;
  readonly clusters: readonly Cluster[];
  readonly sessions: readonly SessionSummary[];
};

/** Page size limits. */
const seasonsPerPage = 3;
const maxCurrentSeasons = 6;
const sessionsPerPage = 50;
/** Unfinished sessions only decide the order of the seasons, so this hides none. */
const maxUnfinishedRead = 60;

/**
 * Loads a page of opened seasons, each with the sessions that the viewer may see (possibly none). Those with an open
 * vote come first, then those with an unfinished or awaited one, then this year's, then the newest. `after` is the
 * cursor: a season id, optionally followed by a dot and a cursor within that season.
 */
export async function listVisibleSessions(
  { sessions, registry, clock }: Pick<Deps, "clock" | "registry" | "sessions">,
  viewer: Viewer,
  after = "",
  awaitingSeasonIds: readonly string[] = [],
  onlyYear?: number,
): Promise<Page<VisibleSeasonSessions>> {
  const [fromSeasonId, cursor] = after.split(".");
  const today = toLocalDate(clock.now());
  const [seasons, { items: unfinished }] = await Promise.all([
    registry.listSeasons(),
    sessions.listUnfinishedPage(maxUnfinishedRead),
  ]);

  const isVoting = ({ id }: Season) =>
    Number(unfinished.some(({ seasonId, state }) => seasonId === id && state === "open"));
  const year = Number(today.slice(0, 4));
  const hasWork = ({ id }: Season) =>
    Number(awaitingSeasonIds.includes(id) || unfinished.some((one) => one.seasonId === id && isSessionUnfinished(one)));
  const isCurrent = (season: Season) => Number(hasWork(season) > 0 || season.year === year);
  const all = seasons
    .filter((season) => season.opens <= today && season.year === (onlyYear ?? season.year))
    .toSorted((a, b) => isVoting(b) - isVoting(a) || hasWork(b) - hasWork(a) || isCurrent(b) - isCurrent(a));

  const first = Math.max(
    0,
    all.findIndex(({ id }) => id === fromSeasonId),
  );
  const size = Math.max(
    seasonsPerPage,
    all.slice(first).filter(isVoting).length,
    Math.min(maxCurrentSeasons, all.slice(first).filter(isCurrent).length),
  );
  const pageSeasons = all.slice(first, first + size);

  const years = [...new Set(pageSeasons.map(({ year }) => year))];
  const [clusters, pages] = await Promise.all([
    Promise.all(years.map((year) => registry.listClusters(year))),
    Promise.all(
      pageSeasons.map(({ id }) =>
        sessions.listPageBySeason(id, sessionsPerPage, id === fromSeasonId ? cursor : undefined),
      ),
    ),
  ]);
  const visible = pageSeasons.map((season, index) => {
    const yearClusters = clusters[years.indexOf(season.year)] ?? [];
    const items = pages[index]?.items ?? [];
    return {
      season,
      clusters: yearClusters,
      sessions: items.filter((session) => maySeeSession(viewer, session, yearClusters)),
    };
  });
  // A season with more sessions continues on the next page, before the following season.
  const unfinishedIndex = pages.findIndex(({ next }) => next !== undefined);
  const next =
    unfinishedIndex < 0
      ? all[first + size]?.id
      : `${pageSeasons[unfinishedIndex]?.id ?? ""}.${pages[unfinishedIndex]?.next ?? ""}`;
  return {
    items: unfinishedIndex < 0 ? visible : visible.slice(0, unfinishedIndex + 1),
    ...(next !== undefined && { next }),
  };
}

/** The people who entered and checked a written opinion. */
type OpinionReaders = Pick<WrittenOpinionOutcome, "comparedBy" | "enteredBy">;

/**
 * Loads the names, by person id, of those who opened, extended or cancelled a session or entered or checked its written
 * opinions. After the announcement they are the names as of the count.
 */
export async function loadSessionActorNames(
  deps: Pick<Deps, "registry">,
  session: Session,
  opinions: readonly OpinionReaders[] = session.results.flatMap((result) => result.opinions ?? []),
): Promise<ReadonlyMap<string, string>> {
  const { openedBy, cancelled, cancelledBefore = [], extensions = [], results } = session;
  const written = (results.at(0)?.tookPart ?? []).flatMap(({ how }) => (how?.by === "written" ? [how] : []));
  const readers = [...written, ...opinions].flatMap(({ enteredBy, comparedBy }) => [
    enteredBy,
    ...(comparedBy === undefined ? [] : [comparedBy]),
  ]);
  const actions = [...extensions, ...cancelledBefore, ...(cancelled ? [cancelled] : [])];
  const actorIds = [...actions, ...(session.meetingCorrections ?? [])].map(({ by }) => by);
  const ids = [openedBy, ...actorIds, ...readers];
  const people = await deps.registry.findPeople(ids);
  return new Map([
    ...ids.map((id) => [id, id] as const),
    ...people.map((person) => [person.id, asOf(person, finalCountTime(session)).name] as const),
  ]);
}

/** The time as of which an announced session's records name people and units. */
export function finalCountTime({ state, results }: Session): string | undefined {
  return state === "announced" ? results.at(-1)?.countedAt : undefined;
}
