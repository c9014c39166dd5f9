// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 5 });
});
afterAll(() => deps.close());

const nominateAll = async (...numbers: number[]) => {
  const provinces = ["kon-tum", "gia-lai", "dak-lak"];
  for (const [index, number] of numbers.entries()) await deps.nominate(number, provinces[index]!);
};
const withNominees = (...numbers: number[]) => ({
  nominations: numbers.map((entry) => anId("n", entry)),
});
const unfinishedIds = async () => (await deps.sessions.listUnfinished()).map(({ id }) => id);

describe("sessions opened concurrently, in order", { shuffle: false }, () => {
  it("collapse into one session for the same nominees, which every caller receives", async () => {
    await nominateAll(1, 2);
    const opened = await Promise.all([1, 1, 2, 3].map((number) => deps.open(number, withNominees(1, 2))));
    const [id] = await unfinishedIds();
    expect(await unfinishedIds()).toEqual([id]);
    expect(opened.map((entry) => "session" in entry && entry.session.id)).toEqual([id, id, id, id]);
    expect(opened.map(({ outcome }) => outcome)).toContain("elsewhere");
  });

  it("share no nominee and never exceed the remaining flags", async () => {
    await nominateAll(3, 4, 5);
    const shared = await Promise.all([deps.open(4, withNominees(3, 4)), deps.open(5, withNominees(4, 5))]);
    expect(shared.map(({ outcome }) => outcome).sort()).toEqual(["opened", "refused"]);
    // Five flags, of which the two open sessions reserve four.
    await nominateAll(6, 7);
    const last = await Promise.all([deps.open(6, withNominees(6)), deps.open(7, withNominees(7))]);
    expect(last.map(({ outcome }) => outcome).sort()).toEqual(["opened", "refused"]);
    const refused = last.find(({ outcome }) => outcome === "refused");
    expect(refused).toMatchObject({ errors: [{ problem: "no-places" }] });
  });

  /** Opens a session while its nominee changes between reading the list and writing the session. */
  const openWhile = async (number: number, change: Partial<Nomination>) => {
    const merit = { award: "MERIT_CHAIR" } as const;
    await deps.nominate(number, "kon-tum", merit);
    const { create } = deps.sessions;
    let changed = false;
    const changing: typeof create = async (...args) => {
      const before = (await deps.nominations.find(anId("n", number)))!;
      const after = { ...before, ...change };
      if (!changed) await deps.nominations.save({ before, after, events: [] });
      changed = true;
      return create(...args);
    };
    Object.assign(deps.sessions, { create: changing });
    const opened = await deps.open(number, withNominees(number));
    Object.assign(deps.sessions, { create });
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
  ] as const)("are not opened with a nominee who is %s concurrently", async (why, change, problem) => {
    const opened = await openWhile(why === "frozen" ? 11 : 12, change);
    expect(opened).toMatchObject({ outcome: "refused", errors: [{ problem }] });
  });

  it("are opened despite an unrelated concurrent change to a nominee", async () => {
    const due = "2022-11-02T16:59:59.999Z";
    expect(await openWhile(13, { due })).toMatchObject({ outcome: "opened" });
  });
});
