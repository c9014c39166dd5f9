// @module-tag premerge

import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DeleteCommand, DynamoDBDocumentClient, PutCommand } from "@aws-sdk/lib-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { boxKeys } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { buildMinutesRound } from "#functions/votes/minutes/minutes-results.rules.ts";
import { countRound } from "#functions/votes/results/count-round.ts";
import type { EncryptedBallot } from "#schemas/ballots/ballot-box.ts";
import type { Session } from "#schemas/votes/session.ts";
import { createVotedSession } from "#test/bench/voted-session.ts";
import { seedNominationAtCouncil } from "#test/functions/audit/new-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";
import { realStores } from "#test/support/stored-fixture.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const voters = 6;
let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let deps: ReturnType<typeof stubDeps>;
let sessionCount = 0;
const client = () => DynamoDBDocumentClient.from(new DynamoDBClient({}));
const put = (item: object) => client().send(new PutCommand({ TableName: stores.ballotTableName, Item: { ...item } }));
const remove = (Key: { PK: string; SK: string }) =>
  client().send(new DeleteCommand({ TableName: stores.ballotTableName, Key }));

beforeAll(async () => {
  stores = await startEmbeddedStores();
  deps = stubDeps(realStores({ now: () => "2022-10-12T03:00:00.000Z" }));
  for (const nominee of [1, 2]) await seedNominationAtCouncil(deps, nominee);
});
afterAll(() => stores.close());

/** Has six members vote on two nominees, tampers with the box and then counts the round. */
const countAfter = async (tamper: (session: Session, ballots: readonly EncryptedBallot[]) => Promise<unknown>) => {
  const { id } = await createVotedSession(deps, { number: ++sessionCount, voters, nominees: 2 });
  const session = (await deps.sessions.find(id))!;
  await tamper(session, await deps.ballotBoxes.listBallots(id, 1));
  return { session, result: await countRound(deps, session, 1) };
};

/** Builds a ballot against both nominees, encrypted with the box's public key but unsigned. */
const forgeBallot = ({ id, keys }: Session, index: number): EncryptedBallot => {
  const receipt = `FORGED${index}`.padEnd(16, "2");
  const answers = [1, 2].map((nominee) => ({
    nominationId: anId("n", nominee),
    choice: "disagree" as const,
  }));
  const ballot = { sessionId: id, round: 1, receipt, answers };
  const envelope = deps.ballotEncryptor.encrypt(ballot, keys[0]!.publicKey, 2);
  return {
    sessionId: id,
    round: 1,
    id: deps.ballotEncryptor.deriveBallotId(id, 1, receipt),
    envelope,
  };
};
const putBallot = (ballot: EncryptedBallot) =>
  put({ ...boxKeys(ballot.sessionId, ballot.round).ballot(ballot.id), ...ballot });

describe("counting a ballot box", () => {
  it("decides when the box is untouched", async () => {
    const { result } = await countAfter(() => Promise.resolve());
    expect(result.damage).toBeUndefined();
    expect(result.candidates.map(({ agree, why }) => [agree, why === "ballots-damaged"])).toEqual([
      [5, false],
      [6, false],
    ]);
  });

  it("decides when thirty members voted concurrently", async () => {
    const { id } = await createVotedSession(deps, {
      number: ++sessionCount,
      voters: 30,
      nominees: 2,
      atOnce: true,
    });
    const result = await countRound(deps, (await deps.sessions.find(id))!, 1);
    expect([result.present, result.damage]).toEqual([30, undefined]);
  });

  it("ignores four replaced ballots, decides nothing and notes it in the minutes", async () => {
    const { session, result } = await countAfter(async (votedIn, ballots) => {
      for (const [index, { id }] of ballots.slice(0, 4).entries()) {
        await remove(boxKeys(votedIn.id, 1).ballot(id));
        await putBallot(forgeBallot(votedIn, index));
      }
    });
    expect(result).toMatchObject({ present: 2, damage: { refused: 4, unmatched: 4 } });
    for (const { outcome, why, disagree } of result.candidates) {
      expect({ outcome, why }).toEqual({ outcome: "waiting", why: "ballots-damaged" });
      expect(disagree).toBeLessThan(2);
    }
    const { turnout } = buildMinutesRound({ ...session, results: [result] }, result);
    expect(turnout.join(" ")).toContain("4 phiếu không có dấu của hệ thống và không được tính");
  });

  it.each<[string, Parameters<typeof countAfter>[0], { refused: number; unmatched: number }]>([
    [
      "a ballot was removed",
      ({ id }, [first]) => remove(boxKeys(id, 1).ballot(first!.id)),
      { refused: 0, unmatched: 1 },
    ],
    [
      "a marker was removed so that its member could vote again",
      ({ id, electorate }) => remove(boxKeys(id, 1).marker(electorate[0]!.personId)),
      { refused: 0, unmatched: 1 },
    ],
    ["a ballot was added", (votedIn) => putBallot(forgeBallot(votedIn, 1)), { refused: 1, unmatched: 0 }],
    [
      "all signatures were stripped to imitate the older format",
      async (_own, ballots) => {
        for (const { stamp: _stamp, ...unsigned } of ballots) await putBallot(unsigned);
      },
      { refused: voters, unmatched: voters },
    ],
    [
      "a ballot was replaced by a copy of another",
      async ({ id }, [first, second]) => {
        await put({ ...boxKeys(id, 1).ballot(first!.id), ...second });
      },
      { refused: 1, unmatched: 1 },
    ],
    [
      "a ballot from another session was substituted",
      async ({ id }, [first]) => {
        const [other] = await deps.ballotBoxes.listBallots(anId("s", 1), 1);
        await put({ ...boxKeys(id, 1).ballot(first!.id), ...other });
      },
      { refused: 1, unmatched: 1 },
    ],
  ])("decides nothing when %s", async (_what, tamper, damage) => {
    const { result } = await countAfter(tamper);
    expect(result.damage).toEqual(damage);
    expect(result.candidates.map(({ why }) => why)).toEqual(["ballots-damaged", "ballots-damaged"]);
  });
});
