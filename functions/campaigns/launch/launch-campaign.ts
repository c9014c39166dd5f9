import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import { Forbidden, IllegalMove } from "../../platform/pure/errors.ts";
import { actorFromSeat, findDeskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { buildPledgeInvitations } from "../pledge-invitations.ts";
import { LaunchCampaignPage } from "./launch.page.tsx";
import {
  defaultLaunchForm,
  toLaunchForm,
  type LaunchError,
  parseLaunchForm,
  readLaunchForm,
} from "./launch.rules.ts";
import { launchMessages } from "./launch.messages.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
];

/**
 * Opens a campaign's registration for a year and emails a link to each alliance in that year's
 * clusters. A later deadline for an already open year extends it and reminds the alliances that
 * have not signed. Idempotent: resubmitting the form only sends emails that have not gone out.
 */
export const launchCampaign =
  (deps: DepsFrom<typeof dependencies>) =>
  async (request: SignedInRequest): Promise<Reply> => {
    const { pageContext, viewer, method, query, form } = request;
    const seat = findDeskSeat(viewer);
    if (!seat) throw new Forbidden("Only the desk may open a campaign's registration");
    const { registry, clock, digester } = deps;
    const [seasons, years] = await Promise.all([
      registry.listSeasons(),
      registry.listCampaignYears(),
    ]);
    const campaigns = await registry.findCampaignsForSeasons([...years, ...seasons]);
    const today = toLocalDate(clock.now());
    if (method === "GET") {
      const openYear = years.find(({ id }) => id === query.get("year"));
      // Units sign in Vietnamese, whatever the desk's interface language.
      const pledge = years[0]?.pledge ?? launchMessages.vi.text;
      const initialForm = openYear
        ? toLaunchForm(openYear)
        : defaultLaunchForm(campaigns, pledge, today);
      return htmlReply(LaunchCampaignPage({ pageContext, campaigns, form: initialForm }));
    }
    const formInput = readLaunchForm(form);
    const refuse = (errors: readonly LaunchError[]) =>
      htmlReply(LaunchCampaignPage({ pageContext, campaigns, form: formInput, errors }), 422);
    const parsed = parseLaunchForm(formInput, campaigns, today);
    if (parsed.outcome === "incomplete") return refuse(parsed.errors);
    const { campaign, year } = parsed;
    const clusters = await registry.listClusters(year.year);
    if (clusters.length === 0) return refuse([{ field: "year", problem: "no-clusters" }]);

    const id = `c-${digester(`${campaign.id} ${year.year}`).slice(0, 16)}`;
    const existing = years.find((candidate) => candidate.id === id);
    // Once registration is open, the pledge text cannot change and the deadline cannot move
    // earlier.
    if (existing && (existing.pledge !== year.pledge || existing.until > year.until))
      return refuse([{ field: "year", problem: "taken" }]);
    const launched = { ...year, id, openedAt: existing?.openedAt ?? clock.now() };
    if (existing?.until !== year.until) {
      const campaignExists = campaigns.some((candidate) => candidate.id === campaign.id);
      const name = `${launchMessages.vi.title}: ${year.name}, ${year.year}, đến hết ${formatShortDate(year.until)}`;
      const auditEntry = { actor: actorFromSeat(seat), facts: { name } };
      try {
        await registry.launchCampaignYear(
          launched,
          campaignExists ? undefined : campaign,
          auditEntry,
        );
      } catch (error) {
        // A concurrent request opened or extended the same year. Validate the form again against
        // the new state.
        if (error instanceof IllegalMove) return launchCampaign(deps)(request);
        throw error;
      }
    }
    const round = { name: `until-${year.until}`, again: existing !== undefined };
    const mails = await buildPledgeInvitations(deps)(launched, round);
    await deps.mailer.send(...mails);
    return seeOther(`/campaigns?year=${id}&asked=${mails.length}`);
  };

export const handler = page({
  name: "launch-campaign",
  for: "signed-in",
  run: inject(dependencies, launchCampaign),
});
