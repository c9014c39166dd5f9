import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

/** Creates a decision that awaits signature, and returns its form fields and passkey challenge. */
const createWaitingDecision = async () => {
  const { id } = await deps.draft([await deps.nominate()]);
  await requestSignature(deps, { decisionId: id, taskToken: `parked for ${id}` });
  const token = deps.signToken();
  const page = async (fields?: Record<string, string>) => {
    const form = fields && { form: new URLSearchParams(fields), method: "POST" as const };
    const reply = await signDecision(deps, {
      ...aPageRequest({ path: `/sign/${token}`, ...form }),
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

it("requires the chairman's passkey when he has one, and binds the assertion to one draft", async () => {
  const beforePasskey = await createWaitingDecision();
  expect(beforePasskey.challenge).toBe("");
  const phone = anAuthenticator();
  const owner = { personId: "chu-tich", name: "Điện thoại" };
  expect(await deps.passkeys.register(owner, phone.register("now"), "now")).toBe(true);

  const [first, second] = [await createWaitingDecision(), await createWaitingDecision()];
  for (const proof of [
    "",
    phone.authenticate(second.challenge),
    anAuthenticator().authenticate(first.challenge),
    phone.authenticate(first.challenge, "https://elsewhere.example"),
  ]) {
    const refused = await first.page({ ...first.form, proof });
    expect([refused.status, refused.page.textContent.includes("Cần khóa truy cập")]).toEqual([409, true]);
  }
  // A form rendered before the passkey was added cannot bypass it.
  expect((await beforePasskey.page(beforePasskey.form)).status).toBe(409);
  expect((await deps.getDecision(first.id)).state).toBe("waiting");

  const proof = phone.authenticate(first.challenge);
  expect((await first.page({ ...first.form, proof })).status).toBe(303);
  expect((await deps.getDecision(first.id)).approval?.by).toBe("passkey");
});
