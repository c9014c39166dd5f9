// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openBallotTable } from "#functions/adapters/dynamodb/ballots/ballot-table.ts";
import { dynamoBallotBoxes } from "#functions/adapters/dynamodb/ballots/dynamo-ballot-boxes.ts";
import { dynamoSeating } from "#functions/adapters/dynamodb/ballots/dynamo-seating.ts";
import { systemRandom } from "#functions/adapters/system.ts";
import type { BallotBoxStore, SeatingStore } from "#functions/ports/votes/ballots.ts";
import type { ProxyCast, Mandate } from "#schemas/ballots/ballot-box.ts";
import { anId } from "#test/support/a-session.ts";
import { startEmbeddedStores } from "#test/support/embedded-stores.ts";

const now = "2022-10-12T03:00:00.000Z";
const closesAt = "2022-10-16T10:00:00.000Z";

let stores: Awaited<ReturnType<typeof startEmbeddedStores>>;
let boxes: BallotBoxStore;
let seating: SeatingStore;
let sessionCount = 0;

beforeAll(async () => {
  stores = await startEmbeddedStores();
  boxes = dynamoBallotBoxes(openBallotTable(stores.ballotTableName), stores.tableName);
  seating = dynamoSeating(openBallotTable(stores.ballotTableName), stores.tableName);
});
afterAll(() => stores.close());

const openBox = async () => {
  const sessionId = anId("s", ++sessionCount);
  await boxes.open({ sessionId, round: 1, state: "open", closesAt, members: 5, cast: 0 });
  const mandate = (memberId: string, deputyId: string): Mandate => ({
    sessionId,
    round: 1,
    id: systemRandom.receipt().toLowerCase(),
    memberId,
    deputyId,
    name: "Người Thay",
    position: "Phó ban",
    email: `${deputyId}@vca.example`,
    recusedFrom: [],
  });
  return {
    sessionId,
    mandate,
    cast: (personId: string, how?: ProxyCast) =>
      boxes.cast(
        { sessionId, round: 1, id: systemRandom.token(), envelope: "encrypted", stamp: "" },
        personId,
        now,
        how,
      ),
    /** Names a deputy as the application does, retrying on an optimistic lock conflict. */
    name: async (memberId: string, deputyId: string) => {
      for (;;) {
        const seatingVersion = (await boxes.find(sessionId, 1))?.seating ?? 0;
        const outcome = await seating.appointDeputy(mandate(memberId, deputyId), now, seatingVersion);
        if (outcome !== "changed") return outcome;
      }
    },
  };
};

const scan = {
  id: anId("f", 1),
  name: "y-kien.pdf",
  size: 9,
  type: "pdf" as const,
  mediaType: "application/pdf",
  sha256: "a".repeat(64),
  pages: 1,
  key: "dossiers/x",
  versionId: "v",
};
const written: ProxyCast = { by: "written", scan, enteredBy: "desk" };
const deputy = (deputyId: string): ProxyCast => ({ by: "deputy", deputyId });

describe("a member and a deputy", () => {
  it("can cast only one ballot between them", async () => {
    const { sessionId, cast, name } = await openBox();
    expect(await name("lan", "minh")).toBe("done");
    expect(await cast("lan")).toEqual({ outcome: "deputed" });
    expect(await cast("lan", deputy("stranger"))).toEqual({ outcome: "mandate-ended" });
    expect(await cast("lan", deputy("minh"))).toMatchObject({ outcome: "cast", cast: 1 });
    expect(await cast("lan", deputy("minh"))).toEqual({ outcome: "already-cast" });
    expect(await cast("lan")).toEqual({ outcome: "already-cast" });
    expect(await boxes.listMarkers(sessionId, 1)).toEqual([
      { sessionId, round: 1, personId: "lan", how: deputy("minh") },
    ]);
  });

  it("let only one succeed when the member votes while naming the deputy", async () => {
    const { sessionId, cast, name } = await openBox();
    const members = Array.from({ length: 12 }, (_, index) => `member-${index}`);
    const outcomes = await Promise.all(
      members.map((member) => Promise.all([cast(member), name(member, `deputy-of-${member}`)])),
    );
    for (const [voted, named] of outcomes) {
      expect([
        ["cast", "already-cast"],
        ["deputed", "done"],
      ]).toContainEqual([voted.outcome, named]);
    }
    const castCount = outcomes.filter(([{ outcome }]) => outcome === "cast").length;
    expect(await boxes.find(sessionId, 1)).toMatchObject({ cast: castCount });
    expect((await seating.listAll(sessionId, 1)).mandates).toHaveLength(members.length - castCount);
  });

  it("let only one succeed when the mandate is revoked while the deputy votes", async () => {
    const { sessionId, cast, name } = await openBox();
    for (let index = 0; index < 8; index += 1) {
      const member = `member-${index}`;
      await name(member, `deputy-${index}`);
      const storedMandate = (await seating.findMandate(sessionId, 1, member))!;
      const [voted, ended] = await Promise.all([
        cast(member, deputy(`deputy-${index}`)),
        seating.revokeMandate(storedMandate, now),
      ]);
      expect([
        ["cast", "already-cast"],
        ["mandate-ended", "done"],
      ]).toContainEqual([voted.outcome, ended]);
      expect((await boxes.findMarker(sessionId, 1, member)) === undefined).toBe(ended === "done");
    }
  });

  it("lose the deputy's vote on revocation, and can set up a new mandate", async () => {
    const { sessionId, cast, name } = await openBox();
    expect(await name("lan", "minh")).toBe("done");
    const storedMandate = (await seating.findMandate(sessionId, 1, "lan"))!;
    expect(await seating.revokeMandate(storedMandate, now)).toBe("done");
    expect(await seating.revokeMandate(storedMandate, now)).toBe("unchanged");
    expect(await cast("lan", deputy("minh"))).toEqual({ outcome: "mandate-ended" });
    expect(await name("lan", "minh")).toBe("done");
    expect(await seating.revokeMandate(storedMandate, now)).toBe("unchanged");
  });
});

describe("a deputy", () => {
  it("represents only one member, and a member has only one deputy", async () => {
    const { name } = await openBox();
    expect(await name("lan", "minh")).toBe("done");
    expect(await name("hoa", "minh")).toBe("taken");
    expect(await name("lan", "an")).toBe("unchanged");
  });

  it("cannot be named after the member has voted or the box has closed", async () => {
    const { sessionId, cast, name, mandate } = await openBox();
    await cast("lan");
    expect(await name("lan", "minh")).toBe("already-cast");
    await name("hoa", "binh");
    const storedMandate = (await seating.findMandate(sessionId, 1, "hoa"))!;
    expect(await seating.appointDeputy(mandate("an", "chi"), closesAt, 1)).toBe("changed");
    await boxes.close(sessionId, 1, now);
    expect(await seating.appointDeputy(mandate("an", "chi"), now, 1)).toBe("changed");
    expect(await seating.revokeMandate(storedMandate, now)).toBe("closed");
  });
});

describe("a written opinion", () => {
  it("is accepted only after closing, once, and not for a member who voted or has a deputy", async () => {
    const { sessionId, cast, name } = await openBox();
    expect(await cast("lan", written)).toEqual({ outcome: "closed" });
    expect(await cast("an")).toMatchObject({ outcome: "cast" });
    await name("hoa", "minh");
    await boxes.close(sessionId, 1, now);
    const sent = await Promise.all(Array.from({ length: 9 }, () => cast("lan", written)));
    expect(sent.filter(({ outcome }) => outcome === "cast")).toHaveLength(1);
    expect(await boxes.findMarker(sessionId, 1, "lan")).toMatchObject({ how: written });
    expect(await cast("an", written)).toEqual({ outcome: "already-cast" });
    expect(await cast("hoa", written)).toEqual({ outcome: "deputed" });
    expect(await boxes.listBallots(sessionId, 1)).toHaveLength(2);
  });
});
