import { consultRules } from "../../schemas/catalogue/consult-rules.ts";
import type { StageName } from "../../schemas/catalogue/stages.ts";
import type { ListedNomination } from "../../schemas/nomination.ts";
import type { PersonRole, RoleName, Season } from "../../schemas/registry.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { dueAfter } from "../../schemas/values/working-days.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import type { World } from "../ports/deps.ts";
import { errandWords } from "./daily.mails.ts";
import { isFrozen } from "./freeze.rules.ts";
import {
  type Errand,
  isVotedOn,
  orderOf,
  type Waiting,
  type WaitsFor,
  waitsForDraft,
} from "./waiting/waiting.rules.ts";

const reviewing: readonly RoleName[] = ["reviewer", "desk"];

/** The seats by which somebody reviews today. */
export const reviewingSeats =
  ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  async (personId: string): Promise<PersonRole[]> => {
    const seats = await registry.seatsOf(personId, dayOf(clock.now()));
    return seats.filter(({ role }) => reviewing.includes(role));
  };

/**
 * What waits at these seats of one person, as the records say. What was answered a moment ago is still listed with
 * its holder, so the stages have the last word.
 */
export const waitsFor =
  ({ nominations }: Pick<World, "nominations">) =>
  async (
    seats: readonly Pick<PersonRole, "organisationId" | "personId" | "role">[],
  ): Promise<WaitsFor> => {
    const pages = await Promise.all(seats.map((seat) => nominations.heldBy(seat)));
    const held = pages.flatMap(({ items }) => items);
    const stages = await nominations.stagesOf(held);
    const byId = new Map(held.map((nomination) => [nomination.id, nomination]));
    const waiting = stages.flatMap((stage): Waiting[] => {
      const nomination = byId.get(stage.nominationId);
      const isOut = seats.some(({ personId }) => stage.recused?.includes(personId));
      return nomination && !stage.answer && !isOut ? [{ nomination, stage }] : [];
    });
    const of = (kind: Waiting["stage"]["kind"]) =>
      waiting
        .filter(({ stage }) => stage.kind === kind)
        .toSorted((one, two) => (orderOf(one.nomination) < orderOf(two.nomination) ? -1 : 1));
    return {
      reviews: of("review"),
      returned: of("revision"),
      more: pages.some(({ next }) => next !== undefined),
    };
  };

type Reading = Pick<World, "clock" | "nominations" | "registry" | "sessions">;

/** Whatever waits longer than that is found on the board. */
const yearsOfSeasons = 2;

/** A list may begin with nominations that rest. */
const lookedAt = 10;

/**
 * What else the desk, or the leader of a cluster, has to see to: sessions to open, clusters to set up, decisions to
 * draw up, and dossiers that are overdue with others. It asks about each season, so only a mail does it.
 */
export const errandsOf =
  (world: Reading) =>
  async (seats: readonly PersonRole[]): Promise<Errand[]> => {
    const desk = seats.some(({ role }) => role === "desk");
    const leading = seats.filter(({ role }) => role === "cluster-voter");
    if (!desk && leading.length === 0) return [];
    const { registry, sessions, clock } = world;
    const [all, unfinished] = await Promise.all([registry.seasons(), sessions.unfinished()]);
    const year = Number(dayOf(clock.now()).slice(0, 4));
    const seasons = all.filter((season) => season.year >= year - yearsOfSeasons);
    const firstIn = async (season: Season, stage: StageName, clusterId?: string) => {
      const page = await world.nominations.inStage(season.id, stage, {
        clusterId,
        limit: lookedAt,
      });
      return page.items.filter((one) => !isFrozen(one) && !isVotedOn(unfinished, one, stage));
    };
    const found = await fewAtOnce(seasons, async (season) => {
      const clusters = leading.length === 0 ? [] : await registry.clusters(season.year);
      const led = clusters.filter(({ leader }) =>
        leading.some(({ organisationId }) => organisationId === leader),
      );
      const [cluster, unknown, council, undecided] = await Promise.all([
        fewAtOnce(led, ({ id }) => firstIn(season, "cluster-vote", id)),
        desk ? firstIn(season, "cluster-vote") : [],
        desk ? firstIn(season, "council-vote") : [],
        desk ? firstIn(season, "decision") : [],
      ]);
      const toOpen = (body: "cluster" | "council") =>
        `/sessions/new?season=${season.id}&body=${body}`;
      return [
        ...errand(errandWords.openSession(season.name), toOpen("cluster"), cluster.flat()),
        ...errand(
          errandWords.setUpCluster(season.year),
          `/registry?year=${season.year}#clusters`,
          unknown,
        ),
        ...errand(errandWords.openSession(season.name), toOpen("council"), council),
        ...errand(
          errandWords.draft(season.name),
          `/decisions?season=${season.id}`,
          undecided.filter(waitsForDraft),
        ),
      ];
    });
    const others = desk ? [objectionsOpen(world), overdueElsewhere(world)] : [];
    return [...found, ...(await Promise.all(others))].flat();
  };

/** Nominees who rest until the desk has answered somebody. */
const objectionsOpen = async ({ nominations }: Pick<World, "nominations">): Promise<Errand[]> => {
  const open = await nominations.openObjections();
  const newest = open.at(-1);
  if (!newest) return [];
  const nominees = new Set(open.map(({ nominationId }) => nominationId)).size;
  const due = dueAfter(open[0]?.at ?? newest.at, consultRules.daysToObjection);
  return [{ title: errandWords.objections(nominees), path: "/desk", since: newest.at, due }];
};

const errand = (title: string, path: string, [first]: readonly ListedNomination[]): Errand[] =>
  first ? [{ title, path, since: first.updatedAt, due: first.due }] : [];

/** What others should have answered by now: they are reminded by themselves, and the desk may give it away. */
const overdueElsewhere = async ({
  nominations,
  clock,
}: Pick<World, "clock" | "nominations">): Promise<Errand[]> => {
  const dueBefore = clock.now();
  const fits = (one: ListedNomination) =>
    (one.due ?? dueBefore) < dueBefore && !isFrozen(one) && one.holder?.role !== "desk";
  const { items, next } = await nominations.open(undefined, { fits, dueBefore });
  const [first] = items;
  if (!first) return [];
  const title = errandWords.overdue(items.length, next !== undefined);
  return [{ title, path: "/desk?overdue=yes", since: first.since, due: first.due }];
};
