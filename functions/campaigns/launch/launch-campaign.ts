import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import { Forbidden, IllegalMove } from "../../platform/pure/errors.ts";
import { actorIn, deskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { askAlliances } from "../ask-alliances.ts";
import { LaunchPage } from "./launch.page.tsx";
import { blankLaunch, formOf, type LaunchError, readLaunch, typedLaunch } from "./launch.rules.ts";
import { launchWords } from "./launch.messages.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
];

/**
 * Lets units register for a campaign in a year and mails each alliance of its clusters a link. A later day for a
 * year that is open prolongs it, and reminds those who have not signed. The same form sent again opens nothing
 * more, and sends what has not left.
 */
export const launchCampaign =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { frame, viewer, method, query, form } = visit;
    const seat = deskSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const { registry, clock, digester } = world;
    const [seasons, years] = await Promise.all([registry.seasons(), registry.campaignYears()]);
    const campaigns = await registry.campaignsOf([...years, ...seasons]);
    const today = dayOf(clock.now());
    if (method === "GET") {
      const open = years.find(({ id }) => id === query.get("year"));
      // Units sign in Vietnamese, whatever language the desk reads.
      const pledge = years[0]?.pledge ?? launchWords.vi.text;
      const filled = open ? formOf(open) : blankLaunch(campaigns, pledge, today);
      return show(LaunchPage({ frame, campaigns, form: filled }));
    }
    const typed = typedLaunch(form);
    const refuse = (errors: readonly LaunchError[]) =>
      show(LaunchPage({ frame, campaigns, form: typed, errors }), 422);
    const read = readLaunch(typed, campaigns, today);
    if (read.outcome === "incomplete") return refuse(read.errors);
    const { campaign, year } = read;
    const clusters = await registry.clusters(year.year);
    if (clusters.length === 0) return refuse([{ field: "year", problem: "no-clusters" }]);

    const id = `c-${digester(`${campaign.id} ${year.year}`).slice(0, 16)}`;
    const before = years.find((one) => one.id === id);
    // Nobody is held to other words than those that were signed, or loses a day that was promised.
    if (before && (before.pledge !== year.pledge || before.until > year.until))
      return refuse([{ field: "year", problem: "taken" }]);
    const launched = { ...year, id, openedAt: before?.openedAt ?? clock.now() };
    if (before?.until !== year.until) {
      const known = campaigns.some((one) => one.id === campaign.id);
      const name = `${launchWords.vi.title}: ${year.name}, ${year.year}, đến hết ${shortDate(year.until)}`;
      const word = { actor: actorIn(seat), facts: { name } };
      try {
        await registry.launch(launched, known ? undefined : campaign, word);
      } catch (error) {
        // Somebody else did so at the same moment: the form is held against what stands now.
        if (error instanceof IllegalMove) return launchCampaign(world)(visit);
        throw error;
      }
    }
    const occasion = { name: `until-${year.until}`, again: before !== undefined };
    const mails = await askAlliances(world)(launched, occasion);
    await world.mailer.send(...mails);
    return seeOther(`/campaigns?year=${id}&asked=${mails.length}`);
  };

export const handler = page({
  name: "launch-campaign",
  for: "signed-in",
  run: inject(dependencies, launchCampaign),
});
