// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { anId } from "#test/support/a-session.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

beforeEach(async () => {
  deps = await deskFixture();
  captureLog();
});
afterEach(() => deps.close());

const listUnfinished = async () => (await deps.followUps.listUntil("9999")).map(({ recordId }) => recordId);

async function withdrawAndDie(number: number) {
  const { id, ownerId } = await deps.nominate(number);
  const seat = { personId: "hoa", role: "officer", organisationId: ownerId, from: "2020-01-01" } as const;
  await cutOff(deps, "nominations.save", (dying) => withdrawDossier(dying, id, seat));
  return id;
}

it("resumes the workflow of a withdrawal whose request died, and then clears the follow-up", async () => {
  const id = await withdrawAndDie(1);
  expect(deps.resumed).toEqual([]);
  await sweepLater(deps);
  expect(deps.resumed).toMatchObject([{ token: `token of ${id}`, result: { outcome: "withdrawn" } }]);
  expect(await listUnfinished()).toEqual([]);
});

it("leaves a follow-up alone while its request may still run", async () => {
  const id = await withdrawAndDie(1);
  await sweepDeadlines(deps);
  expect(deps.resumed).toEqual([]);
  expect(await listUnfinished()).toEqual([id]);
});

it("keeps and counts a follow-up that fails, and finishes the others", async () => {
  const [failing, other] = [await withdrawAndDie(1), await withdrawAndDie(2)];
  const resume: typeof deps.executions.resume = (token, result) =>
    token.includes(anId("n", 1)) ? Promise.reject(new Error("no answer")) : deps.executions.resume(token, result);
  deps.setNow("2022-10-10T04:00:00.000Z");
  expect(await sweepDeadlines({ ...deps, executions: { ...deps.executions, resume } })).toMatchObject({ failed: 1 });
  expect(deps.resumed).toMatchObject([{ token: `token of ${other}` }]);
  expect(await listUnfinished()).toEqual([failing]);
});

it("keeps a follow-up that a later act has renewed", async () => {
  const recordId = await withdrawAndDie(1);
  await deps.followUps.clear({ kind: "closed-nomination", recordId, at: "2022-10-09T03:00:00.000Z" });
  expect(await listUnfinished()).toEqual([recordId]);
});

describe("a withdrawal whose workflow no longer waits for it", () => {
  async function withdrawAndSweep(status: "absent" | "ended" | "succeeded") {
    const id = await withdrawAndDie(1);
    const executions: typeof deps.executions = {
      ...deps.executions,
      resume: () => Promise.resolve("already-gone"),
      getStatus: () => Promise.resolve(status),
    };
    const earlierCount = deps.mails.length;
    await sweepLater({ ...deps, executions });
    return deps.mails.slice(earlierCount).filter(({ about }) => about.includes(id));
  }

  it.each(["ended", "absent"] as const)("is announced by the sweep if the workflow is %s", async (status) => {
    const token = await deps.issueLink({
      purpose: "review",
      subjectId: anId("n", 1),
      occasion: 1,
      personId: "lan",
      role: "reviewer",
      organisationId: "lm-kon-tum",
      email: "lan@kontum.example",
      expires: "2023-01-01T00:00:00.000Z",
    });
    const mails = await withdrawAndSweep(status);
    expect(mails.map(({ to }) => to.personId)).toContain("hoa");
    expect(await deps.links.find(token)).toMatchObject({ void: "withdrawn" });
    expect(await listUnfinished()).toEqual([]);
  });

  it("is not announced again if the workflow has succeeded", async () => {
    expect(await withdrawAndSweep("succeeded")).toEqual([]);
  });
});
