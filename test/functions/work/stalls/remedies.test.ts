import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.ts";
import { recordAwaitedApprovals } from "#functions/jobs/record-awaited-approvals.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { answerProposal } from "#functions/registry/second-approval/answer-proposal.ts";
import { showDossier } from "#functions/tracking/show-dossier.ts";
import { buildStall } from "#functions/work/stalls/stall.rules.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { aReviewRequest, aSeatRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const id = anId("n", 1);
const readActions = async (who: string) => {
  const { body } = await showDossier(deps, aSignedInRequest(signedInAs(who), { params: { id } }));
  return parse(String(body)).querySelector(".trace .acts")!;
};

it.each(["admin", "desk"])("lets %s restart a failed workflow with the first button", async (who) => {
  const nomination = await deps.nominate(1);
  deps.engine.states.set(id, "ended");
  await deps.stalls.saveMany([{ nominationId: id, stall: buildStall(nomination, "adrift", nomination.since) }]);
  const inputs = (await readActions(who)).querySelector(".button")!.closest("form")!.querySelectorAll("input");
  const form = new URLSearchParams(inputs.map(({ attributes }) => [attributes["name"]!, attributes["value"]!]));
  await handleBulkAction(deps, aSignedInRequest(signedInAs(who), { method: "POST", form }));
  expect([deps.started.map((one) => one.id), await deps.stalls.listAll()]).toEqual([[id], []]);
});

it("offers only the administrator to appoint an alliance's own officer", async () => {
  await deps.nominate(1, { ownerId: "lm-gia-lai", allianceId: "lm-gia-lai", current: 1 });
  const answer = { answer: "return", "why-minutes": "Thiếu chữ ký." };
  await reviewDossier(deps, aReviewRequest(deps.tokens("desk")[0] ?? "", answer));
  await awaitRevision(deps, { nominationId: id, current: 1, visit: 2, taskToken: "revise" });
  expect((await readActions("admin")).querySelector(".button")?.text).toBe("Ghi người phụ trách");
  const forDesk = await readActions("desk");
  expect([forDesk.querySelector(".button"), forDesk.text]).toEqual([null, expect.stringContaining("Người quản trị")]);
});

it("notes who must approve a correction, until it is answered", async () => {
  await registryFormDriver(deps).correct("admin", "chu-tich", { email: "ky@elsewhere.example" });
  await recordAwaitedApprovals(deps);
  const approvers = ["chu-tich", "council-1"].map((one) => signedInAs(one).person.name);
  expect(await deps.stalls.listAwaitedApprovals()).toEqual([{ personId: "chu-tich", approvers }]);
  await answerProposal(deps, aSeatRequest(deps.mailedTokens("seat", "council-1")[0] ?? "", { answer: "refused" }));
  await recordAwaitedApprovals(deps);
  expect(await deps.stalls.listAwaitedApprovals()).toEqual([]);
});
