// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { realStores } from "#test/support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof deskFixture>>;
const reason = "Sai chức vụ";

beforeAll(async () => {
  deps = await deskFixture(undefined, meter.through);
  const group = { seasonId: "dot-xuat", award: "MERIT_CHAIR", actor: { kind: "system" } } as const;
  await deps.nominate(1, { route: [{ name: "decision", secondsToAnswer: 1 }] });
  await draftDecisionForGroup(deps, { ...group, id: anId("d", 1) });

  const by = { kind: "person", personId: "chu-tich", role: "chairman", organisationId: nationalAllianceId } as const;
  await cancelUnsignedDecision(deps, anId("d", 1), { at: "2022-10-11T03:00:00.000Z", why: "by-signer", reason, by });
  deps.setNow("2022-10-12T03:00:00.000Z");
  await draftDecisionForGroup(deps, { ...group, id: anId("d", 2) });
});
afterAll(() => deps.close());

async function readHistory(who: string) {
  const { body } = await showDossier(
    { ...deps, ...realStores(deps.clock) },
    aSignedInRequest(signedInAs(who), { params: { id: anId("n", 1) } }),
  );
  return parse(String(body))
    .querySelector(".timeline")!
    .querySelectorAll("li")
    .map(({ text }) => text);
}

it.each(["desk", "admin"])("shows %s who sent a draft back and why, between the two drafts", async (who) => {
  const [second, sentBack, first] = await readHistory(who);
  for (const draft of [first, second]) expect(draft).toContain("Soạn quyết định");
  for (const part of ["Người ký trả lại", signedInAs("chu-tich").person.name, reason]) expect(sentBack).toContain(part);
});

it.each(["hoa", "lan"])("keeps it from %s, who cannot open the draft", async (who) => {
  const drafted = expect.stringContaining("Soạn quyết định");
  expect(await readHistory(who)).toEqual([drafted, drafted]);
});

it("stays within a page's requests", async () => {
  const { requests } = await meter.measure(() => withRequestCache(() => readHistory("admin")));
  expect(requests).toBeLessThanOrEqual(pageReadBudget.requests);
});
