import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { actorIn, deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { asLongAs, hasBegun, readDays } from "./season-days.rules.ts";
import { SeasonDaysPage } from "./season-days.page.tsx";

const dependencies = [providers.clock, providers.registry];

/** Gives a season more time, or other days before it begins, with a reason; its campaign goes on as long. */
export const setSeasonDays =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const { registry, clock } = world;
    const before = await registry.season(params["season"] ?? "");
    if (!before) throw new NotFound("season");
    const today = dayOf(clock.now());
    const shown = { frame, season: before, begun: hasBegun(before, today) };
    const { opens, closes } = before;
    const published = String(before.daysPublished ?? "");
    if (method === "GET")
      return show(SeasonDaysPage({ ...shown, form: { opens, closes, published, reason: "" } }));
    const typed = {
      opens: form.get("opens") ?? "",
      closes: form.get("closes") ?? "",
      published: form.get("published") ?? "",
      reason: form.get("reason") ?? "",
    };
    const read = readDays(before, typed, today);
    if (read.outcome === "incomplete")
      return show(SeasonDaysPage({ ...shown, form: typed, errors: read.errors }), 422);
    const { season, reason } = read;
    // The same form may come twice.
    if (canonical(season) !== canonical(before)) {
      const campaigns = asLongAs(season, await registry.campaign(season.campaignId));
      const facts = {
        name: season.name,
        season: season.id,
        reason,
        opens: season.opens,
        closes: season.closes,
      };
      await registry.keep(
        { seasons: [season], campaigns: [...campaigns] },
        { kind: "corrected", actor: actorIn(seat), facts },
      );
    }
    return seeOther(`/registry?year=${season.year}&said=days`);
  };

export const handler = page({
  name: "set-season-days",
  for: "signed-in",
  run: inject(dependencies, setSeasonDays),
});
