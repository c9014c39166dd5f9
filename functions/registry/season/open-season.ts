import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { actorIn, deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { SeasonPage } from "./season.page.tsx";
import {
  firstSeason,
  readSeason,
  type SeasonError,
  seasonLike,
  typedSeason,
} from "./season.rules.ts";
import { seasonWords } from "./season.messages.ts";

const dependencies = [providers.clock, providers.registry];

/** Opens a season, filled in like the last one or the one that the address names. */
export const openSeason =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, query, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const { registry, clock } = world;
    const [seasons, launched] = await Promise.all([registry.seasons(), registry.campaignYears()]);
    const named = query.get("like");
    if (method === "GET" && named === null) {
      // What comes again each year is the annual one.
      const last = seasons.find(({ kind }) => kind === "annual") ?? seasons[0];
      // Whoever comes back to this address after opening a season sees the same form, not the year after.
      return seeOther(`/registry/seasons/new?like=${last?.id ?? ""}`);
    }
    const campaigns = await registry.campaignsOf([...seasons, ...launched]);
    if (method === "GET") {
      const like = seasons.find(({ id }) => id === named);
      // Cooperatives read these names in Vietnamese, whatever language the desk reads.
      const blank = like
        ? seasonLike(like, campaigns)
        : firstSeason(dayOf(clock.now()), seasonWords.vi.usual);
      return show(SeasonPage({ frame, campaigns, like, form: blank }));
    }
    const typed = typedSeason(form);
    const refuse = (errors: readonly SeasonError[]) =>
      show(SeasonPage({ frame, campaigns, form: typed, errors }), 422);
    const read = readSeason(typed, campaigns);
    if (read.outcome === "incomplete") return refuse(read.errors);
    const { season, campaign } = read;
    const done = seeOther(`/registry?year=${season.year}&said=season`);
    const before = await registry.season(season.id);
    if (before) {
      // The same form, sent before.
      return canonical(before) === canonical(season)
        ? done
        : refuse([{ field: "name", problem: "taken" }]);
    }
    await registry.keep(
      { seasons: [season], campaigns: (await registry.campaign(campaign.id)) ? [] : [campaign] },
      { kind: "added", actor: actorIn(seat), facts: { name: season.name, season: season.id } },
    );
    return done;
  };

export const handler = page({
  name: "open-season",
  for: "signed-in",
  run: inject(dependencies, openSeason),
});
