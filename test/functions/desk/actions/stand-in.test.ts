import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { seatChangeDriver } from "#test/functions/registry/seat-change-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const reviewer = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const absence = {
  seat: "reviewer@lm-kon-tum",
  name: "Y Thay",
  email: "thay@kontum.example",
  phone: "",
  from: "2022-10-12",
  until: "2022-10-20",
};
const post = async (by: string, fields: Partial<typeof absence> = {}) =>
  nameStandIn(
    deps,
    aSignedInRequest(await registryFormDriver(deps).viewer(by), {
      method: "POST",
      form: new URLSearchParams({ ...absence, ...fields }),
    }),
  );
const holdersOn = async (day: string) =>
  (await deps.registry.listSeatHolders(reviewer, day)).map(({ person }) => person.email);

it("gives the stand-in the seat on the chosen dates only, once", async () => {
  expect([(await post("lan")).status, (await post("lan")).status]).toEqual([303, 303]);
  const days = ["2022-10-11", "2022-10-12", "2022-10-20", "2022-10-21"];
  const holders = await Promise.all(days.map(holdersOn));
  expect(holders.map((emails) => emails.filter((one) => one === absence.email).length)).toEqual([0, 1, 1, 0]);
  expect(await registryFormDriver(deps).seatLogDifferences()).toEqual([]);

  deps.setNow("2022-10-13T03:00:00.000Z");
  await deps.nominate(1);
  const { id } = (await deps.registry.findPersonByEmail(absence.email))!;
  expect(deps.tokens(id)).toHaveLength(1);
  const further = { name: "Y Khác", email: "khac@kontum.example", from: "2022-10-14" };
  expect((await post(id, further)).status).toBe(422);
});

it("saves and queues its email once after a double click", async () => {
  const sendQueued = vi.spyOn(deps.mailer, "sendQueued");
  const replies = await Promise.all([post("lan"), post("lan")]);
  expect(replies.map(({ status }) => status)).toEqual([303, 303]);
  expect(sendQueued.mock.calls.flat().filter(({ kind }) => kind === "seat-changed")).toHaveLength(1);
});

it.each([
  ["the dates are reversed", { until: "2022-10-11" }, "không được trước ngày đầu"],
  ["the absence is too long", { until: "2023-10-11" }, "nhiều nhất 90 ngày"],
  ["the mailbox is the holder's own", { email: "lan+2@kontum.example" }, "một người khác"],
  ["the seat is another's", { seat: "chairman@lien-minh-htx-viet-nam" }, "Vai trò"],
])("refuses the form when %s", async (_when, fields, message) => {
  const { status, body } = await post("lan", fields);
  expect([status, body]).toEqual([422, expect.stringContaining(message)]);
  expect(await holdersOn("2022-10-12")).toEqual(await holdersOn("2022-10-10"));
});

it("gives no deciding seat without a second approval", async () => {
  const reply = await post("desk", { seat: "desk@lien-minh-htx-viet-nam" });
  const [proposal] = await deps.seatChanges.listPending();
  expect(reply.headers?.["location"]).toBe(`/registry?proposed=${proposal?.id}#proposals`);
  expect(await deps.registry.findPersonByEmail(absence.email)).toBeUndefined();
});

it.each([
  { approvedOn: "2022-10-10", firstDay: "12/10/2022" },
  { approvedOn: "2022-10-13", firstDay: "13/10/2022" },
])("states the real first day if approved on $approvedOn", async ({ approvedOn, firstDay }) => {
  await post("desk", { seat: "desk@lien-minh-htx-viet-nam" });
  deps.setNow(`${approvedOn}T04:00:00.000Z`);
  const seats = seatChangeDriver(deps);
  const [approver = ""] = seats.approversAsked();
  const before = await seats.openProposal(approver);
  await seats.answer(approver, "agreed");
  const after = await seats.openProposal(approver);
  const mail = deps.mails.find(({ to }) => to.email === absence.email);
  expect(mail?.text).toContain(`Từ ngày ${firstDay}`);
  for (const { body } of [before, after]) {
    expect(body).toContain(`${firstDay} –`);
    expect(body).not.toContain("hôm nay");
  }
});

it("stores a stand-in's phone number, at once or with the second approval", async () => {
  await post("lan", { phone: "0905123456" });
  await post("desk", {
    seat: "desk@lien-minh-htx-viet-nam",
    name: "Lê Thay",
    email: "thay@vca.example",
    phone: "0905654321",
  });
  const seats = seatChangeDriver(deps);
  await seats.answer(seats.approversAsked()[0]!, "agreed");

  const people = await Promise.all(
    [absence.email, "thay@vca.example"].map((email) => deps.registry.findPersonByEmail(email)),
  );
  expect(people.map((person) => person?.phone)).toEqual(["0905123456", "0905654321"]);
});
