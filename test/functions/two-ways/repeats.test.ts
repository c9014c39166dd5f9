// @module-tag premerge

import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { endRole } from "#functions/registry/seats/end-role/end-role.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { cancelSessionRoute } from "#functions/votes/session/manage/cancel-session.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
let restore: () => void;
beforeAll(async () => {
  deps = await voteFixture();
  forms = registryFormDriver(deps);
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const mai = { name: "Lê Thị Mai", email: "mai@lm.example" };
const reason = "Theo công văn số 12";
const reviewer = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const reviewerParams = { role: "reviewer", organisation: "lm-kon-tum" };
const post = (who: string, fields: Record<string, string>, params: Record<string, string> = {}) =>
  aSignedInRequest(signedInAs(who), { method: "POST", params, form: new URLSearchParams(fields) });
const nameMai = (who: string, seat: Parameters<typeof seatKey>[0]) =>
  nameStandIn(deps, post(who, { ...mai, seat: seatKey(seat), from: "10/10/2022", until: "12/10/2022" }));
const listReviewers = async (day: string) =>
  (await deps.registry.listSeatHolders(reviewer, day)).map(({ person }) => person.name).toSorted();

it.each(["2022-10-10", "2022-10-11"])("gives a stand-in who is appointed on %s one term, for good", async (day) => {
  await nameMai("lan", reviewer);
  deps.setNow(`${day}T05:00:00.000Z`);
  await forms.appoint("admin", "reviewer", mai, "lm-kon-tum");
  for (const later of [day, "2022-10-13"]) expect(await listReviewers(later)).toEqual(["Lê Thị Mai", "Y Lan"]);
  expect(deps.mails.filter(({ to }) => to.email === mai.email)).toHaveLength(2);
});

it("keeps the log of deciding seats whole when a stand-in is approved for good", async () => {
  await nameMai("admin", { role: "desk", organisationId: nationalAllianceId });
  await forms.answer("desk", "agreed");
  deps.setNow("2022-10-11T05:00:00.000Z");
  await forms.appoint("admin", "desk", mai);
  await forms.answer("desk", "agreed");
  deps.setNow("2022-10-13T05:00:00.000Z");
  expect(await forms.holders("desk")).toHaveLength(2);
  expect(await forms.seatLogDifferences()).toEqual([]);
});

it("says that a role was recorded only to the person who recorded it", async () => {
  const appoint = async (who: typeof mai) => parsePage(await forms.appoint("admin", "reviewer", who, "lm-kon-tum"));
  expect((await appoint(mai)).location).toContain("said=appointed");
  expect((await appoint(mai)).location).toContain("said=appointed");
  expect((await appoint(signedInAs("lan").person)).location).toContain("said=held");
});

it("asks for a second approval only while the page would take it", async () => {
  const isAsked = async () => (await loadTasks(deps, signedInAs("chu-tich"))).rows.some(({ kind }) => kind === "seat");
  await forms.appoint("admin", "administrator", mai);
  expect(await isAsked()).toBe(true);
  await forms.loadSeat(
    "administrator",
    { id: "hai", name: "Phạm Hai", email: "hai@vca.example" },
    { from: "2022-01-01" },
  );
  expect((await forms.openProposal("chu-tich")).status).toBe(410);
  expect(await isAsked()).toBe(false);
});

it("does not claim to have moved a role's last day to a later one", async () => {
  const end = async (until: string) =>
    parsePage(await endRole(deps, post("admin", { from: "lan", until, reason }, reviewerParams)));
  expect((await end("20/10/2022")).status).toBe(303);
  expect((await end("20/10/2022")).status).toBe(303);
  expect(await end("30/10/2022")).toMatchObject({ status: 422, text: expect.stringContaining("20/10/2022") as string });
  expect((await end("15/10/2022")).status).toBe(303);
});

it("does not take a stand-in for the successor of a holder who has left", async () => {
  await nameMai("lan", reviewer);
  await endRole(deps, post("admin", { from: "lan", until: "09/10/2022", reason }, reviewerParams));
  const before = await deps.registry.listSeatHolders(reviewer, "2022-10-10");
  const { status, text } = parsePage(await handOverRole(deps, post("admin", { ...mai, from: "lan" }, reviewerParams)));

  expect(status).toBe(409);
  expect(text).toMatch(/Chưa bàn giao[^]*chỉ còn người làm thay/u);
  expect(await deps.registry.listSeatHolders(reviewer, "2022-10-10")).toEqual(before);
  expect(await listReviewers("2022-10-13")).toEqual([]);
});

it("does not call a unit added again when its form has another phone number", async () => {
  const unit = { kind: "cooperative", name: "HTX Măng Đen", province: "Kon Tum", reason };
  const add = async (phone: string) =>
    (await editOrganisation(deps, post("admin", { ...unit, phone }, { organisation: "new" }))).status;
  expect([await add("0912345678"), await add("0912345678"), await add("0987654321")]).toEqual([303, 303, 422]);
});

it("starts another draft when a used form names another nominee", async () => {
  const fields = { id: anId("n", 1), season: "nam-2022", award: "MERIT_CHAIR", who: "person", position: "Giám đốc" };
  for (const personName of ["A Ba", "A Ba", "Y Tư"])
    await startNomination(deps, post("hoa", { ...fields, personName }));
  const { items } = await deps.nominations.listByOwner("htx-po-ko");
  expect(items.map(({ nominee }) => nominee.name).toSorted()).toEqual(["A Ba", "Y Tư"]);
});

it("does not call a session opened when its used form has another title", async () => {
  const { id } = await deps.nominate(1, "kon-tum");
  const open = async (title: string) => (await deps.open(1, { title, nominations: [id] })).outcome;
  expect([await open("Lần một"), await open("Lần một"), await open("Lần hai")]).toEqual([
    "opened",
    "opened",
    "elsewhere",
  ]);
});

it("tells a second person that their reason for cancelling a session was not recorded", async () => {
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  const id = anId("s", 1);
  await deps.steps.invite({ sessionId: id, round: 1, taskToken: "token" });
  const cancel = async (who: string, why: string) =>
    parsePage(await cancelSessionRoute(deps, post(who, { reason: why }, { id })));
  expect((await cancel("desk", "Thiếu một đề nghị")).status).toBe(303);
  expect((await cancel("desk", "Thiếu một đề nghị")).status).toBe(303);
  expect(await cancel("an-lam-dong", "Cụm sẽ họp")).toMatchObject({
    status: 409,
    html: expect.stringContaining("Cụm sẽ họp") as string,
  });
});
