import type { TransactWriteCommandInput } from "@aws-sdk/lib-dynamodb";
import type { SeatingStore, SeatingOutcome } from "#functions/ports/votes/ballots.ts";
import { Mandate, Succession, type BallotBox } from "#schemas/ballots/ballot-box.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { buildRevokeWrite } from "../messaging/dynamo-links.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { toTransactItem } from "../table-writes.ts";
import { getCancellationReasons } from "../write-conflicts.ts";
import { type BallotTable, boxKeys, getBoxItem, queryBoxItems, boxKeyPrefixes } from "./ballot-table.ts";

type Write = NonNullable<TransactWriteCommandInput["TransactItems"]>[number];
type BoxRef = Pick<BallotBox, "sessionId" | "round">;

/** A transaction item, and the outcome to report if its condition fails. */
type TransactionStep = { readonly write: Write; readonly failureOutcome?: SeatingOutcome };

/**
 * Creates the DynamoDB store for deputies and successors. It uses the ballot table so that each transaction can check
 * the seat's voter marker: of a concurrent ballot and change of voter, only one succeeds.
 */
export function dynamoSeating(ballotTable: BallotTable, workTable: string): SeatingStore {
  const { client, TableName } = ballotTable;

  /** Runs the steps as one transaction. Returns the outcome of the first step whose condition failed. */
  const runSteps = async (steps: readonly TransactionStep[]): Promise<SeatingOutcome> => {
    const TransactItems = steps.map(({ write }) => write);
    try {
      await client.transact({ TransactItems });
      return "done";
    } catch (error) {
      const failureOutcome = steps[getCancellationReasons(error).indexOf("ConditionalCheckFailed")]?.failureOutcome;
      if (failureOutcome !== undefined) return failureOutcome;
      throw error;
    }
  };

  const requireNotVoted = ({ sessionId, round }: BoxRef, memberId: string): TransactionStep => ({
    write: {
      ConditionCheck: {
        TableName,
        Key: boxKeys(sessionId, round).marker(memberId),
        ConditionExpression: "attribute_not_exists(PK)",
      },
    },
    failureOutcome: "already-cast",
  });

  /**
   * Optimistic lock on the seating: two changes may each be valid alone but not together, so the second must be
   * validated again.
   */
  const bumpSeatingVersion = ({ sessionId, round }: BoxRef, now: Instant, seatingVersion: number): TransactionStep => ({
    write: {
      Update: {
        TableName,
        Key: boxKeys(sessionId, round).box,
        UpdateExpression: "SET seating = :next",
        ConditionExpression: `${acceptsBallotsCondition} AND ${seatingVersion === 0 ? "attribute_not_exists(seating)" : "seating = :seen"}`,
        ExpressionAttributeNames: { "#state": "state" },
        ExpressionAttributeValues: {
          ":open": "open",
          ":now": now,
          ":next": seatingVersion + 1,
          ...(seatingVersion > 0 && { ":seen": seatingVersion }),
        },
      },
    },
    failureOutcome: "changed",
  });

  const queueMails = (mails: readonly Mail[], now: Instant): TransactionStep[] =>
    buildOutboxWrites(mails, now).map((write) => ({ write: toTransactItem(workTable, write) }));

  return {
    findMandate: (sessionId, round, memberId) =>
      getBoxItem(ballotTable, Mandate, boxKeys(sessionId, round).mandate(memberId)),

    isDeputy: async (sessionId, round, personId) =>
      (await ballotTable.read(boxKeys(sessionId, round).deputy(personId))) !== undefined,

    findSuccession: (sessionId, round, memberId) =>
      getBoxItem(ballotTable, Succession, boxKeys(sessionId, round).succession(memberId)),

    listAll: async (sessionId, round) => {
      const { partition } = boxKeys(sessionId, round);
      return {
        mandates: await queryBoxItems(ballotTable, Mandate, partition, boxKeyPrefixes.mandate),
        successions: await queryBoxItems(ballotTable, Succession, partition, boxKeyPrefixes.succession),
      };
    },

    appointDeputy: (mandate, now, seatingVersion, mails = []) => {
      const { sessionId, round, memberId, deputyId } = mandate;
      const keys = boxKeys(sessionId, round);
      const ifAbsent = { TableName, ConditionExpression: "attribute_not_exists(PK)" };
      return runSteps([
        requireNotVoted(mandate, memberId),
        {
          write: { Put: { ...ifAbsent, Item: { ...keys.mandate(memberId), ...mandate } } },
          failureOutcome: "unchanged",
        },
        {
          write: { Put: { ...ifAbsent, Item: { ...keys.deputy(deputyId), memberId } } },
          failureOutcome: "taken",
        },
        bumpSeatingVersion(mandate, now, seatingVersion),
        ...queueMails(mails, now),
      ]);
    },

    revokeMandate: (mandate, now, mails = [], linkHashes = []) => {
      const { sessionId, round, memberId, deputyId, id } = mandate;
      const keys = boxKeys(sessionId, round);
      return runSteps([
        requireNotVoted(mandate, memberId),
        {
          write: {
            ConditionCheck: {
              TableName,
              Key: keys.box,
              ConditionExpression: acceptsBallotsCondition,
              ExpressionAttributeNames: { "#state": "state" },
              ExpressionAttributeValues: { ":open": "open", ":now": now },
            },
          },
          failureOutcome: "closed",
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
          failureOutcome: "unchanged",
        },
        { write: { Delete: { TableName, Key: keys.deputy(deputyId) } } },
        ...linkHashes.map((hash) => ({ write: toTransactItem(workTable, buildRevokeWrite(hash, "mandate-ended")) })),
        ...queueMails(mails, now),
      ]);
    },

    transferSeat: (succession, now, seatingVersion) => {
      const { sessionId, round, memberId, personId, ended } = succession;
      const keys = boxKeys(sessionId, round);
      const remove = (Key: ReturnType<typeof keys.mandate>): TransactionStep => ({
        write: { Delete: { TableName, Key } },
      });
      return runSteps([
        requireNotVoted(succession, memberId),
        bumpSeatingVersion(succession, now, seatingVersion),
        { write: { Put: { TableName, Item: { ...keys.succession(memberId), ...succession } } } },
        // A member who handed over one seat and now takes over another may vote again.
        remove(keys.succession(personId)),
        remove(keys.mandate(memberId)),
        ...(ended ? [remove(keys.deputy(ended.deputyId))] : []),
      ]);
    },
  };
}

const acceptsBallotsCondition = "#state = :open AND closesAt > :now";
