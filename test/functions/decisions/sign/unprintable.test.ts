import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { respellAwardees } from "#functions/decisions/amend/respell-awardees.ts";
import { composeDecision } from "#functions/decisions/document/compose-decision.ts";
import { findSigningObstacles } from "#functions/decisions/document/spelling.rules.ts";
import { fingerprintDraft, serializeDraftFingerprint } from "#functions/decisions/sign/draft-fingerprint.rules.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import type { Amendment } from "#schemas/decision.ts";
import { aSignedInRequest, aViewer, linkRequestBuilder } from "#test/support/a-request.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeAll(async () => {
  deps = await decisionFixture();
});
afterAll(() => deps.close());

it("a name that cannot be printed blocks the signature until the desk respells it", async () => {
  const nominee = {
    kind: "collective",
    name: "HTX Sao Mai 🌾",
    organisationId: "htx-quy-anh",
  } as const;
  const nomination = await deps.nominate({ nominee });
  const decision = await deps.draft([nomination]);
  await requestSignature(deps, { decisionId: decision.id, taskToken: "parked" });
  const open = (fields?: Record<string, string>) =>
    signDecision(deps, linkRequestBuilder("sign")(deps.signToken(), fields));
  const respell = (name: string, viewer = aViewer("desk")) =>
    respellAwardees(
      deps,
      aSignedInRequest(viewer, {
        method: "POST",
        params: { id: decision.id },
        form: new URLSearchParams({ [`name-${nomination.id}`]: name }),
      }),
    );

  const blocked = String((await open()).body);
  expect(blocked).toMatch(/🌾 \(U\+1F33E\) trong “[^”]*HTX Sao Mai 🌾/u);
  expect(blocked).not.toContain('name="shown"');
  const { person } = aViewer("chairman");
  const paper = await composeDecision(deps, decision, {
    signer: person,
    day: deps.clock.now().slice(0, 10),
    mode: "draft",
  });
  const shown = serializeDraftFingerprint(fingerprintDraft(paper, deps.hasher));
  const refused = await open({ action: "sign", shown });
  expect([refused.status, String(refused.body)]).toEqual([409, expect.stringContaining("U+1F33E")]);

  expect(String((await respell("HTX Sao Mai 🌻")).body)).toContain("U+1F33B");
  expect((await respell("HTX Sao Hôm")).status).toBe(422);
  expect((await respell("HTX Sao Mai (星)")).status).toBe(303);
  expect((await respell("HTX Sao Mai (星)")).status).toBe(303);
  const late = await respell("HTX Sao Mai (lúa)");
  expect([late.status, String(late.body)]).toEqual([409, expect.stringMatching(/Mai \(星\).*Mai \(lúa\)/u)]);

  const page = parse(String((await open()).body));
  expect(page.textContent).toContain("HTX Sao Mai (星)");
  const fields = { action: "sign", shown: page.querySelector('[name="shown"]')!.attrs["value"]! };
  expect((await open(fields)).status).toBe(303);
  expect((await deps.getDecision(decision.id)).awardees[0]?.nominee).toEqual(nominee);
});

it("an amendment may quote a name that was issued with boxes", () => {
  const amends = { lines: [{ name: "Mai 🌾" }], subject: "Về việc" } as Amendment;
  expect(findSigningObstacles({ amends }, ["Sửa “Mai 🌾” thành", "Mai 🌻"])).toEqual([
    { text: "Mai 🌻", characters: ["🌻"] },
  ]);
});
