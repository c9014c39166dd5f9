import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import {
  DynamoDBDocumentClient,
  TransactWriteCommand,
  type TransactWriteCommandInput,
} from "@aws-sdk/lib-dynamodb";
import { Mandate, Succession, type BallotBox } from "../../../../schemas/ballots/ballot-box.ts";
import type { Instant } from "../../../../schemas/primitives.ts";
import { Unavailable } from "../../../platform/pure/errors.ts";
import { mailWrites } from "../kept-mail.ts";
import { itemOf } from "../table-writes.ts";
import type { Mail } from "../../../../schemas/mail.ts";
import type { Seating, SeatingOutcome } from "../../../ports/ballots.ts";
import { failureOf } from "../../aws-failure.ts";
import { openBallotTable, boxKeys, itemIn, partsIn, prefixes } from "./ballot-table.ts";
import { inTheWay, patiently, reasonsOf } from "./ballot-transaction.ts";

type Write = NonNullable<TransactWriteCommandInput["TransactItems"]>[number];
type Place = Pick<BallotBox, "sessionId" | "round">;

/** A write, and what it means when its condition does not hold. */
type Step = { readonly write: Write; readonly refused?: SeatingOutcome };

/**
 * Deputies and successors in the table of the ballots, so that one transaction can hold them against
 * the marker of the seat: of a ballot and a change of who casts it, made at once, one is refused.
 */
export const dynamoSeating = (TableName: string, workTable: string): Seating => {
  const client = DynamoDBDocumentClient.from(new DynamoDBClient({}));
  const at = openBallotTable(client, TableName);

  /** Writes all or nothing; answers what the first write that was refused stands for. */
  const change = async (steps: readonly Step[]): Promise<SeatingOutcome> => {
    const TransactItems = steps.map(({ write }) => write);
    try {
      await patiently(() => client.send(new TransactWriteCommand({ TransactItems })));
      return "done";
    } catch (error) {
      const refused = steps[reasonsOf(error).indexOf("ConditionalCheckFailed")]?.refused;
      if (refused !== undefined) return refused;
      if (inTheWay(error)) throw new Unavailable("ballot box", { cause: error });
      throw failureOf(error);
    }
  };

  const unvoted = ({ sessionId, round }: Place, memberId: string): Step => ({
    write: {
      ConditionCheck: {
        TableName,
        Key: boxKeys(sessionId, round).marker(memberId),
        ConditionExpression: "attribute_not_exists(PK)",
      },
    },
    refused: "already-cast",
  });

  /** What each of two changes may do alone, both together may not: the second is judged anew. */
  const reseats = ({ sessionId, round }: Place, now: Instant, seen: number): Step => ({
    write: {
      Update: {
        TableName,
        Key: boxKeys(sessionId, round).box,
        UpdateExpression: "SET seating = :next",
        ConditionExpression: `${taking} AND ${seen === 0 ? "attribute_not_exists(seating)" : "seating = :seen"}`,
        ExpressionAttributeNames: { "#state": "state" },
        ExpressionAttributeValues: {
          ":open": "open",
          ":now": now,
          ":next": seen + 1,
          ...(seen > 0 && { ":seen": seen }),
        },
      },
    },
    refused: "changed",
  });

  const told = (mails: readonly Mail[], now: Instant): Step[] =>
    mailWrites(mails, now).map((write) => ({ write: itemOf(workTable, write) }));

  return {
    deputy: (sessionId, round, memberId) =>
      itemIn(at, Mandate, boxKeys(sessionId, round).mandate(memberId)),

    successor: (sessionId, round, memberId) =>
      itemIn(at, Succession, boxKeys(sessionId, round).succession(memberId)),

    all: async (sessionId, round) => {
      const { partition } = boxKeys(sessionId, round);
      return {
        mandates: await partsIn(at, Mandate, partition, prefixes.mandate),
        successions: await partsIn(at, Succession, partition, prefixes.succession),
      };
    },

    name: (mandate, now, seen, mails = []) => {
      const { sessionId, round, memberId, deputyId } = mandate;
      const keys = boxKeys(sessionId, round);
      const fresh = { TableName, ConditionExpression: "attribute_not_exists(PK)" };
      return change([
        unvoted(mandate, memberId),
        {
          write: { Put: { ...fresh, Item: { ...keys.mandate(memberId), ...mandate } } },
          refused: "stands",
        },
        {
          write: { Put: { ...fresh, Item: { ...keys.deputy(deputyId), memberId } } },
          refused: "taken",
        },
        reseats(mandate, now, seen),
        ...told(mails, now),
      ]);
    },

    takeBack: (mandate, now, mails = []) => {
      const { sessionId, round, memberId, deputyId, id } = mandate;
      const keys = boxKeys(sessionId, round);
      return change([
        unvoted(mandate, memberId),
        {
          write: {
            ConditionCheck: {
              TableName,
              Key: keys.box,
              ConditionExpression: taking,
              ExpressionAttributeNames: { "#state": "state" },
              ExpressionAttributeValues: { ":open": "open", ":now": now },
            },
          },
          refused: "closed",
        },
        {
          write: {
            Delete: {
              TableName,
              Key: keys.mandate(memberId),
              ConditionExpression: "id = :id",
              ExpressionAttributeValues: { ":id": id },
            },
          },
          refused: "stands",
        },
        { write: { Delete: { TableName, Key: keys.deputy(deputyId) } } },
        ...told(mails, now),
      ]);
    },

    passOn: (succession, now, seen) => {
      const { sessionId, round, memberId, personId, ended } = succession;
      const keys = boxKeys(sessionId, round);
      const remove = (Key: ReturnType<typeof keys.mandate>): Step => ({
        write: { Delete: { TableName, Key } },
      });
      return change([
        unvoted(succession, memberId),
        reseats(succession, now, seen),
        { write: { Put: { TableName, Item: { ...keys.succession(memberId), ...succession } } } },
        // Somebody who had passed a seat on and takes one over votes again.
        remove(keys.succession(personId)),
        remove(keys.mandate(memberId)),
        ...(ended ? [remove(keys.deputy(ended.deputyId))] : []),
      ]);
    },
  };
};

/** The box still takes ballots. */
const taking = "#state = :open AND closesAt > :now";
