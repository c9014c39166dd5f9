import { deflateRawSync, inflateRawSync } from "node:zlib";
import * as z from "zod";
import type { AwardListStore } from "#functions/ports/registry/earlier-awards.ts";
import type { Clock } from "#functions/ports/system.ts";
import { AwardList, AwardListSummary } from "#schemas/earlier-awards/award-list.ts";
import { buildFollowUpWrite } from "../messaging/dynamo-follow-ups.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { entryKeys } from "../registry/entry-keys.ts";
import type { WorkTable } from "../work-table.ts";

/** The pending rows are compressed, because long names could otherwise exceed an item's 400 KB. */
const ListRow = AwardList.extend({ pending: z.string() });

export const createAwardListMethods = (table: WorkTable, clock: Clock): AwardListStore => ({
  findList: async (id) => {
    const row = await table.get(ListRow, entryKeys.awardList(id));
    if (!row) return undefined;
    const pending: unknown = JSON.parse(inflateRawSync(Buffer.from(row.pending, "base64")).toString());
    return { ...row, pending: AwardList.shape.pending.parse(pending) };
  },
  listLists: (allianceId) =>
    table.queryAll(AwardListSummary, { partition: entryKeys.awardListSummary(allianceId, "").PK }),
  saveList: async (list, mails = []) => {
    const { id, allianceId, state, version } = list;
    const at = clock.now();
    const pending = deflateRawSync(JSON.stringify(list.pending)).toString("base64");
    const isUnfinished = state === "loading" || state === "withdrawing";
    await table.write([
      {
        put: { ...entryKeys.awardList(id), ...list, pending, version: version + 1 },
        when: version === 0 ? "absent" : { version },
      },
      { put: { ...entryKeys.awardListSummary(allianceId, id), ...AwardListSummary.parse(list) } },
      ...(isUnfinished ? [buildFollowUpWrite({ kind: "award-list", recordId: id, at })] : []),
      ...buildOutboxWrites(mails, at),
    ]);
  },
});
