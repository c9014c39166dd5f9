import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { digestAuditChains } from "#functions/decisions/record/listed-nominations.ts";
import { decisionFixture } from "../decision-fixture.ts";

describe("issuing a decision", () => {
  let deps: Awaited<ReturnType<typeof decisionFixture>>;
  beforeEach(async () => {
    deps = await decisionFixture();
  });
  beforeEach(() => {
    deps.setNow("2022-11-10T03:00:00.000Z");
  });
  afterEach(() => deps.close());

  it("takes the date and number series from the day of signing in Vietnam time", async () => {
    deps.setNow("2023-01-03T03:00:00.000Z");
    const late = await deps.createApproved(1, "2022-12-31T17:30:00.000Z");
    expect(await issueDecision(deps, { decisionId: late.id })).toEqual({
      number: "01/QĐ-LMHTXVN",
    });
    expect(await deps.getDecision(late.id)).toMatchObject({ number: 1, date: "2023-01-01" });
    expect((await deps.decisions.findByNumber(1, 2023))?.id).toBe(late.id);
  });

  it("prints a digest of the audit chains that can be recomputed later", async () => {
    const decision = await deps.createApproved(2);
    const ids = decision.awardees.map(({ nominationId }) => nominationId);
    await issueDecision(deps, { decisionId: decision.id });
    const { chainHead, approval } = await deps.getDecision(decision.id);
    deps.setNow("2022-11-11T03:00:00.000Z");
    const before = (await deps.nominations.find(ids[0]!))!;
    const at = deps.clock.now();
    await deps.nominations.save({
      before,
      after: before,
      events: [{ kind: "reminded", at, actor: { kind: "system" }, facts: {} }],
    });
    expect(await digestAuditChains(deps, ids, approval!.at)).toBe(chainHead);
    expect(await digestAuditChains(deps, ids, at)).not.toBe(chainHead);
  });

  it("keeps the stored digest when an event with the same timestamp is added after a crash", async () => {
    const decision = await deps.createApproved(1);
    const assignNumber = () => Promise.reject(new Error("cut off"));
    const cutOff = { ...deps, decisions: { ...deps.decisions, assignNumber } };
    await expect(issueDecision(cutOff, { decisionId: decision.id })).rejects.toThrow("cut off");
    const { chainHead, approval } = await deps.getDecision(decision.id);
    const [nominationId] = decision.awardees.map((one) => one.nominationId);
    const before = (await deps.nominations.find(nominationId!))!;
    const late = {
      kind: "reminded",
      at: approval!.at,
      actor: { kind: "system" },
      facts: {},
    } as const;
    await deps.nominations.save({ before, after: before, events: [late] });
    expect(await digestAuditChains(deps, [nominationId!], approval!.at)).not.toBe(chainHead);

    await issueDecision(deps, { decisionId: decision.id });
    expect(await deps.getDecision(decision.id)).toMatchObject({ state: "issued", chainHead });
  });

  it("refuses an unsigned decision", async () => {
    const decision = await deps.draft([await deps.nominate()]);
    await expect(issueDecision(deps, { decisionId: decision.id })).rejects.toMatchObject({
      name: "IllegalMove",
    });
    expect(await deps.getDecision(decision.id)).toEqual(decision);
  });
});
