import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { RoleName } from "../../../schemas/registry.ts";
import type { Waiting } from "../../../schemas/stage.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { reportSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { forecast, isKnownEnough } from "./forecast.rules.ts";
import { type PlaceNames, SeasonPage } from "./season.page.tsx";
import { standsIn } from "./season.rules.ts";
import { seasonWords } from "./season.messages.ts";

/** Days of the forecast that are shown, the next ones. */
const mostDays = 10;

const dependencies = [
  providers.clock,
  providers.registry,
  providers.reportSums,
  providers.standings,
];

/** How many nominations of a season, or of all, stand where, how old they are, and what will be late. */
export const showSeason =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, query }: SignedInVisit): Promise<Reply> => {
    if (!reportSeat(viewer)) throw new Forbidden("desk");
    const { registry, reportSums, standings } = world;
    const today = dayOf(world.clock.now());
    const year = Number(today.slice(0, 4));
    const [seasons, counted, holders, alliances, ...years] = await Promise.all([
      registry.seasons(),
      standings.waiting(),
      registry.holdersOfOffice(today),
      registry.alliances(),
      reportSums.dealtWith(String(year - 1)),
      reportSums.dealtWith(String(year)),
    ]);
    const season = seasons.find(({ id }) => id === query.get("season"))?.id ?? "";
    const waiting = counted.waiting.filter(({ seasonId }) => season === "" || seasonId === season);
    const past = years.flat();

    const { late: words } = seasonWords[frame.language];
    const [national] = await registry.organisations([nationalAllianceId]);
    const names = new Map(
      [...alliances, ...(national ? [national] : [])].map((one) => [one.id, one.name]),
    );
    const nameOf: PlaceNames = ({ awaited, placeId }) => {
      const name = names.get(placeId) ?? placeId;
      if (awaited === "revision") return { name: words.units(name), people: [] };
      const people = holders.filter(
        ({ role }) => role.organisationId === placeId && role.role === roleOf[awaited],
      );
      return { name, people: people.map(({ person }) => person.name) };
    };
    return show(
      SeasonPage({
        frame,
        at: counted.at,
        seasons,
        season,
        nameOf,
        stands: standsIn(waiting, today),
        late: isKnownEnough(past) ? forecast(waiting, past, today).slice(0, mostDays) : undefined,
      }),
    );
  };

/** Who has a nomination in a stage. */
const roleOf: Readonly<Record<Exclude<Waiting["awaited"], "revision">, RoleName>> = {
  "province-review": "reviewer",
  "cluster-vote": "cluster-voter",
  appraisal: "desk",
  "council-vote": "desk",
  decision: "chairman",
};

export const handler = page({
  name: "show-season",
  for: "signed-in",
  run: inject(dependencies, showSeason),
});
