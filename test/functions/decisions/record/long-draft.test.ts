// @module-tag long

import { afterAll, beforeAll, expect, it } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { aSession } from "#test/support/a-session.ts";
import { pageReadBudget } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { decisionFixture } from "../decision-fixture.ts";

const awardees = 419;
const meter = inProcessReadMeter();
let deps: Awaited<ReturnType<typeof decisionFixture>>;
let id: string;

async function nominateNewUnit(number: number) {
  const sample = (await deps.registry.findOrganisation("htx-quy-anh"))!;
  const unit = { ...sample, id: `htx-${number}`, name: `HTX số ${number}` };
  await deps.registry.saveEdit({ organisations: [unit] }, { kind: "corrected", actor: { kind: "system" }, facts: {} });
  return deps.nominate({ ownerId: unit.id, nominee: { kind: "collective", name: unit.name, organisationId: unit.id } });
}

beforeAll(async () => {
  deps = await decisionFixture(meter.through);
  const nominations = [];
  while (nominations.length < awardees) nominations.push(await nominateNewUnit(nominations.length + 1));

  const session = await deps.sessions.save(aSession({ nominees: awardees }, { body: "council", state: "announced" }));
  ({ id } = await deps.decisions.save({ ...(await deps.draft(nominations)), sessionId: session.id }));
  await requestSignature(deps, { decisionId: id, taskToken: id });
});
afterAll(() => deps.close());

it("shows the desk a council's long draft within a page's requests, and reads no awardee twice", async () => {
  const show = () => showDecision(deps, aSignedInRequest(signedInAs("desk"), { params: { id } }));
  const reads = await meter.measure(async () => {
    expect((await withRequestCache(show)).body).toContain(`HTX số ${awardees}`);
  });
  expect(reads.requests).toBeLessThanOrEqual(pageReadBudget.requests);
  // Each awardee has a nomination and a unit.
  expect(reads.items).toBeLessThan(2 * awardees + 50);
});
