import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { actorFromSeat, findDeskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { SeasonPage } from "./season.page.tsx";
import {
  firstSeasonForm,
  parseSeasonForm,
  type SeasonError,
  nextSeasonForm,
  readSeasonForm,
} from "./season.rules.ts";
import { seasonMessages } from "./season.messages.ts";

const dependencies = [providers.clock, providers.registry];

/**
 * Handles the form that opens a season, prefilled from the season named in the `like` query
 * parameter or else the latest one.
 */
export const openSeason =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({ pageContext, viewer, method, query, form }: SignedInRequest): Promise<Reply> => {
    const seat = findDeskSeat(viewer);
    if (!seat) throw new Forbidden("Only the desk may open a season");
    const { registry, clock } = deps;
    const [seasons, campaignYears] = await Promise.all([
      registry.listSeasons(),
      registry.listCampaignYears(),
    ]);
    const templateId = query.get("like");
    if (method === "GET" && templateId === null) {
      // Prefer the annual season, since it recurs each year.
      const last = seasons.find(({ kind }) => kind === "annual") ?? seasons[0];
      // Pin the template in the URL, so that going back after opening a season shows the same form,
      // not the following year's.
      return seeOther(`/registry/seasons/new?like=${last?.id ?? ""}`);
    }
    const campaigns = await registry.findCampaignsForSeasons([...seasons, ...campaignYears]);
    if (method === "GET") {
      const template = seasons.find(({ id }) => id === templateId);
      // Cooperatives read these names in Vietnamese, whatever the desk's interface language.
      const initialForm = template
        ? nextSeasonForm(template, campaigns)
        : firstSeasonForm(toLocalDate(clock.now()), seasonMessages.vi.defaultNames);
      return htmlReply(SeasonPage({ pageContext, campaigns, template, form: initialForm }));
    }
    const formInput = readSeasonForm(form);
    const refuse = (errors: readonly SeasonError[]) =>
      htmlReply(SeasonPage({ pageContext, campaigns, form: formInput, errors }), 422);
    const parsed = parseSeasonForm(formInput, campaigns);
    if (parsed.outcome === "incomplete") return refuse(parsed.errors);
    const { season, campaign } = parsed;
    const redirect = seeOther(`/registry?year=${season.year}&said=season`);
    const existing = await registry.findSeason(season.id);
    if (existing) {
      // An identical season means that the form was resubmitted.
      return canonicalJson(existing) === canonicalJson(season)
        ? redirect
        : refuse([{ field: "name", problem: "taken" }]);
    }
    await registry.saveEdit(
      {
        seasons: [season],
        campaigns: (await registry.findCampaign(campaign.id)) ? [] : [campaign],
      },
      {
        kind: "added",
        actor: actorFromSeat(seat),
        facts: { name: season.name, season: season.id },
      },
    );
    return redirect;
  };

export const handler = page({
  name: "open-season",
  for: "signed-in",
  run: inject(dependencies, openSeason),
});
