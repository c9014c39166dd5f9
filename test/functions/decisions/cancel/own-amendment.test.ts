// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { startAmendment } from "#functions/decisions/amend/start-amendment.ts";
import { cancelDecision } from "#functions/decisions/cancel/cancel-decision.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { anApproval, decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
beforeEach(async () => {
  deps = await decisionFixture();
});
afterEach(() => deps.close());

const id = anId("d", 900);
const desk = signedInAs("desk");

/** Drafts the revocation of an award to somebody with the desk member's name. */
async function draftRevocation(organisationId: string) {
  const nomination = await deps.nominate({ nominee: { kind: "individual", name: desk.person.name, organisationId } });
  const { id: decisionId } = await deps.draft([nomination]);
  const draft = await deps.getDecision(decisionId);
  await deps.decisions.save({ ...draft, state: "approved", approval: anApproval(deps.clock.now()) });
  await issueDecision(deps, { decisionId });
  await publishDecision(deps, { decisionId });
  const outcome = await startAmendment(deps, {
    id,
    original: decisionId,
    act: "revoke",
    changes: [],
    nominationIds: [nomination.id],
    reason: "Kê khai gian dối thành tích.",
    basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
    askedBy: "Thanh tra Liên minh",
  });
  expect(outcome).toBe("drafted");
}

const cancel = (viewer = desk) => {
  const form = new URLSearchParams({ reason: "Không có căn cứ" });
  return cancelDecision(deps, aSignedInRequest(viewer, { method: "POST", params: { id }, form }));
};
const isOffered = async (viewer = desk) =>
  String((await showDecision(deps, aSignedInRequest(viewer, { params: { id } }))).body).includes(`${id}/cancel`);

it("refuses a desk member who cancels the revocation of her own award", async () => {
  await draftRevocation(nationalAllianceId);
  expect((await withoutWrites(deps, cancel)).status).toBe(403);
  expect((await deps.getDecision(id)).state).toBe("waiting");
});

it("does not offer her that cancellation", async () => {
  await draftRevocation(nationalAllianceId);
  expect(await isOffered()).toBe(false);
});

it.each([
  ["an administrator cancel her revocation", nationalAllianceId, signedInAs("admin")],
  ["her cancel the revocation of a namesake from elsewhere", "htx-quy-anh", desk],
])("lets %s", async (_what, organisationId, viewer) => {
  await draftRevocation(organisationId);
  expect(await isOffered(viewer)).toBe(true);
  expect((await cancel(viewer)).status).toBe(303);
  expect((await deps.getDecision(id)).state).toBe("cancelled");
});
