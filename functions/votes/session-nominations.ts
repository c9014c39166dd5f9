import type { ListedNomination } from "../../schemas/nomination.ts";
import type { Season } from "../../schemas/registry.ts";
import type { Session } from "../../schemas/session.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";
import type { World } from "../ports/deps.ts";
import { candidatesOf, isUnderWay } from "../../schemas/rules/rounds.rules.ts";
import { stageOfBody, type SessionBody } from "./session-body.rules.ts";

/** What a body may put on a list. */
export type Listing = {
  readonly nominations: readonly ListedNomination[];
  /** Nominations that lie before a session which is not over, with what that is called. */
  readonly elsewhere: readonly {
    readonly nomination: ListedNomination;
    readonly title: string;
  }[];
};

/** The same with what counts for a new session. */
export type Waiting = Listing & {
  /** Sessions of the body in the season: all but those that are announced and had no places to give. */
  readonly earlier: readonly Session[];
  /** How many sessions the body had opened in the season when this was read. */
  readonly openings: number;
};

type Reading = Pick<World, "nominations" | "sessions">;

/** Nominees on one list; those who have waited longest come first, the others with the next one. */
const mostListed = { cluster: 250, council: 500 } as const;

/** What waits for a body, to be looked at. */
export const listingFor =
  (world: Reading) =>
  (season: Season, body: SessionBody): Promise<Listing> =>
    listed(world, season, body, world.sessions.ofBody(placeOf(season, body), isUnderWay));

/** What waits for a body, to open a session over it. */
export const waitingNominations =
  (world: Reading) =>
  async (season: Season, body: SessionBody): Promise<Waiting> => {
    const had = world.sessions.ofBody(
      placeOf(season, body),
      ({ state, flagPlaces }) => state !== "announced" || flagPlaces !== undefined,
    );
    const [listing, { sessions: earlier, openings }] = await Promise.all([
      listed(world, season, body, had),
      had,
    ]);
    return { ...listing, earlier, openings };
  };

/** Whether any nomination of a season stands before a body, on a list of its or not. */
export const anybodyWaits =
  ({ nominations }: Pick<World, "nominations">) =>
  async ({ id }: Season, body: SessionBody): Promise<boolean> => {
    const stage = stageOfBody(body);
    const clusterId = body.kind === "cluster" ? body.cluster.id : undefined;
    const [own, unknown] = await Promise.all([
      nominations.inStage(id, stage, { clusterId, limit: 1 }),
      body.kind === "cluster" ? nominations.inStage(id, stage, { limit: 25 }) : { items: [] },
    ]);
    const isOurs = ({ allianceId }: ListedNomination) =>
      body.kind === "cluster" && body.cluster.members.includes(allianceId);
    return own.items.length > 0 || unknown.items.some(isOurs);
  };

const placeOf = ({ id: seasonId }: Season, body: SessionBody) => ({
  seasonId,
  body: body.kind,
  clusterId: body.kind === "cluster" ? body.cluster.id : undefined,
});

const listed = async (
  { nominations }: Pick<World, "nominations">,
  { id: seasonId }: Season,
  body: SessionBody,
  had: Promise<{ readonly sessions: readonly Session[] }>,
): Promise<Listing> => {
  const taking = had.then(
    ({ sessions }) =>
      new Map(
        sessions
          .filter(isUnderWay)
          .flatMap(({ candidates, title }) =>
            candidates.map(({ nominationId }) => [nominationId, title] as const),
          ),
      ),
  );
  const most = mostListed[body.kind];
  // Of some it is not known yet that they are before this cluster.
  const clusterIds = body.kind === "cluster" ? [body.cluster.id, undefined] : [undefined];
  const queues = clusterIds.map(async (clusterId) => {
    const found: ListedNomination[] = [];
    let cursor: string | undefined;
    do {
      const part = await nominations.inStage(seasonId, stageOfBody(body), { clusterId, cursor });
      found.push(
        ...part.items.filter(
          ({ dossierHash, allianceId }) =>
            dossierHash !== undefined &&
            (body.kind === "council" || body.cluster.members.includes(allianceId)),
        ),
      );
      cursor = part.next;
      if (cursor === undefined) break;
    } while (found.length < most || found.length < most + (await taking).size);
    return found;
  });
  const [taken, ...all] = await Promise.all([taking, ...queues]);
  const found = all.flat().toSorted((one, two) => (one.since < two.since ? -1 : 1));
  return {
    nominations: found.filter(({ id }) => !taken.has(id)).slice(0, most),
    elsewhere: found.flatMap((nomination) => {
      const title = taken.get(nomination.id);
      return title === undefined ? [] : [{ nomination, title }];
    }),
  };
};

/** Who of a list cannot get a result now: `gone` is no longer before this body, `frozen` has to wait. */
type Out = { readonly gone: ReadonlySet<string>; readonly frozen: ReadonlySet<string> };

/** Nominations that are gone, by the visit that the list was fixed with, and those that are frozen. */
export const goneFrom =
  ({ nominations }: Pick<World, "nominations">) =>
  async (session: Session, round: number): Promise<Out> => {
    const candidates = candidatesOf(session, round);
    const found = await nominations.findMany(candidates.map(({ nominationId }) => nominationId));
    const here = ({ nominationId, visit }: (typeof candidates)[number]) =>
      found.some(
        (one) => one.id === nominationId && one.state === "in-stage" && one.visit === visit,
      );
    return {
      gone: new Set(candidates.filter((one) => !here(one)).map((one) => one.nominationId)),
      frozen: new Set(found.filter(isFrozen).map(({ id }) => id)),
    };
  };
