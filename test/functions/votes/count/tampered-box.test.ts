import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DeleteCommand, DynamoDBDocumentClient, PutCommand } from "@aws-sdk/lib-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { boxKeys } from "../../../../functions/adapters/dynamodb/ballots/ballot-table.ts";
import { countRound } from "../../../../functions/votes/count/count-round.ts";
import { minutesOfRound } from "../../../../functions/votes/minutes/minutes-results.rules.ts";
import type { SealedBallot } from "../../../../schemas/ballots/ballot-box.ts";
import type { Session } from "../../../../schemas/session.ts";
import { votedSession } from "../../../bench/voted-session.ts";
import { aWorld } from "../../../support/a-fixture.ts";
import { anId } from "../../../support/a-session.ts";
import { embeddedStores } from "../../../support/embedded-stores.ts";
import { realStores } from "../../../support/stored-fixture.ts";
import { newNomination } from "../../audit/new-nomination.ts";

const voters = 6;
let stores: Awaited<ReturnType<typeof embeddedStores>>;
let world: ReturnType<typeof aWorld>;
let number = 0;
const client = () => DynamoDBDocumentClient.from(new DynamoDBClient({}));
const put = (item: object) =>
  client().send(new PutCommand({ TableName: stores.ballotTableName, Item: { ...item } }));
const remove = (Key: { PK: string; SK: string }) =>
  client().send(new DeleteCommand({ TableName: stores.ballotTableName, Key }));

beforeAll(async () => {
  stores = await embeddedStores();
  world = aWorld(realStores({ now: () => "2022-10-12T03:00:00.000Z" }));
  for (const one of [1, 2]) await newNomination(world, one);
});
afterAll(() => stores.close());

/** A round in which six members agreed to both nominees, and its box as somebody left it. */
const counted = async (
  tamper: (session: Session, ballots: readonly SealedBallot[]) => Promise<unknown>,
) => {
  const { id } = await votedSession(world, { number: ++number, voters, nominees: 2 });
  const session = (await world.sessions.find(id))!;
  await tamper(session, await world.ballotBoxes.sealed(id, 1));
  return { session, result: await countRound(world)(session, 1) };
};

/** A ballot against everybody, sealed as anybody can who reads the box's public key. */
const forged = ({ id, keys }: Session, at: number): SealedBallot => {
  const receipt = `FORGED${at}`.padEnd(16, "2");
  const answers = [1, 2].map((one) => ({
    nominationId: anId("n", one),
    choice: "disagree" as const,
  }));
  const ballot = { sessionId: id, round: 1, receipt, answers };
  const envelope = world.ballotSealer.seal(ballot, keys[0]!.publicKey, 2);
  return { sessionId: id, round: 1, id: world.ballotSealer.id(id, 1, receipt), envelope };
};
const placed = (ballot: SealedBallot) =>
  put({ ...boxKeys(ballot.sessionId, ballot.round).ballot(ballot.id), ...ballot });

describe("a box in which", () => {
  it("nothing was touched decides", async () => {
    const { result } = await counted(() => Promise.resolve());
    expect(result.damage).toBeUndefined();
    expect(result.candidates.map(({ agree, why }) => [agree, why === "ballots-damaged"])).toEqual([
      [5, false],
      [6, false],
    ]);
  });

  it("thirty voted at the same moment decides, too", async () => {
    const { id } = await votedSession(world, {
      number: ++number,
      voters: 30,
      nominees: 2,
      atOnce: true,
    });
    const result = await countRound(world)((await world.sessions.find(id))!, 1);
    expect([result.present, result.damage]).toEqual([30, undefined]);
  });

  it("four ballots were exchanged counts none of the four, decides nothing, and the minutes say so", async () => {
    const { session, result } = await counted(async (own, ballots) => {
      for (const [at, { id }] of ballots.slice(0, 4).entries()) {
        await remove(boxKeys(own.id, 1).ballot(id));
        await placed(forged(own, at));
      }
    });
    expect(result).toMatchObject({ present: 2, damage: { refused: 4, unmatched: 4 } });
    for (const { outcome, why, disagree } of result.candidates) {
      expect({ outcome, why }).toEqual({ outcome: "waiting", why: "ballots-damaged" });
      expect(disagree).toBeLessThan(2);
    }
    const { turnout } = minutesOfRound({ ...session, results: [result] }, result);
    expect(turnout.join(" ")).toContain("4 phiếu không có dấu của hệ thống và không được tính");
  });

  it.each<[string, Parameters<typeof counted>[0], { refused: number; unmatched: number }]>([
    [
      "a ballot was removed",
      ({ id }, [first]) => remove(boxKeys(id, 1).ballot(first!.id)),
      { refused: 0, unmatched: 1 },
    ],
    [
      "a marker was removed, so that somebody could vote again",
      ({ id, electorate }) => remove(boxKeys(id, 1).marker(electorate[0]!.personId)),
      { refused: 0, unmatched: 1 },
    ],
    ["a ballot was added", (own) => placed(forged(own, 1)), { refused: 1, unmatched: 0 }],
    [
      "all stamps were taken away, as if it were of before there were any",
      async (_own, ballots) => {
        for (const { stamp: _stamp, ...bare } of ballots) await placed(bare);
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
      "a ballot of another session was laid",
      async ({ id }, [first]) => {
        const [other] = await world.ballotBoxes.sealed(anId("s", 1), 1);
        await put({ ...boxKeys(id, 1).ballot(first!.id), ...other });
      },
      { refused: 1, unmatched: 1 },
    ],
  ])("%s decides nothing", async (_what, tamper, damage) => {
    const { result } = await counted(tamper);
    expect(result.damage).toEqual(damage);
    expect(result.candidates.map(({ why }) => why)).toEqual(["ballots-damaged", "ballots-damaged"]);
  });
});
