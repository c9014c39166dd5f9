import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import type { WrittenOpinionOutcome } from "#schemas/ballots/ballot-box.ts";
import { Id } from "#schemas/primitives.ts";
import type { Cluster, Person, Season, Seat } from "#schemas/registry/registry.ts";
import { overseerSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { asOf } from "#schemas/rules/registry/former-facts.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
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
  { seasonId, clusterId }: Pick<Session, "clusterId" | "seasonId">,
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
  const ids = [...listManagerIds(session), ...listOpinionReaderIds(session, opinions)];
  const people = await deps.registry.findPeople(ids);
  return new Map([
    ...ids.map((id) => [id, id] as const),
    ...people.map((person) => [person.id, asOf(person, finalCountTime(session)).name] as const),
  ]);
}

function listManagerIds(session: Session): string[] {
  const { openedBy, extensions = [], cancelledBefore = [], cancelled, meetingCorrections = [] } = session;
  const actions = [...extensions, ...cancelledBefore, ...(cancelled ? [cancelled] : []), ...meetingCorrections];
  return [openedBy, ...actions.map(({ by }) => by)];
}

function listOpinionReaderIds({ results }: Session, opinions: readonly OpinionReaders[]): string[] {
  const castInWriting = (results.at(0)?.tookPart ?? []).flatMap(({ how }) => (how?.by === "written" ? [how] : []));
  return [...castInWriting, ...opinions].flatMap(({ enteredBy, comparedBy }) =>
    comparedBy === undefined ? [enteredBy] : [enteredBy, comparedBy],
  );
}

/** The time as of which an announced session's records name people and units. */
export function finalCountTime({ state, results }: Session): string | undefined {
  return state === "announced" ? results.at(-1)?.countedAt : undefined;
}
