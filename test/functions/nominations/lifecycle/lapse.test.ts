// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { resolveSignLink } from "#functions/decisions/sign/approve-decision.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { escalateStage } from "#functions/nomination-steps/escalate-stage.handler.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Decision } from "#schemas/decision.ts";
import { loseRace, withoutWrites } from "#test/support/refusals.ts";
import { anApproval, decisionFixture } from "../../decisions/decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

/** Lists two nominations in a draft, and records that the first has missed its deadline by over a year. */
async function listOverdue() {
  deps.setNow("2022-11-10T03:00:00.000Z");
  const due = "2022-11-24T16:59:59.999Z";
  const listed = [await deps.nominate({ due }), await deps.nominate({ due })];
  const { id: decisionId } = await deps.draft(listed);
  for (const before of listed) await deps.nominations.save({ before, after: { ...before, decisionId }, events: [] });
  deps.setNow("2024-01-10T03:00:00.000Z");
  const timeOut = () => escalateStage(deps, { nominationId: listed[0]!.id, visit: 1 });
  await timeOut();
  deps.setNow("2024-01-12T03:00:00.000Z");
  const change = async (fields: Partial<Decision>) =>
    deps.decisions.save({ ...(await deps.getDecision(decisionId)), ...fields });
  const approve = (state: Decision["state"] = "signing") => change({ state, approval: anApproval(deps.clock.now()) });
  return { listed, decisionId, timeOut, change, approve };
}

describe("a dossier that has waited for its decision past the day of the lapse", () => {
  it.each(["signing", "approved", "numbered", "issued"] as const)(
    "keeps waiting while the decision is %s",
    async (state) => {
      const { timeOut, approve } = await listOverdue();
      await approve(state);
      expect(await withoutWrites(deps, timeOut)).toMatchObject({ outcome: "waiting" });
    },
  );

  it("lapses if nobody has approved the decision", async () => {
    const { timeOut } = await listOverdue();
    expect(await timeOut()).toEqual({ outcome: "lapsed" });
  });

  it("lapses once the approved decision is cancelled", async () => {
    const { timeOut, approve, change } = await listOverdue();
    await approve();
    await change({ state: "cancelled" });
    expect(await timeOut()).toEqual({ outcome: "lapsed" });
  });

  it("lapses if the approved decision leaves it out", async () => {
    const { timeOut, approve, change } = await listOverdue();
    await change({ awardees: (await approve()).awardees.slice(1) });
    expect(await timeOut()).toEqual({ outcome: "lapsed" });
  });

  it("does not lapse if the approval is stored first", async () => {
    const { timeOut, approve } = await listOverdue();
    const lost = await loseRace(deps, [deps.nominations, "save"], approve, () =>
      timeOut().catch((error: unknown) => error),
    );
    expect(lost).toBeInstanceOf(StaleWrite);
  });

  it("is not offered for signing between its lapse and its closing", async () => {
    const { listed, decisionId, timeOut } = await listOverdue();
    await requestSignature(deps, { decisionId, taskToken: "parked" });
    await timeOut();
    expect(await resolveSignLink(deps, deps.signToken())).toMatchObject({
      decision: { awardees: [{ nominationId: listed[1]!.id }] },
    });
  });
});
