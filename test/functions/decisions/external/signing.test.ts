import { afterEach, beforeEach, expect, it } from "vitest";
import { isSecondPerson } from "#functions/decisions/external/signing.rules.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

it("a decision that still waits when the mode becomes external goes to the office, and stays there", async () => {
  const { id: decisionId } = await deps.createApproved();
  await expect(issueDecision({ ...deps, mode: "external" }, { decisionId })).rejects.toThrow("waits for the office");
  expect(await requestSignature(deps, { decisionId, taskToken: "next" })).toEqual({ parked: true });
  expect(await escalateSignature(deps, { decisionId })).toMatchObject({ outcome: "waiting" });
  await expect(issueDecision(deps, { decisionId })).rejects.toThrow("no confirmed copy");
  expect(await deps.getDecision(decisionId)).toMatchObject({ state: "signing", resumed: false });
  expect(await deps.numbers.list(2022)).toEqual([]);
});

it("finishes a decision that was numbered under the sample seal as a sample, but none of an own seal", async () => {
  const { id: decisionId } = await deps.createApproved();
  await expect(
    issueDecision({ ...deps, sign: () => Promise.reject(new Error("Cut off")) }, { decisionId }),
  ).rejects.toThrow("Cut off");
  const issue = (hasOwnSeal: boolean) =>
    issueDecision({ ...deps, mode: "external", hasOwnSeal: () => Promise.resolve(hasOwnSeal) }, { decisionId });

  await expect(issue(true)).rejects.toThrow("the seal mode that numbered it");
  await issue(false);
  expect(await deps.getDecision(decisionId)).toMatchObject({ state: "issued", number: 1, signedMode: "mock" });
});

it("of the people whom the filer has just appointed, only the approver may confirm", async () => {
  const decision = await deps.createApproved();
  const filing = { at: deps.clock.now(), by: { id: "lan", name: "Trần Thị Lan" } };
  const mayConfirm = (id: string, name: string) =>
    isSecondPerson(decision, filing, {
      id,
      name,
      ties: [{ personId: "lan", until: "2022-12-01" }],
    });
  expect(mayConfirm("chu-tich", "Nguyễn Văn Ký")).toBe(true);
  expect(mayConfirm("hoi-dong", "Lê Văn Họp")).toBe(false);
  expect(mayConfirm("chu-tich", "Trần Thị Lan")).toBe(false);
});
