import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Registry } from "#functions/ports/registry/registry.ts";
import type { Clock } from "#functions/ports/system.ts";
import { CampaignYear, type CampaignYearKey, Pledge, PledgeSum, toCampaignYearId } from "#schemas/registry/pledge.ts";
import { toUnitSortKey } from "#schemas/values/name-order.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys, sha256Hex } from "../keys.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { writeWithSeatLog } from "../seats/dynamo-seat-log.ts";
import type { WorkTable } from "../work-table.ts";
import { buildEditedRowWrites } from "./edited-rows.ts";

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
  savePledge: async (pledge, before, mails = []) => {
    const { organisationId, allianceId, name, signed } = pledge;
    const version = (before?.version ?? 0) + 1;
    const put = {
      ...keys.pledge(pledge, organisationId),
      placePK: indexPartitions.placeOfPledges(pledge, allianceId),
      placeSK: `${toUnitSortKey(name)}#${organisationId}`,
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
      ...buildOutboxWrites(mails, clock.now()),
    ]);
  },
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
