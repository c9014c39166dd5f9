import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import type { Session, SessionHead } from "../../../schemas/session.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { movedSeats } from "../../desk/sweep/mergers.rules.ts";
import type { World } from "../../ports/deps.ts";
import type { MergeEffects } from "./merge-effects.rules.ts";

type Reading = Pick<World, "clock" | "registry" | "reportSums" | "sessions">;

/** Sessions that are read at once. */
const partOfSeason = 25;

/** Counts what follows when the alliances of before become one. Changes nothing. */
export const mergeEffects =
  (world: Reading) =>
  async (heir: Organisation, before: readonly Organisation[]): Promise<MergeEffects> => {
    const { registry, clock } = world;
    const today = dayOf(clock.now());
    const nameOf = (id: string) => before.find((one) => one.id === id)?.name ?? id;
    const isOld = (id: string) => heir.predecessors.includes(id);

    const [units, holders, clusters, open, nominations] = await Promise.all([
      fewAtOnce(before, ({ province }) => registry.unitsIn(province, today)),
      fewAtOnce(before, ({ id }) => registry.holdersAt(id, today)),
      registry.clusters(Number(heir.from.slice(0, 4))),
      openVotes(world),
      underWay(world, isOld),
    ]);
    const held = holders.flat().map(({ role }) => role);
    const people = new Map(holders.flat().map(({ person: { id, name } }) => [id, name]));
    const personOf = (id: string) => people.get(id) ?? id;
    const voting = open.filter(({ electorate }) =>
      electorate.some(({ organisationId }) => isOld(organisationId)),
    );
    return {
      // Each province counts its alliance, too.
      cooperatives: units.reduce((sum, count) => sum + count - 1, 0),
      nominations,
      seats: movedSeats(held, [], heir.id, heir.from).map(({ from, to }) => ({
        role: from.role,
        organisation: nameOf(from.organisationId),
        holder: personOf(from.personId),
        next: personOf(to.personId),
        goesOn: from.personId === to.personId,
      })),
      clusters: clusters
        .filter(({ members }) => members.some(isOld))
        .map(({ name, year, members, leader, deputy = "" }) => ({
          name,
          year,
          members: members.filter(isOld).map(nameOf),
          leads: isOld(leader) || isOld(deputy),
        })),
      sessions: voting.map(({ title, closesAt }) => ({ title, closesAt })),
    };
  };

const openVotes = async ({ sessions }: Pick<World, "sessions">): Promise<Session[]> => {
  const heads = (await sessions.unfinished()).filter(({ body }) => body === "cluster");
  const found = await fewAtOnce(heads, ({ id }) => sessions.find(id));
  return found.filter((session) => session !== undefined);
};

const underWay = async (
  { reportSums }: Pick<World, "reportSums">,
  isOld: (id: string) => boolean,
): Promise<number> =>
  (await reportSums.nominations())
    .filter(({ allianceId }) => isOld(allianceId))
    .reduce((sum, { nominated, ended }) => sum + nominated - ended, 0);

/** The last day on which somebody got a seat at one of these alliances, or voted for it. */
export const lastRecordOf =
  ({ registry, sessions }: Pick<World, "registry" | "sessions">) =>
  async (ids: readonly string[], since: LocalDate): Promise<LocalDate | undefined> => {
    const seats = (await fewAtOnce(ids, registry.seatsAt)).flat().map(({ from }) => from);
    const late = (
      await fewAtOnce(await registry.seasons(), ({ id }) => openedSince(sessions, id, since))
    ).flat();
    const found = await fewAtOnce(late, ({ id }) => sessions.find(id));
    const votes = found.flatMap((session) =>
      session?.electorate.some(({ organisationId }) => ids.includes(organisationId))
        ? [dayOf(session.opensAt)]
        : [],
    );
    return [...seats, ...votes].toSorted().at(-1);
  };

/** The sessions of a season that opened on a day or later; the list has the newest first. */
const openedSince = async (
  sessions: World["sessions"],
  seasonId: string,
  day: LocalDate,
): Promise<SessionHead[]> => {
  const late: SessionHead[] = [];
  let cursor: string | undefined;
  do {
    const { items, next } = await sessions.ofSeasonFrom(seasonId, partOfSeason, cursor);
    const found = items.filter(({ opensAt }) => dayOf(opensAt) >= day);
    late.push(...found);
    cursor = found.length === items.length ? next : undefined;
  } while (cursor !== undefined);
  return late;
};
