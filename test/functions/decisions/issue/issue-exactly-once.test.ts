// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { decisionArchiveFolder } from "#functions/decisions/archive/signed-file.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { withEveryFault } from "#test/support/fault-injection.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("issuing a decision under races and faults", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  beforeEach(() => {
    deps.setNow("2022-11-10T03:00:00.000Z");
  });
  afterEach(() => deps.close());

  it("numbers concurrently issued decisions without gaps or duplicates", async () => {
    const drafts = [];
    for (let one = 0; one < 8; one += 1) drafts.push(await deps.createApproved());
    const ids = drafts.map(({ id }) => id);
    // Issue each one twice, as when a workflow retries a step whose response was lost.
    const issue = (decisionId: string) => issueDecision(deps, { decisionId });
    const outcomes = await Promise.allSettled([...ids, ...ids].map(issue));
    for (const outcome of outcomes) {
      if (outcome.status === "rejected") expect(outcome.reason).toMatchObject({ name: "StaleWrite" });
    }
    for (const id of ids) await issue(id);
    const issued = await Promise.all(ids.map(deps.getDecision));
    expect(issued.map(({ number }) => number).sort((one, two) => one! - two!)).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    expect(issued.map(({ state }) => state)).toEqual(ids.map(() => "issued"));
    expect(deps.kept.size).toBe(8);
  });

  it("issues exactly once when any single call fails, before or after taking effect", async () => {
    const { number: last = 0 } = (await deps.decisions.findByNumber(8, 2022)) ?? {};
    const files = deps.kept.size;
    const faults = await withEveryFault(
      deps,
      () => deps.createApproved(2),
      (faulty, { id }) => issueDecision(faulty, { decisionId: id }),
      async ({ id }) => {
        const { number = 0, file, state } = await deps.getDecision(id);
        expect([state, number]).toEqual(["issued", Number(last) + 1]);
        expect(deps.kept.size).toBe(files + 1);
        expect(file?.sha256).toBe(deps.kept.get(`${decisionArchiveFolder(number, 2022)}/${id}.pdf`)?.file.sha256);
      },
    );
    expect(faults).toBeGreaterThan(20);
  });
});
