import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { requestSignature } from "../../../../functions/decisions/sign/request-signature.ts";
import { signDecision } from "../../../../functions/decisions/sign/sign-decision.ts";
import { aVisit } from "../../../support/a-request.ts";
import { anAuthenticator } from "../../../support/an-authenticator.ts";
import { decisionWorld } from "../decision-fixture.ts";

let world: Awaited<ReturnType<typeof decisionWorld>>;
beforeAll(async () => {
  world = await decisionWorld();
});
afterAll(() => world.close());

/** A decision that waits, and what its page asks for now. */
const waiting = async () => {
  const { id } = await world.draft([await world.nominate()]);
  await requestSignature(world)({ decisionId: id, taskToken: `parked for ${id}` });
  const token = world.signToken();
  const page = async (fields?: Record<string, string>) => {
    const form = fields && { form: new URLSearchParams(fields), method: "POST" as const };
    const reply = await signDecision(world)({
      ...aVisit({ path: `/sign/${token}`, ...form }),
      token,
    });
    return { status: reply.status, page: parse(String(reply.body)) };
  };
  const { page: shownPage } = await page();
  const field = (name: string) => shownPage.querySelector(`input[name=${name}]`);
  return {
    id,
    page,
    form: { action: "sign", shown: field("shown")?.getAttribute("value") ?? "" },
    challenge: field("proof")?.getAttribute("data-challenge") ?? "",
  };
};

it("is asked for where the chairman has a passkey, and is good for one draft only", async () => {
  const without = await waiting();
  expect(without.challenge).toBe("");
  const phone = anAuthenticator();
  const owner = { personId: "chu-tich", name: "Điện thoại" };
  expect(await world.passkeys.add(owner, phone.makes("now"), "now")).toBe(true);

  const [first, second] = [await waiting(), await waiting()];
  for (const proof of [
    "",
    phone.answers(second.challenge),
    anAuthenticator().answers(first.challenge),
    phone.answers(first.challenge, "https://elsewhere.example"),
  ]) {
    const refused = await first.page({ ...first.form, proof });
    expect([refused.status, refused.page.textContent.includes("Cần khóa truy cập")]).toEqual([
      409,
      true,
    ]);
  }
  // Shown before there was a passkey, and no way around it now.
  expect((await without.page(without.form)).status).toBe(409);
  expect((await world.found(first.id)).state).toBe("waiting");

  const proof = phone.answers(first.challenge);
  expect((await first.page({ ...first.form, proof })).status).toBe(303);
  expect((await world.found(first.id)).approval?.by).toBe("passkey");
});
