import { NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { BallotBoxStore, CastOutcome } from "#functions/ports/votes/ballots.ts";
import { BallotBox, EncryptedBallot, VoterMarker } from "#schemas/ballots/ballot-box.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";
import { noteCommitted } from "../indexes/written-rows.ts";
import type { ItemKey } from "../keys.ts";
import { buildOutboxWrites } from "../messaging/mail-outbox.ts";
import { buildSessionWrites } from "../session-items.ts";
import { toTransactItem } from "../table-writes.ts";
import { getCancellationReasons } from "../write-conflicts.ts";
import { createOpinionMethods } from "./ballot-opinions.ts";
import { type BallotTable, boxKeys, getBoxItem, queryBoxItems, boxKeyPrefixes } from "./ballot-table.ts";
import { buildBoxCondition, buildMandateCondition } from "./cast-conditions.ts";

type CastArgs = Parameters<BallotBoxStore["cast"]>;

/** A conditional update of a box. */
type BoxUpdate = {
  readonly set: string;
  readonly when: string;
  readonly names: Record<string, string>;
  readonly values: Record<string, string | number | boolean>;
};

/**
 * Creates the DynamoDB ballot box store. To keep the vote secret, markers and ballots carry no timestamp or sequence
 * number. Ballots are keyed by an id derived from the receipt, markers by person, and nothing links the two.
 */
export function dynamoBallotBoxes(ballotTable: BallotTable, workTable: string): BallotBoxStore {
  const { client, TableName } = ballotTable;

  const find: BallotBoxStore["find"] = (sessionId, round) =>
    getBoxItem(ballotTable, BallotBox, boxKeys(sessionId, round).box);

  const findMarker: BallotBoxStore["findMarker"] = (sessionId, round, personId) =>
    getBoxItem(ballotTable, VoterMarker, boxKeys(sessionId, round).marker(personId));

  const exists = async (key: ItemKey): Promise<boolean> => (await ballotTable.read(key)) !== undefined;

  const hasVoted: BallotBoxStore["hasVoted"] = async (sessionId, round, personId) =>
    exists(boxKeys(sessionId, round).marker(personId));

  const hasBallot: BallotBoxStore["hasBallot"] = async (sessionId, round, id) =>
    exists(boxKeys(sessionId, round).ballot(id));

  /** Compares the ciphertext too: a different one under the same receipt is a second ballot, not a retry. */
  const isAlreadyStored = async ({ sessionId, round, id, envelope }: EncryptedBallot) =>
    (await getBoxItem(ballotTable, EncryptedBallot, boxKeys(sessionId, round).ballot(id)))?.envelope === envelope;

  const writeBallot = async (...[ballot, personId, now, castFor, mails = []]: CastArgs): Promise<void> => {
    const keys = boxKeys(ballot.sessionId, ballot.round);
    const { sessionId, round, id, envelope, stamp } = ballot;
    const marker: VoterMarker = { sessionId, round, personId, ...(castFor && { how: castFor }) };
    const encrypted: EncryptedBallot = { sessionId, round, id, envelope, stamp };
    const ifAbsent = { TableName, ConditionExpression: "attribute_not_exists(PK)" };
    await client.transact({
      TransactItems: [
        { Put: { ...ifAbsent, Item: { ...keys.marker(personId), ...marker } } },
        { Put: { ...ifAbsent, Item: { ...keys.ballot(id), ...encrypted } } },
        {
          Update: {
            TableName,
            Key: keys.box,
            UpdateExpression: "SET #cast = #cast + :one",
            ...buildBoxCondition(castFor, now),
          },
        },
        {
          ConditionCheck: {
            TableName,
            Key: keys.mandate(personId),
            ...buildMandateCondition(castFor),
          },
        },
        {
          ConditionCheck: {
            TableName,
            Key: keys.succession(personId),
            ConditionExpression: "attribute_not_exists(PK)",
          },
        },
        ...buildOutboxWrites(mails, now).map((write) => toTransactItem(workTable, write)),
      ],
    });
  };

  const buildBoxUpdate = (sessionId: Id, round: number, change: BoxUpdate) => ({
    TableName,
    Key: boxKeys(sessionId, round).box,
    UpdateExpression: `SET ${change.set}`,
    ConditionExpression: change.when,
    ExpressionAttributeNames: change.names,
    ExpressionAttributeValues: change.values,
  });

  const updateBoxWithSession = async (session: Session, change: BoxUpdate): Promise<void> => {
    const sessionWrites = buildSessionWrites(session);
    const TransactItems = [
      { Update: buildBoxUpdate(session.id, session.round, change) },
      ...sessionWrites.map((write) => toTransactItem(workTable, write)),
    ];
    await client.transact({ TransactItems });
    noteCommitted(sessionWrites);
  };

  /** If the condition fails, the box is returned unchanged. */
  const updateBox = async (sessionId: Id, round: number, change: BoxUpdate): Promise<BallotBox> => {
    try {
      const update = buildBoxUpdate(sessionId, round, change);
      const { Attributes } = await client.update({ ...update, ReturnValues: "ALL_NEW" });
      return BallotBox.parse(Attributes);
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      const box = await find(sessionId, round);
      if (!box) throw new NotFound(`Ballot box of session ${sessionId}, round ${round} was not found`);
      return box;
    }
  };

  return {
    ...createOpinionMethods({ ...ballotTable, workTable }),
    find,
    hasVoted,
    hasBallot,
    findMarker,

    open: async (box) => {
      const Item = { ...boxKeys(box.sessionId, box.round).box, ...box };
      // An earlier attempt may have created the box.
      await tryWrite(client.put({ TableName, Item, ConditionExpression: "attribute_not_exists(PK)" }));
    },

    cast: async (ballot, ...castArgs): Promise<CastOutcome> => {
      try {
        await writeBallot(ballot, ...castArgs);
      } catch (error) {
        const [marker, , box, mandate, succession] = getCancellationReasons(error);
        const isRetry = marker === "ConditionalCheckFailed" && (await isAlreadyStored(ballot));
        if (!isRetry) {
          if (marker === "ConditionalCheckFailed") return { outcome: "already-cast" };
          if (box === "ConditionalCheckFailed") return { outcome: "closed" };
          if (succession === "ConditionalCheckFailed") return { outcome: "seat-passed" };
          if (mandate === "ConditionalCheckFailed") {
            const [, , castFor] = castArgs;
            return { outcome: castFor?.by === "deputy" ? "mandate-ended" : "deputed" };
          }
          throw error;
        }
      }
      const box = await find(ballot.sessionId, ballot.round);
      if (!box) throw new NotFound(`Ballot box of session ${ballot.sessionId}, round ${ballot.round} was not found`);
      return { outcome: "cast", cast: box.cast, members: box.members };
    },

    close: (sessionId, round, now) =>
      updateBox(sessionId, round, {
        set: "#state = :closed",
        when: `#state = :closed OR (#state = :open AND
          (attribute_not_exists(moved) OR closesAt <= :now OR #cast >= members))`,
        names: { "#state": "state", "#cast": "cast" },
        values: { ":closed": "closed", ":open": "open", ":now": now },
      }),

    setClosingTime: (session, now) =>
      updateBoxWithSession(session, {
        set: "closesAt = :to, moved = :moved",
        when: `#state = :open${now === undefined ? "" : " AND closesAt > :now"}`,
        names: { "#state": "state" },
        values: { ":to": session.closesAt, ":moved": true, ":open": "open", ...(now && { ":now": now }) },
      }),

    cancel: (session, onlyIfEmpty = false) =>
      updateBoxWithSession(session, {
        set: "#state = :cancelled",
        when: `#state = :cancelled OR (#state = :open${onlyIfEmpty ? " AND #cast = :none" : ""})`,
        names: { "#state": "state", ...(onlyIfEmpty && { "#cast": "cast" }) },
        values: { ":cancelled": "cancelled", ":open": "open", ...(onlyIfEmpty && { ":none": 0 }) },
      }),

    listBallots: (sessionId, round) =>
      queryBoxItems(ballotTable, EncryptedBallot, boxKeys(sessionId, round).partition, boxKeyPrefixes.ballot),

    listMarkers: (sessionId, round) =>
      queryBoxItems(ballotTable, VoterMarker, boxKeys(sessionId, round).partition, boxKeyPrefixes.marker),
  };
}
