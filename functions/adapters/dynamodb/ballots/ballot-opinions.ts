import type { BallotBoxStore } from "#functions/ports/votes/ballots.ts";
import { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { toTransactItem } from "../table-writes.ts";
import { getCancellationReasons } from "../write-conflicts.ts";
import { type BallotTable, boxKeys, getBoxItem, queryBoxItems, boxKeyPrefixes } from "./ballot-table.ts";

type Tables = BallotTable & { readonly workTable: string };

/**
 * Creates the written opinion methods of the ballot box store. Each save checks the box in the same transaction, so an
 * opinion confirmed at the moment of closing is either counted or rejected.
 */
export const createOpinionMethods = (
  tables: Tables,
): Pick<BallotBoxStore, "findOpinion" | "listOpinions" | "saveOpinion"> => ({
  findOpinion: (sessionId, round, personId) =>
    getBoxItem(tables, WrittenOpinion, boxKeys(sessionId, round).opinion(personId)),

  listOpinions: (sessionId, round) =>
    queryBoxItems(tables, WrittenOpinion, boxKeys(sessionId, round).partition, boxKeyPrefixes.opinion),

  saveOpinion: async (opinion, now, mails = []) => {
    const { client, TableName, workTable } = tables;
    const keys = boxKeys(opinion.sessionId, opinion.round);
    const { version } = opinion;
    const Item = { ...keys.opinion(opinion.personId), ...opinion, version: version + 1 };
    const TransactItems = [
      {
        Put: {
          TableName,
          Item,
          ...(version === 0
            ? { ConditionExpression: "attribute_not_exists(PK)" }
            : {
                ConditionExpression: "version = :version",
                ExpressionAttributeValues: { ":version": version },
              }),
        },
      },
      {
        ConditionCheck: {
          TableName,
          Key: keys.box,
          ConditionExpression: "#state = :open AND closesAt > :now",
          ExpressionAttributeNames: { "#state": "state" },
          ExpressionAttributeValues: { ":open": "open", ":now": now },
        },
      },
      ...buildOutboxWrites(mails, now).map((write) => toTransactItem(workTable, write)),
    ];
    try {
      await client.transact({ TransactItems });
      return "kept";
    } catch (error) {
      const [opinionReason, boxReason] = getCancellationReasons(error);
      if (boxReason === "ConditionalCheckFailed") return "closed";
      if (opinionReason === "ConditionalCheckFailed") return "changed";
      throw error;
    }
  },
});
