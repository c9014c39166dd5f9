// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { finishSeatChange } from "#functions/registry/seats/finish-seat-change.ts";
import { followUpOnHandOver } from "#functions/registry/seats/hand-over/hand-over-seat.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { anId } from "#test/support/a-session.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "./decision-fixture.ts";

const meter = inProcessReadMeter();
const awardees = 48;
let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture(meter.through);
});
afterAll(() => deps.close());

/**
 * Asserts the database request budget: one write per nominee, reads in batches of a dozen, and
 * shared data read once.
 */
const expectWithinRequestBudget = async (action: () => Promise<unknown>) => {
  const { requests } = await meter.measure(() => withRequestCache(action));
  expect(requests).toBeLessThanOrEqual(awardees + 25);
};

it("drafts a decision with a long list using about one database request per nominee", async () => {
  for (let index = 0; index < awardees; index += 1) await deps.nominate();
  const id = anId("d", 900);
  const gathering = { id, seasonId: "dot-xuat", award: "FLAG_VCA" } as const;
  await expectWithinRequestBudget(() => draftDecisionForGroup(deps, { ...gathering, actor: { kind: "system" } }));
  expect((await deps.getDecision(id)).awardees).toHaveLength(awardees);
});

it("publishes a decision with a long list using about one database request per awardee", async () => {
  const { id: decisionId } = await deps.createApproved(awardees);
  await issueDecision(deps, { decisionId });
  await expectWithinRequestBudget(() => publishDecision(deps, { decisionId }));
  expect(await deps.registry.listPastAwards("htx-quy-anh")).toHaveLength(awardees);
});

it("sends a new chairman 100 signature requests from the page, and leaves the rest to the follow-up", async () => {
  const nomination = await deps.nominate();
  const before = (await deps.decisions.listUnfinished()).filter(({ state }) => state === "waiting");
  for (let count = before.length; count < 102; count += 1) await deps.draft([nomination]);
  const chairman = (await deps.registry.findPerson("chu-tich"))!;
  const handOver = { seat: signingSeat, from: signedInAs("desk").person, next: chairman, by: "admin", occasion: "one" };
  expect(await withRequestCache(() => followUpOnHandOver(deps, handOver))).toMatchObject({ left: 2 });
  expect(deps.mailedTokens("sign")).toHaveLength(100);

  await finishSeatChange(deps, { kind: "passed", seat: signingSeat, newHolderId: chairman.id });
  expect(deps.mailedTokens("sign")).toHaveLength(102);
});
