import type { OpinionEnd } from "../../schemas/ballots/ballot-box.ts";
import { Id } from "../../schemas/primitives.ts";
import type { Cluster, Season } from "../../schemas/registry.ts";
import type { Session, SessionHead } from "../../schemas/session.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../platform/pure/errors.ts";
import type { Viewer } from "../platform/pure/page-context.ts";
import type { World } from "../ports/deps.ts";
import type { Page } from "../ports/paging.ts";
import {
  mayRunSession,
  maySeeSession,
  opinionReader,
  type OpinionReader,
} from "./session-body.rules.ts";

/** A session with what says whose it is: its season, and the clusters of that year. */
type FoundSession = {
  readonly session: Session;
  readonly season: Season;
  readonly clusters: readonly Cluster[];
};

/** A session that the viewer may see; for everybody else there is none. */
export const findSeenSession =
  (world: Pick<World, "registry" | "sessions">) =>
  async (viewer: Viewer, asked: string | undefined): Promise<FoundSession> => {
    const found = await findSession(world, asked);
    if (!maySeeSession(viewer, found.session, found.clusters)) throw new NotFound("session");
    return found;
  };

/** A session for whoever runs it; for those who may not even see it, there is none. */
export const findRunSession =
  (world: Pick<World, "registry" | "sessions">) =>
  async (viewer: Viewer, asked: string | undefined): Promise<Session> => {
    const { session, clusters } = await findSeenSession(world)(viewer, asked);
    if (!mayRunSession(viewer, session, clusters)) throw new Forbidden("session");
    return session;
  };

/** A session whose absent members' papers the viewer reads, and as whom; for everybody else there is none. */
export const findOpinionSession =
  (world: Pick<World, "registry" | "sessions">) =>
  async (
    viewer: Viewer,
    asked: string | undefined,
  ): Promise<{ readonly session: Session; readonly reader: OpinionReader }> => {
    const { session, clusters } = await findSession(world, asked);
    const reader = opinionReader(viewer, session, clusters);
    if (!reader) throw new NotFound("session");
    return { session, reader };
  };

const findSession = async (
  { sessions, registry }: Pick<World, "registry" | "sessions">,
  asked: string | undefined,
): Promise<FoundSession> => {
  const id = Id.safeParse(asked);
  const session = id.success ? await sessions.find(id.data) : undefined;
  const season = session && (await registry.season(session.seasonId));
  if (!session || !season) throw new NotFound("session");
  return { session, season, clusters: await registry.clusters(season.year) };
};

/** A season, the clusters of its year, and the sessions in it that a viewer may see. */
type SeenSessions = {
  readonly season: Season;
  readonly clusters: readonly Cluster[];
  readonly sessions: readonly SessionHead[];
};

/** How much is read for one page. */
const seasonsOnPage = 3;
const sessionsOnPage = 50;

/**
 * Some seasons that have opened, the newest first, each with the sessions in it that the viewer may see, be it
 * none. `after` is where the page before ended: a season, and a place in its list.
 */
export const seenSessions =
  ({ sessions, registry, clock }: Pick<World, "clock" | "registry" | "sessions">) =>
  async (viewer: Viewer, after = ""): Promise<Page<SeenSessions>> => {
    const [from, cursor] = after.split(".");
    const today = dayOf(clock.now());
    const all = (await registry.seasons()).filter(({ opens }) => opens <= today);
    const first = Math.max(
      0,
      all.findIndex(({ id }) => id === from),
    );
    const shown = all.slice(first, first + seasonsOnPage);
    const years = [...new Set(shown.map(({ year }) => year))];
    const [clusters, parts] = await Promise.all([
      Promise.all(years.map((year) => registry.clusters(year))),
      Promise.all(
        shown.map(({ id }) =>
          sessions.ofSeasonFrom(id, sessionsOnPage, id === from ? cursor : undefined),
        ),
      ),
    ]);
    const seen = shown.map((season, at) => {
      const own = clusters[years.indexOf(season.year)] ?? [];
      const items = parts[at]?.items ?? [];
      return {
        season,
        clusters: own,
        sessions: items.filter((session) => maySeeSession(viewer, session, own)),
      };
    });
    // A season with more sessions goes on before the next one begins.
    const long = parts.findIndex(({ next }) => next !== undefined);
    const next =
      long < 0
        ? all[first + seasonsOnPage]?.id
        : `${shown[long]?.id ?? ""}.${parts[long]?.next ?? ""}`;
    return {
      items: long < 0 ? seen : seen.slice(0, long + 1),
      ...(next !== undefined && { next }),
    };
  };

/** Whoever typed in a written opinion, and whoever compared it. */
type OpinionReaders = Pick<OpinionEnd, "comparedBy" | "enteredBy">;

/** The names of those who opened, ran or cancelled a session or read a written opinion in it, by id. */
export const namesOf = async (
  world: Pick<World, "registry">,
  session: Session,
  opinions: readonly OpinionReaders[] = session.results.flatMap((one) => one.opinions ?? []),
): Promise<ReadonlyMap<string, string>> => {
  const { openedBy, cancelled, cancelledBefore = [], extensions = [], results } = session;
  const written = (results.at(0)?.tookPart ?? []).flatMap(({ how }) =>
    how?.by === "written" ? [how] : [],
  );
  const readers = [...written, ...opinions].flatMap(({ enteredBy, comparedBy }) => [
    enteredBy,
    ...(comparedBy === undefined ? [] : [comparedBy]),
  ]);
  const acts = [...extensions, ...cancelledBefore, ...(cancelled ? [cancelled] : [])];
  const others = acts.map(({ by }) => by);
  const ids = [openedBy, ...others, ...readers];
  const people = await world.registry.people(ids);
  return new Map([
    ...ids.map((id) => [id, id] as const),
    ...people.map(({ id, name }) => [id, name] as const),
  ]);
};
