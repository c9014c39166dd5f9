import * as providers from "#functions/adapters/providers.ts";
import { getChosenCampaign } from "#functions/campaigns/choose-campaign.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { assertUnchanged } from "#functions/registry/assert-unchanged.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { questionFarDay } from "./far-day.rules.ts";
import { findPledgeWarning, isWarningUnseen, withRegisteredCampaign } from "./pledge-warning.rules.ts";
import { findSeasonId } from "./season-id.ts";
import { seasonMessages } from "./season.messages.ts";
import { SeasonPage } from "./season.page.tsx";
import { firstSeasonForm, listCampaignsToSave, nextSeasonForm, seasonForm, toSeason } from "./season.rules.ts";

const dependencies = [providers.clock, providers.registry];

/**
 * Handles the form that opens a season, prefilled from the season named in the `like` query parameter or else the
 * latest one.
 */
export function openSeason(deps: DepsFrom<typeof dependencies>, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, seat, method, query, form } = request;
  return retryOnConflict(async () => {
    const { registry, clock } = deps;
    const [seasons, campaignYears] = await Promise.all([registry.listSeasons(), registry.listCampaignYears()]);
    const templateId = query.get("like");
    if (method === "GET" && templateId === null) {
      // Prefer the annual season, since it recurs each year.
      const last = seasons.find(({ kind }) => kind === "annual") ?? seasons[0];
      // Pin the template in the URL, so that going back after opening a season shows the same form, not the following
      // year's.
      return seeOther(`${routes.newSeason()}?like=${last?.id ?? ""}`);
    }

    const campaigns = await registry.findCampaignsForSeasons([...seasons, ...campaignYears]);
    const template = method === "GET" ? seasons.find(({ id }) => id === templateId) : undefined;
    const { errors } = seasonMessages[pageContext.language];
    const defaults = template ? nextSeasonForm(template, campaigns) : firstSeasonForm(toLocalDate(clock.now()));
    return serveForm(request, {
      form: seasonForm(pageContext.language, campaigns, campaignYears),
      defaults: withRegisteredCampaign(defaults, campaignYears),
      render: (state) =>
        SeasonPage({
          isFirst: seasons.length === 0,
          template,
          warning: findPledgeWarning(state.input, campaignYears),
          form: state,
        }),
      save: async (values) => {
        const farDay = questionFarDay(pageContext.language, values, form);
        if (farDay !== undefined) return { errors: { closes: farDay } };
        const campaign = getChosenCampaign(values, campaigns);
        if (isWarningUnseen(findPledgeWarning(form, campaignYears), form))
          return { errors: { pledge: errors.warning } };

        const season = toSeason(
          values,
          campaign,
          form.getAll("awards"),
          await findSeasonId(deps, values.name, seasons),
        );
        const redirect = `${seasonPath(season)}&said=season`;
        const existing = await registry.findSeason(season.id);
        if (existing) {
          // An identical season means that the form was resubmitted.
          return canonicalJson(existing) === canonicalJson(season) ? redirect : { errors: { name: errors.taken } };
        }

        await registry.saveEdit(
          {
            seasons: [season],
            campaigns: listCampaignsToSave(season, campaign, campaigns),
          },
          {
            kind: "added",
            precondition: assertUnchanged(undefined, () => registry.findSeason(season.id)),
            actor: actorFromSeat(seat),
            facts: { name: season.name, season: season.id },
          },
        );
        return redirect;
      },
    });
  });
}

export const handler = page({
  name: "open-season",
  for: audiences.desk,
  run: inject(dependencies, openSeason),
});
