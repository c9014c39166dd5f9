import { linkPlace, type Mail } from "../../schemas/mail.ts";
import type { CampaignYear } from "../../schemas/pledge.ts";
import { after, dayOf, endOfDay } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { type Occasion, pledgeAsked } from "./pledge.mails.ts";

/** Afterwards a link still shows what was signed. */
const secondsToLook = 60 * 86_400;

/**
 * Asks every alliance of the year's clusters that has not pledged, each by one link: to who votes for it, or
 * else to who reviews there.
 */
export const askAlliances =
  ({ registry, clock, publicUrl }: Pick<World, "clock" | "publicUrl" | "registry">) =>
  async (year: CampaignYear, occasion: Occasion): Promise<readonly Mail[]> => {
    const clusters = await registry.clusters(year.year);
    const ids = [...new Set(clusters.flatMap(({ members }) => members))];
    const [units, pledges, holders] = await Promise.all([
      registry.organisations(ids),
      registry.pledges(year, ids),
      registry.holdersOfOffice(dayOf(clock.now())),
    ]);
    const signed = new Set(pledges.flatMap((one) => (one.signed ? [one.organisationId] : [])));
    return units.flatMap((unit) => {
      const there = holders.filter(({ role }) => role.organisationId === unit.id);
      const asked =
        there.find(({ role }) => role.role === "cluster-voter") ??
        there.find(({ role }) => role.role === "reviewer");
      if (!asked || signed.has(unit.id)) return [];
      const { person: to, role } = asked;
      const link = `${publicUrl}/pledge/${linkPlace}`;
      return [
        {
          ...pledgeAsked(year, { unit, to, link, publicUrl, occasion }),
          link: {
            purpose: "pledge",
            subjectId: year.id,
            occasion: 1,
            role: role.role,
            organisationId: unit.id,
            personId: to.id,
            email: to.email,
            expires: after(endOfDay(year.until), secondsToLook),
          },
        },
      ];
    });
  };
