import { CampaignYear, Pledge, PledgeSum } from "../../../../schemas/pledge.ts";
import { IllegalMove } from "../../../platform/pure/errors.ts";
import { plainText } from "../../../../schemas/values/plain-text.ts";
import type { Registry } from "../../../ports/registry.ts";
import type { Clock } from "../../../ports/system.ts";
import { keys, lists } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";
import { writeLogged } from "./dynamo-seat-log.ts";
import { keptWrites } from "./load-registry-file.ts";

/** Units on one page of a list. */
const pageSize = 100;

/** What units registered for the years of campaigns; how many did is added up as they sign. */
export const dynamoPledges = (
  table: WorkTable,
  clock: Clock,
): Pick<
  Registry,
  "campaignYears" | "keepPledge" | "launch" | "pledges" | "pledgesIn" | "pledgeSums"
> => ({
  campaignYears: async () => {
    const all = await table.all(CampaignYear, { partition: keys.campaignYear("").PK });
    return all.toSorted((one, two) => (one.until > two.until ? -1 : 1));
  },
  launch: (year, campaign, word) =>
    writeLogged(table, async () => {
      const known = await table.get(CampaignYear, keys.campaignYear(year.id));
      if (known && (known.pledge !== year.pledge || known.until >= year.until))
        throw new IllegalMove("open already");
      return {
        event: { ...word, kind: known ? "corrected" : "added", at: clock.now() },
        writes: [
          { put: { ...keys.campaignYear(year.id), ...year } },
          ...keptWrites({ campaigns: campaign ? [campaign] : [] }),
        ],
      };
    }),
  pledges: (of, ids) =>
    table.getMany(
      Pledge,
      ids.map((id) => keys.pledge(of, id)),
    ),
  keepPledge: async (pledge, before) => {
    const { organisationId, allianceId, name, signed } = pledge;
    const version = (before?.version ?? 0) + 1;
    const put = {
      ...keys.pledge(pledge, organisationId),
      placePK: lists.placeOfPledges(pledge, allianceId),
      placeSK: `${plainText(name).slice(0, 200)}#${organisationId}`,
      ...pledge,
      version,
    };
    await table.write([
      { put, when: before ? { version: before.version } : "absent" },
      {
        at: keys.pledgeSum(pledge, allianceId),
        set: { allianceId },
        add: { pledged: signed && !before?.signed ? 1 : 0 },
      },
    ]);
  },
  pledgesIn: (of, allianceId, cursor) =>
    table.query(Pledge, {
      index: "byPlace",
      partition: lists.placeOfPledges(of, allianceId),
      limit: pageSize,
      cursor,
    }),
  pledgeSums: (of) => table.all(PledgeSum, { partition: keys.pledgeSum(of, "").PK }),
});
