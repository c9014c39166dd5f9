import * as providers from "#functions/adapters/providers.ts";
import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { toCampaignYearId } from "#schemas/registry/pledge.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate, formatShortDate } from "#schemas/values/dates.ts";
import { getChosenCampaign } from "../choose-campaign.rules.ts";
import { inviteToPledge } from "./invite-to-pledge.ts";
import { launchMessages } from "./launch.messages.ts";
import { LaunchCampaignPage } from "./launch.page.tsx";
import { defaultLaunchForm, toLaunchForm, launchForm } from "./launch.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.registrySheets,
];

/**
 * Opens a campaign's registration for a year and emails a link to each alliance in that year's clusters, or with one
 * province to its officers. A later deadline for an already open year extends it and reminds the alliances that have
 * not signed. Its text can be corrected until a unit signs. Idempotent: resubmitting the form only sends emails that
 * have not gone out.
 */
export function launchCampaign(deps: DepsFrom<typeof dependencies>, request: AuthorisedRequest): Promise<Reply> {
  return retryOnConflict(() => serveLaunchForm(deps, request));
}

async function serveLaunchForm(deps: DepsFrom<typeof dependencies>, request: AuthorisedRequest): Promise<Reply> {
  const { pageContext, seat, method, query, form } = request;
  const { registry, clock, hasher } = deps;
  const { ownAlliance } = pageContext;
  const [seasons, years] = await Promise.all([registry.listSeasons(), registry.listCampaignYears()]);
  const campaigns = await registry.findCampaignsForSeasons([...years, ...seasons]);
  const today = toLocalDate(clock.now());
  const definition = launchForm(pageContext.language, campaigns, today);
  const openYear = method === "GET" ? years.find(({ id }) => id === query.get("year")) : undefined;
  // Units sign in Vietnamese, whatever the desk's interface language.
  const pledge = years[0]?.pledge ?? launchMessages.vi.text;
  return serveForm(request, {
    form: definition,
    stored: openYear && toLaunchForm(openYear),
    defaults: openYear ? undefined : defaultLaunchForm({ campaigns, seasons }, pledge, today, query.get("year")),
    render: (state) => LaunchCampaignPage({ form: state }),
    save: async (values, posted) => {
      const campaign = getChosenCampaign(values, campaigns);
      const { errors } = launchMessages[pageContext.language];
      const year = {
        campaignId: campaign.id,
        name: campaign.name,
        year: values.year,
        until: values.until,
        pledge: values.pledge,
      };
      const clusters = await registry.listClusters(year.year);
      if (clusters.length === 0 && !ownAlliance) {
        const refused = withErrors(posted, { year: errors["no-clusters"] });
        return htmlReply(pageContext, LaunchCampaignPage, { form: refused, yearWithoutClusters: year.year }, 422);
      }

      const id = toCampaignYearId({ campaignId: campaign.id, year: year.year }, hasher);
      const existing = years.find((candidate) => candidate.id === id);
      const compared = existing && definition.parse(form, toLaunchForm(existing));
      if (compared?.status === 409) return htmlReply(pageContext, LaunchCampaignPage, { form: compared }, 409);
      if (existing && existing.until > year.until) return { errors: { until: errors.earlier } };
      const isCorrected = existing !== undefined && existing.pledge !== year.pledge;
      if (isCorrected && (await registry.listPledgeSums(existing)).some(({ pledged }) => pledged > 0))
        return { errors: { pledge: errors.signed } };
      const now = clock.now();
      const launched = { openedAt: now, ...existing, ...year, id, ...(isCorrected && { correctedAt: now }) };
      if (isCorrected || existing?.until !== year.until) {
        const campaignExists = campaigns.some((candidate) => candidate.id === campaign.id);
        const name = `${launchMessages.vi.title}: ${year.name}, ${year.year}, đến hết ${formatShortDate(year.until)}`;
        const auditEntry = { actor: actorFromSeat(seat), facts: { name } };
        try {
          await registry.launchCampaignYear(launched, campaignExists ? undefined : campaign, auditEntry);
        } catch (error) {
          // A concurrent request opened or extended the same year. Validate the form again against the new state.
          if (error instanceof IllegalMove) throw new StaleWrite(`Campaign year ${id} changed`, { cause: error });
          throw error;
        }
      }
      const mailCount = await inviteToPledge(deps, launched, { isExtended: existing !== undefined, ownAlliance });
      return `${routes.campaigns()}?year=${id}&asked=${mailCount}`;
    },
  });
}

export const handler = page({
  name: "launch-campaign",
  for: audiences.desk,
  run: inject(dependencies, launchCampaign),
});
