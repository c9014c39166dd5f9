import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Nomination } from "../../../../schemas/nomination.ts";
import { anId } from "../../../support/a-session.ts";
import { voteWorld } from "../vote-fixture.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
beforeAll(async () => {
  world = await voteWorld({ flagsPerCluster: 5 });
});
afterAll(() => world.close());

const waits = async (...numbers: number[]) => {
  const provinces = ["kon-tum", "gia-lai", "dak-lak"];
  for (const [at, number] of numbers.entries()) await world.nominate(number, provinces[at]!);
};
const over = (...numbers: number[]) => ({ nominations: numbers.map((one) => anId("n", one)) });
const under = async () => (await world.sessions.unfinished()).map(({ id }) => id);

describe("sessions that are opened at one moment", () => {
  it("are one session over the same nominees, by the same form or others, and everybody is led to it", async () => {
    await waits(1, 2);
    const opened = await Promise.all([1, 1, 2, 3].map((number) => world.open(number, over(1, 2))));
    const [id] = await under();
    expect(await under()).toEqual([id]);
    expect(opened.map((one) => "session" in one && one.session.id)).toEqual([id, id, id, id]);
    expect(opened.map(({ outcome }) => outcome)).toContain("elsewhere");
  });

  it("have no nominee in common, and no more flags between them than are left", async () => {
    await waits(3, 4, 5);
    const shared = await Promise.all([world.open(4, over(3, 4)), world.open(5, over(4, 5))]);
    expect(shared.map(({ outcome }) => outcome).sort()).toEqual(["opened", "refused"]);
    // Five flags, of which the two sessions may give four.
    await waits(6, 7);
    const last = await Promise.all([world.open(6, over(6)), world.open(7, over(7))]);
    expect(last.map(({ outcome }) => outcome).sort()).toEqual(["opened", "refused"]);
    const refused = last.find(({ outcome }) => outcome === "refused");
    expect(refused).toMatchObject({ errors: [{ problem: "no-places" }] });
  });

  /** Opens a session whose nominee changes after the list was read, before the session is written. */
  const openWhile = async (number: number, change: Partial<Nomination>) => {
    const merit = { award: "MERIT_CHAIR" } as const;
    await world.nominate(number, "kon-tum", merit);
    const { open } = world.sessions;
    let changed = false;
    const changing: typeof open = async (...asked) => {
      const before = (await world.nominations.find(anId("n", number)))!;
      const after = { ...before, ...change };
      if (!changed) await world.nominations.save({ before, after, events: [] });
      changed = true;
      return open(...asked);
    };
    Object.assign(world.sessions, { open: changing });
    const opened = await world.open(number, over(number));
    Object.assign(world.sessions, { open });
    return opened;
  };

  const frozen: Nomination["frozen"] = {
    kind: "complaint",
    paper: "Đơn số 1",
    note: "Chờ kết luận",
    by: "desk",
    at: "2022-10-10T01:00:00.000Z",
  };

  it.each([
    ["withdrawn", { state: "closed", ending: "withdrawn" }, "not-waiting"],
    ["frozen", { frozen }, "left-out"],
  ] as const)(
    "are not opened with a nominee who is %s at that moment",
    async (why, change, problem) => {
      const opened = await openWhile(why === "frozen" ? 11 : 12, change);
      expect(opened).toMatchObject({ outcome: "refused", errors: [{ problem }] });
    },
  );

  it("are opened with a nominee of whom only something else changed", async () => {
    const due = "2022-11-02T16:59:59.999Z";
    expect(await openWhile(13, { due })).toMatchObject({ outcome: "opened" });
  });
});
