import { TransactWriteCommand } from "@aws-sdk/lib-dynamodb";
import { WrittenOpinion } from "../../../../schemas/ballots/written-opinion.ts";
import { Unavailable } from "../../../platform/pure/errors.ts";
import type { BallotBoxes } from "../../../ports/ballots.ts";
import { failureOf } from "../../aws-failure.ts";
import { type BallotTable, boxKeys, itemIn, partsIn, prefixes } from "./ballot-table.ts";
import { inTheWay, patiently, reasonsOf } from "./ballot-transaction.ts";
import { mailWrites } from "../kept-mail.ts";
import { itemOf } from "../table-writes.ts";

type At = BallotTable & { readonly workTable: string };

/**
 * Written opinions beside the box that they wait for, so that one which is read alike at the second of
 * closing is either before the count or refused.
 */
export const opinionsIn = (at: At): Pick<BallotBoxes, "opinion" | "opinions" | "keepOpinion"> => ({
  opinion: (sessionId, round, personId) =>
    itemIn(at, WrittenOpinion, boxKeys(sessionId, round).opinion(personId)),

  opinions: (sessionId, round) =>
    partsIn(at, WrittenOpinion, boxKeys(sessionId, round).partition, prefixes.opinion),

  keepOpinion: async (opinion, now, mails = []) => {
    const { client, TableName, workTable } = at;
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
      ...mailWrites(mails, now).map((write) => itemOf(workTable, write)),
    ];
    try {
      await patiently(() => client.send(new TransactWriteCommand({ TransactItems })));
      return "kept";
    } catch (error) {
      const [own, box] = reasonsOf(error);
      if (box === "ConditionalCheckFailed") return "closed";
      if (own === "ConditionalCheckFailed") return "changed";
      if (inTheWay(error)) throw new Unavailable("ballot box", { cause: error });
      throw failureOf(error);
    }
  },
});
