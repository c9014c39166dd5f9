import { afterAll, beforeAll, expect, it } from "vitest";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoSeating } from "#functions/adapters/dynamodb/ballots/dynamo-seating.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import type { BallotBoxStore, SeatingStore } from "#functions/ports/votes/ballots.ts";
import { anId } from "#test/support/a-session.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";

const now = "2022-10-12T03:00:00.000Z";
const closesAt = "2022-10-16T10:00:00.000Z";
const sessionId = anId("s", 1);
const roundKey = { sessionId, round: 1 };
const members = Array.from({ length: 12 }, (_, index) => `member-${index}`);

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let boxes: BallotBoxStore;
let seating: SeatingStore;

beforeAll(async () => {
  stores = await startEmbeddedStores();
  boxes = dynamoBallotBoxes(openBallotTable(stores.ballotTableName), stores.tableName);
  seating = dynamoSeating(openBallotTable(stores.ballotTableName), stores.tableName);
  await boxes.open({ ...roundKey, state: "open", closesAt, members: 12, cast: 0 });
});
afterAll(() => stores.close());

const cast = (personId: string) =>
  boxes.cast({ ...roundKey, id: systemRandom.token(), envelope: "encrypted", stamp: "" }, personId, now);
const person = (id: string) => ({ name: id, email: `${id}@vca.example`, recusedFrom: [] });
const seatingVersion = async () => (await boxes.find(sessionId, 1))?.seating ?? 0;

/** Hands over a seat as the application does, retrying on an optimistic lock conflict. */
const handOver = async (memberId: string, personId: string) => {
  for (;;) {
    const succession = { ...roundKey, memberId, personId, ...person(personId), at: now };
    const outcome = await seating.transferSeat(succession, now, await seatingVersion());
    if (outcome !== "changed") return outcome;
  }
};

it("stores one ballot for a seat that is handed over while its holder votes", async () => {
  const outcomes = await Promise.all(
    members.map((member) => Promise.all([cast(member), handOver(member, `next-${member}`)])),
  );
  for (const [index, [voted, exchanged]] of outcomes.entries()) {
    expect([
      ["cast", "already-cast"],
      ["seat-passed", "done"],
    ]).toContainEqual([voted.outcome, exchanged]);
    const member = members[index]!;
    // The successor can vote exactly when the previous holder's ballot was not cast.
    if (exchanged === "done") {
      expect((await cast(`next-${member}`)).outcome).toBe("cast");
      expect((await cast(member)).outcome).toBe("seat-passed");
    }
  }
  expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: 12 });
  expect(await boxes.listBallots(sessionId, 1)).toHaveLength(12);
  expect(await boxes.listMarkers(sessionId, 1)).toHaveLength(12);
});

it("returns the vote when a seat is handed back, and removes its deputy", async () => {
  expect(await handOver("lan", "minh")).toBe("done");
  expect((await cast("lan")).outcome).toBe("seat-passed");
  const mandate = {
    ...roundKey,
    id: "a".repeat(16),
    memberId: "minh",
    deputyId: "an",
    ...person("an"),
    position: "Phó ban",
  };
  expect(await seating.appointDeputy(mandate, now, await seatingVersion())).toBe("done");
  const { sessionId: _session, round: _round, ...ended } = mandate;
  const handBack = {
    ...roundKey,
    memberId: "minh",
    personId: "lan",
    ...person("lan"),
    at: now,
    ended,
  };
  expect(await seating.transferSeat(handBack, now, (await seatingVersion()) - 1)).toBe("changed");
  expect(await seating.transferSeat(handBack, now, await seatingVersion())).toBe("done");
  expect(await seating.findMandate(sessionId, 1, "minh")).toBeUndefined();
  expect(await seating.appointDeputy({ ...mandate, memberId: "hoa" }, now, await seatingVersion())).toBe("done");
  expect((await cast("minh")).outcome).toBe("seat-passed");
  expect((await cast("lan")).outcome).toBe("cast");
});
