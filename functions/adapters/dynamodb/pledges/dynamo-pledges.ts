import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { CampaignYear, type CampaignYearKey, Pledge, PledgeSum, toCampaignYearId } from "#schemas/registry/pledge.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys, sha256Hex } from "../keys.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildEditedRowWrites } from "../registry/edited-rows.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";
import { buildPledgeWrites, movePledge } from "./pledge-writes.ts";

const pageSize = 100;

const listPledgeSums = (table: WorkTable, campaignYear: CampaignYearKey): Promise<PledgeSum[]> =>
  table.queryAll(PledgeSum, { partition: keys.pledgeSum(campaignYear, "").PK });

/**
 * Creates the registry's methods for campaign years and pledges. An alliance's total is incremented when a unit signs.
 */
export const createPledgeMethods = (
  table: WorkTable,
  clock: Clock,
): Pick<
  Registry,
  | "findCampaignYear"
  | "listCampaignYears"
  | "savePledge"
  | "movePledge"
  | "launchCampaignYear"
  | "findPledges"
  | "listPledgesByAlliance"
  | "listPledgeSums"
  | "listPledgedIds"
> => ({
  findCampaignYear: (key) => table.get(CampaignYear, keys.campaignYear(toCampaignYearId(key, sha256Hex))),
  listCampaignYears: async () => {
    const years = await table.queryAll(CampaignYear, { partition: keys.campaignYear("").PK });
    return years.toSorted((a, b) => (a.until > b.until ? -1 : 1));
  },
  launchCampaignYear: (year, campaign, context) =>
    writeWithSeatLog(table, async () => {
      const existing = await table.get(CampaignYear, keys.campaignYear(year.id));
      const isCorrected = existing !== undefined && existing.pledge !== year.pledge;
      if (existing && (existing.until > year.until || (existing.until === year.until && !isCorrected)))
        throw new IllegalMove(`Campaign year ${year.id} is already open until that date or later`);
      if (isCorrected && (await listPledgeSums(table, year)).some(({ pledged }) => pledged > 0))
        throw new IllegalMove(`The pledge of campaign year ${year.id} has been signed`);
      const at = clock.now();
      return {
        event: { ...context, kind: existing ? "corrected" : "added", at },
        writes: [
          { put: { ...keys.campaignYear(year.id), ...year } },
          ...buildEditedRowWrites({ campaigns: campaign ? [campaign] : [] }),
          buildFollowUpWrite({ kind: existing ? "extended-pledges" : "opened-pledges", recordId: year.id, at }),
        ],
      };
    }),
  findPledges: (campaignYear, ids) =>
    table.getMany(
      Pledge,
      ids.map((id) => keys.pledge(campaignYear, id)),
    ),
  savePledge: (pledge, before, mails = []) =>
    table.write([...buildPledgeWrites({ before, after: pledge }), ...buildOutboxWrites(mails, clock.now())]),
  movePledge: (pledge, unit) => movePledge(table, pledge, unit),
  listPledgesByAlliance: (campaignYear, allianceId, cursor) =>
    table.queryLagging(Pledge, {
      index: "byPlace",
      partition: indexPartitions.placeOfPledges(campaignYear, allianceId),
      limit: pageSize,
      cursor,
    }),
  listPledgedIds: async (campaignYear, allianceId) => {
    const rows = await table.queryAllLagging(Pledge.pick({ organisationId: true }), {
      index: "byPlace",
      partition: indexPartitions.placeOfPledges(campaignYear, allianceId),
      hasAttribute: "signed",
      projection: ["organisationId"],
    });
    return rows.map(({ organisationId }) => organisationId);
  },
  listPledgeSums: (campaignYear) => listPledgeSums(table, campaignYear),
});
