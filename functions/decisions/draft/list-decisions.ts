import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Season } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import type { World } from "../../ports/deps.ts";
import { DecisionsPage, type Group } from "./decisions.page.tsx";
import { undecidedFrom, type Undecided } from "./undecided-from.ts";

type Listing = Pick<SignedInVisit, "frame" | "viewer" | "query">;

/** How much is read for one page. */
const seasonsOnPage = 3;
const decisionsOnPage = 50;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.nominations,
  providers.random,
  providers.registry,
];

/** The desk's page of decisions: to draw up, on their way, issued or cancelled in a season. */
export const listDecisions =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: Listing): Promise<Reply> => {
    if (!deskSeat(viewer)) throw new Forbidden("desk");
    const seasons = await world.registry.seasons();
    const chosen = seasons.find(({ id }) => id === query.get("season"));
    const season = chosen ?? seasons[0];
    const after = query.get("after") ?? undefined;
    const earlier = query.get("earlier") ?? undefined;
    const gathered = new Set([...(chosen ? [chosen] : []), ...seasons].slice(0, seasonsOnPage));
    const [undecided, waiting, ofSeason] = await Promise.all([
      Promise.all(
        [...gathered].map(async (season) => {
          const from = season === chosen ? after : undefined;
          return { season, from, ...(await undecidedFrom(world)(season.id, from)) };
        }),
      ),
      world.decisions.unfinished(decisionsOnPage),
      season && world.decisions.ofSeasonFrom(season.id, decisionsOnPage, earlier),
    ]);
    const result = query.get("result");
    return show(
      DecisionsPage({
        frame,
        now: world.clock.now(),
        ...groupsOf(world, undecided),
        goesOn: undecided.flatMap(({ season: { id, name }, next }) =>
          next === undefined ? [] : [{ name, href: addressOf({ season: id, after: next }) }],
        ),
        waiting,
        seasons,
        season,
        signed: (ofSeason?.items ?? [])
          .filter(({ state }) => state === "published")
          .sort((one, two) => (two.number ?? 0) - (one.number ?? 0)),
        cancelled: (ofSeason?.items ?? []).filter(({ state }) => state === "cancelled"),
        earlier:
          season && ofSeason?.next !== undefined
            ? `${addressOf({ season: season.id, earlier: ofSeason.next })}#signed`
            : undefined,
        result: result === "drafted" || result === "nothing" ? result : undefined,
      }),
    );
  };

const addressOf = (query: Record<string, string>): string =>
  `/decisions?${new URLSearchParams(query).toString()}`;

type InSeason = {
  readonly season: Season;
  readonly from: string | undefined;
  readonly items: readonly Undecided[];
};

const groupsOf = (
  { random }: Pick<World, "random">,
  seasons: readonly InSeason[],
): { readonly groups: Group[]; readonly frozen: ListedNomination[] } => {
  const groups: Group[] = [];
  const frozen: ListedNomination[] = [];
  for (const { season, from, items: all } of seasons) {
    frozen.push(...all.map(({ nomination }) => nomination).filter(isFrozen));
    const undecided = all.filter(({ nomination }) => !isFrozen(nomination));
    const keyOf = ({ nomination, before }: Undecided) => `${nomination.award} ${before?.id ?? ""}`;
    for (const key of new Set(undecided.map(keyOf))) {
      const own = undecided.filter((one) => keyOf(one) === key);
      const [first] = own;
      if (!first) continue;
      groups.push({
        season,
        award: first.nomination.award,
        nominations: own.map(({ nomination }) => nomination),
        before: first.before?.id,
        after: from,
        formId: random.id("d"),
      });
    }
  }
  return { groups, frozen };
};

export const handler = page({
  name: "list-decisions",
  for: "signed-in",
  run: inject(dependencies, listDecisions),
});
