// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { followUpOnCorrection, saveCorrection } from "#functions/registry/people/correct-record.ts";
import { sweepLater } from "#test/support/cut-off.ts";
import { decisionFixture } from "./decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
  const decision = await deps.draft([await deps.nominate()]);
  await deps.mailer.send(...(await buildSignatureRequestMails(deps, decision, false)));
});
afterEach(() => deps.close());

async function saveAddress(email: string, occasion: string) {
  const was = (await deps.registry.findPerson("chu-tich"))!;
  const correction = { was, now: { ...was, email }, by: "Y Lan", reason: "Đổi thư", occasion };
  await saveCorrection(deps, correction, { actor: { kind: "system" } });
  return correction;
}

const listSigningLinks = () =>
  Promise.all(deps.mailedTokens("sign", "chu-tich").map((token) => resolveLink(deps, token, "sign")));

it("asks the chairman once at a new address, if the form is sent again after the sweep has finished it", async () => {
  const correction = await saveAddress("moi@vca.example", "first");
  await sweepLater(deps);

  await followUpOnCorrection(deps, correction);

  expect(await listSigningLinks()).toMatchObject([
    { outcome: "dead" },
    { outcome: "live", link: { email: "moi@vca.example" } },
  ]);
});

it("asks the chairman again when a mistaken address is changed back", async () => {
  await followUpOnCorrection(deps, await saveAddress("nham@vca.example", "first"));
  await followUpOnCorrection(deps, await saveAddress("chutich@vca.example", "second"));

  expect(await listSigningLinks()).toMatchObject([
    { outcome: "dead" },
    { outcome: "dead" },
    { outcome: "live", link: { email: "chutich@vca.example" } },
  ]);
});
