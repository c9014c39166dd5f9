import { expect, it, onTestFinished } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { countDueWarnings } from "#functions/decisions/keys/certificate-work.rules.ts";
import { loadDecisionVerification } from "#functions/decisions/verify/verification.ts";
import { decisionFixture } from "../decision-fixture.ts";

it("a retired key keeps its files, but adds none, even with a copied or edited receipt", async () => {
  const deps = await decisionFixture();
  onTestFinished(deps.close);
  const { id } = await deps.createApproved();
  await issueDecision(deps, { decisionId: id });
  const file = (await deps.getDecision(id)).file!;
  const paper = deps.extractDecisionData(await deps.archive.read(file))!;
  const at = deps.clock.now();
  const bytes = await deps.sign({
    bytes: await deps.drawDecision({ ...paper, number: 2 }),
    at,
    reason: "",
  });
  const { sha256 } = await deps.archive.saveIfAbsent("2022/000002/added.pdf", bytes, at);
  const [key, text] = [...deps.lockedTexts].find(([name]) => name.includes("receipts/"))!;

  const renewed = { ...deps, signingKey: () => Promise.resolve("f".repeat(64)) };
  expect(await loadDecisionVerification(renewed, 1, 2022)).toMatchObject({ proof: "confirmed" });
  for (const receipt of [text, text.replace(file.sha256, sha256)]) {
    deps.lockedTexts.set(key.replace(file.sha256, sha256), receipt);
    expect(await loadDecisionVerification(renewed, 2, 2022)).toBeUndefined();
  }
});

it.each([
  ["2027-02-28", 0],
  ["2027-03-01", 1],
  ["2027-03-24", 2],
  ["2027-03-31", 3],
])("on %s, a certificate that expires on 31 March has had %i warnings", (day, count) => {
  expect(countDueWarnings("2027-03-31T00:00:00.000Z", `${day}T01:00:00.000Z`)).toBe(count);
});
