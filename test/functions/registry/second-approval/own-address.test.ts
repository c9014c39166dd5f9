// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.handler.ts";
import { aSeatRequest } from "#test/support/a-request.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { registryFormDriver } from "../registry-forms.ts";

const { person: chairman } = signedInAs("chu-tich");
const newAddress = "chu-tich@moi.example";

let deps: Awaited<ReturnType<typeof storedFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await storedFixture();
  forms = registryFormDriver(deps);
  await forms.correct("admin", chairman.id, { email: newAddress });
});
afterEach(() => deps.close());

const openOldLink = () => answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", chairman.id)[0]!));

describe("the link that asks a person about her own new address", () => {
  it("shows the outcome once she has agreed", async () => {
    await forms.answer(chairman.id, "agreed");
    const { status, body } = await openOldLink();

    expect(status).toBe(200);
    expect(String(body)).toContain(newAddress);
    expect(String(body)).not.toContain('name="answer"');
  });

  it.each([
    ["agreed", 303],
    ["refused", 409],
  ] as const)("changes nothing when it then posts %s", async (verdict, status) => {
    await forms.answer(chairman.id, "agreed");
    const repeated = await withoutWrites(deps, () => forms.answer(chairman.id, verdict));

    expect(repeated.status).toBe(status);
  });

  it("does not show somebody else's answer", async () => {
    const other = forms.approversAsked().find((id) => id !== chairman.id)!;
    await forms.answer(other, "agreed");

    expect((await openOldLink()).status).toBe(410);
  });

  it.each([chairman.email, "chu-tich@khac.example"])("ends when her address changes again, to %s", async (email) => {
    await forms.answer(chairman.id, "agreed");
    deps.setNow("2022-10-20T03:00:00.000Z");
    await forms.correct("admin", chairman.id, { email });
    await forms.answer(chairman.id, "agreed");

    expect((await openOldLink()).status).toBe(410);
  });
});
