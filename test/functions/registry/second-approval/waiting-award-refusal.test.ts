// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { refuseNomination } from "#functions/desk/actions/refuse/refuse-nomination.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { proposeChange } from "#functions/registry/second-approval/propose-change.ts";
import { withdrawProposal } from "#functions/registry/second-approval/withdraw-proposal.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { findBlock } from "#schemas/rules/blocks.rules.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { concernsFixture, id, unitId } from "#test/functions/nominations/concerns/concerns-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { registryFormDriver } from "../registry-forms.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await concernsFixture();
  forms = registryFormDriver(deps);
  await deps.nominateAt("decision");
  await deps.change({ decisionId: anId("d", 1) });
  await deps.askSigner();
  const form = new URLSearchParams({ reason: "Đơn vị bị xử phạt về thuế." });
  await refuseNomination(deps, aSignedInRequest(signedInAs("desk"), { params: { id }, method: "POST", form }));
});
afterEach(() => deps.close());

const successor = { id: "ke-nhiem", name: "Phạm Kế Nhiệm", email: "kenhiem@vca.example" };

async function sweepOn(day: string) {
  deps.setNow(`${day}T03:00:00.000Z`);
  expect((await sweepDeadlines(deps)).failed).toBe(0);
}
const endSeatOf = (personId: string) =>
  deps.importRegistryFile(RegistryFile.parse({ roles: [{ ...signedInAs(personId).seats[0], until: "2022-10-10" }] }));
const taskKindsOf = async (personId: string) =>
  (await loadTasks(deps, await forms.viewer(personId))).rows.map(({ kind }) => kind);
const openAs = async (personId: string) =>
  parsePage(await refuseNomination(deps, aSignedInRequest(await forms.viewer(personId), { params: { id } })));
async function withdrawAs(personId: string) {
  const params = { proposal: (await deps.find()).refusal!.proposalId };
  return withdrawProposal(deps, aSignedInRequest(await forms.viewer(personId), { method: "POST", params }));
}

it("still blocks the draft after a year, and the new chairman's link works", async () => {
  await endSeatOf("chu-tich");
  await forms.loadSeat("chairman", successor, { from: "2023-10-09" });
  await sweepOn("2023-10-10");
  expect(findBlock(await deps.find())).toBe("hold");
  expect(await taskKindsOf(successor.id)).toEqual(["refusal"]);
  await forms.answer(successor.id, "agreed");
  expect((await deps.find()).ending).toBe("rejected");
});

it("asks the council's chair too once it is due, and each of them once in 30 days", async () => {
  await sweepOn("2022-10-11");
  expect(forms.approversAsked()).toEqual(["chu-tich"]);
  for (const day of ["2022-10-19", "2022-11-08"]) await sweepOn(day);
  expect(forms.approversAsked()).toEqual(["chu-tich", "council-1"]);
  await sweepOn("2022-11-10");
  expect(forms.approversAsked().toSorted()).toEqual(["chu-tich", "chu-tich", "council-1", "council-1"]);
  await forms.answer("council-1", "agreed");
  expect((await deps.find()).ending).toBe("rejected");
});

it("becomes a task for the desk and the administrators once it is due", async () => {
  await sweepOn("2022-10-11");
  expect(await taskKindsOf("desk")).not.toContain("lateRefusal");
  await sweepOn("2022-10-19");
  for (const personId of ["desk", "admin"]) expect(await taskKindsOf(personId)).toContain("lateRefusal");
  expect((await openAs("admin")).text).toContain("Người được hỏi: Nguyễn Văn Ký, Ủy viên 1");
});

it("says so while nobody can answer", async () => {
  for (const personId of ["chu-tich", "council-1"]) await endSeatOf(personId);
  await sweepOn("2022-10-11");
  expect(await taskKindsOf("admin")).toContain("unanswerableRefusal");
  expect((await openAs("admin")).text).toContain("Hiện không ai trả lời được");
  await forms.loadSeat("chairman", successor, { from: "2022-10-12" });
  await sweepOn("2022-10-12");
  expect(await taskKindsOf("admin")).not.toContain("unanswerableRefusal");
});

it("does not ask a new chairman who belongs to the unit", async () => {
  await endSeatOf("chu-tich");
  await forms.loadSeat("chairman", successor, { from: "2022-10-11" });
  await forms.appoint("lan", "officer", successor, unitId);
  await sweepOn("2022-10-11");
  expect(forms.approversAsked()).toEqual(["chu-tich", "council-1"]);
});

it("survives a change of its proposer's name, and asks an approver's new address", async () => {
  const people = [
    { ...signedInAs("desk").person, name: "Nguyễn Thị Sở" },
    { ...signedInAs("chu-tich").person, email: successor.email },
  ];
  await deps.importRegistryFile(RegistryFile.parse({ people }));
  await sweepOn("2022-10-11");
  expect(deps.mails.findLast(({ kind }) => kind === "seat-proposed")?.to.email).toBe(successor.email);
  await forms.answer("chu-tich", "agreed");
  expect((await deps.find()).ending).toBe("rejected");
});

it("can be withdrawn by a colleague only once its proposer has lost her seat", async () => {
  await expect(withdrawAs("admin")).rejects.toThrow(NotFound);
  await endSeatOf("desk");
  await sweepOn("2022-10-11");
  for (const outsider of ["hoa", "lan"]) await expect(withdrawAs(outsider)).rejects.toThrow(NotFound);
  expect((await openAs("admin")).text).toContain("Rút đề nghị");
  await withdrawAs("admin");
  expect(findBlock(await deps.find())).toBeUndefined();
});

it("replaces the short link of a refusal that release 0.8.0 stored", async () => {
  await withdrawAs("desk");
  const { person, seats } = signedInAs("desk");
  // Without `buildRequests`, this stores that release's proposal and email, whose link ends on the due date.
  const result = await proposeChange(deps, {
    by: { person, seat: seats[0]! },
    seat: signingSeat,
    next: person,
    signsAs: undefined,
    reason: "Đơn vị bị xử phạt.",
    formVersion: "old",
    refuses: { nominationId: id, dossier: "Lê An", proposerSeat: deskSeat, recused: [] },
  });
  if (result.outcome !== "proposed") expect.unreachable();
  await deps.change({ refusal: { proposalId: result.proposal.id, at: result.proposal.at } });
  deps.setNow("2022-10-25T03:00:00.000Z");
  await forms.answer("chu-tich", "agreed");
  expect(findBlock(await deps.find())).toBe("hold");
  await sweepOn("2022-10-25");
  await forms.answer("chu-tich", "agreed");
  expect((await deps.find()).ending).toBe("rejected");
});
