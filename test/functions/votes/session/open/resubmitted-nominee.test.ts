import { afterEach, beforeEach, expect, it } from "vitest";
import { anId } from "#test/support/a-session.ts";
import { voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

const id = anId("n", 1);

it("opens a session on the stored stage while the index still shows the one before", async () => {
  await deps.nominate(1, "kon-tum", { visit: 3, resubmittedTo: "cluster-vote" });
  const { listByStage } = deps.nominations;
  const lagging: typeof listByStage = async (...args) => {
    const page = await listByStage(...args);
    return { ...page, items: page.items.map((one) => ({ ...one, visit: 2 })) };
  };
  Object.assign(deps.nominations, { listByStage: lagging });
  expect(await deps.open(1)).toMatchObject({
    outcome: "opened",
    session: { candidates: [{ nominationId: id, visit: 3 }] },
  });
});

it("lists no resubmitted dossier whose stage has yet to open, because no result could reach it", async () => {
  await deps.nominate(1, "kon-tum", { resubmittedTo: "cluster-vote" });
  const before = (await deps.nominations.find(id))!;
  const revision = (await deps.nominations.findStage(id, before.visit))!;
  const stage = { ...revision, kind: "revision", answer: { outcome: "advanced" } } as const;
  await deps.nominations.save({ before, after: before, events: [], stage });
  expect(await deps.open(1)).toMatchObject({ outcome: "refused", errors: [{ problem: "not-waiting" }] });
  expect(await deps.sessions.listUnfinished()).toEqual([]);
});
