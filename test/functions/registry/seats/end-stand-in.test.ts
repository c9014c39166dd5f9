// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { registryFormDriver } from "#test/functions/registry/registry-forms.ts";
import { aPerson } from "#test/support/a-person.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { withoutWrites } from "#test/support/refusals.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let forms: ReturnType<typeof registryFormDriver>;
beforeEach(async () => {
  deps = await deskFixture();
  forms = registryFormDriver(deps);
});
afterEach(() => deps.close());

const email = "thay@kontum.example";
const officer = { role: "officer", organisationId: "htx-po-ko" } as const;
const reviewer = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
const desk = { role: "desk", organisationId: "lien-minh-htx-viet-nam" } as const;

const send = async (by: string, fields?: Record<string, string>) =>
  nameStandIn(
    deps,
    aSignedInRequest(await forms.viewer(by), { method: fields ? "POST" : "GET", form: new URLSearchParams(fields) }),
  );
const name = (by: string, from: string, until = "2022-10-20", { role, organisationId }: Seat = officer) =>
  send(by, { seat: `${role}@${organisationId}`, name: "Y Thay", email, phone: "", from, until });
const openPage = async (by: string) => parse(String((await send(by)).body));
const listButtons = async (by: string) =>
  (await openPage(by)).querySelectorAll("button[name=end]").map((button) => ({ end: button.getAttribute("value")! }));
const standsIn = async (day: string, seat: Seat = officer) =>
  (await deps.registry.listSeatHolders(seat, day)).some(({ person }) => person.email === email);

it("preselects her only role, and shows each stand-in's address", async () => {
  await name("hoa", "2022-10-10");
  const page = await openPage("hoa");
  expect(page.querySelector("[name=seat][checked], [name=seat] [selected]")?.getAttribute("value")).toBe(
    "officer@htx-po-ko",
  );
  expect(page.querySelector("[aria-labelledby=current]")?.textContent).toContain(email);
});

it.each(["2022-10-10", "2022-10-17"])("ends a term from %s at once, also on a double click", async (from) => {
  await name("hoa", from);
  const [button] = await listButtons("hoa");
  const replies = await Promise.all([send("hoa", button), send("hoa", button)]);

  expect([...replies, await send("hoa", button)].map(({ status }) => status)).toEqual([303, 303, 303]);
  expect([await standsIn(from), await listButtons("hoa")]).toEqual([false, []]);
  expect(await forms.seatLogDifferences()).toEqual([]);
});

it("ends only the pressed term, and tells the stand-in which", async () => {
  await name("hoa", "2022-10-10", "2022-10-12");
  await name("hoa", "2022-10-17");
  await send("hoa", (await listButtons("hoa"))[1]);

  expect([await standsIn("2022-10-10"), await standsIn("2022-10-17")]).toEqual([true, false]);
  expect(deps.mails.at(-1)?.text).toMatch(/17\/10\/2022.+hủy trước khi bắt đầu/su);
});

it("says that an old page's button has not ended the term that replaced its own", async () => {
  await name("hoa", "2022-10-17");
  const [button] = await listButtons("hoa");
  await send("hoa", button);
  await name("hoa", "2022-10-17", "2022-10-25");

  expect((await withoutWrites(deps, () => send("hoa", button))).status).toBe(409);
});

it("ends no stand-in of somebody else's seat", async () => {
  await name("hoa", "2022-10-10");
  const [button] = await listButtons("hoa");

  await withoutWrites(deps, () => expect(send("lan", button)).rejects.toMatchObject({ name: "NotFound" }));
});

it.each([
  ["hoa", officer],
  ["lan", reviewer],
])("lets an administrator end the future stand-in of %s from the unit's page", async (by, seat) => {
  await forms.loadSeat("administrator", aPerson("quan-tri"), { from: "2020-01-01" });
  await name(by, "2022-10-17", "2022-10-20", seat);
  const request = aSignedInRequest(await forms.viewer("quan-tri"), { params: { organisation: seat.organisationId } });
  const button = parse(String((await editOrganisation(deps, request)).body)).querySelector("button[name=end]");
  expect(button?.closest("tr")?.textContent).toContain(email);

  const reply = await send("quan-tri", { end: button!.getAttribute("value")! });
  expect(reply.headers?.["location"]).toBe(`/registry/organisations/${seat.organisationId}?said=ended`);
  expect(await standsIn("2022-10-17", seat)).toBe(false);
  expect(await forms.seatLogDifferences()).toEqual([]);
});

it("ends a future term in a deciding role only with a second approval", async () => {
  await forms.loadSeat("administrator", aPerson("quan-tri"), { from: "2020-01-01" });
  await forms.loadSeat("chairman", aPerson("chu-tich"), { from: "2020-01-01" });
  await name("desk", "2022-10-17", "2022-10-20", desk);
  await forms.answer("quan-tri", "agreed");

  await send("desk", (await listButtons("desk"))[0]);
  expect([await standsIn("2022-10-17", desk), await listButtons("desk")]).toEqual([true, []]);

  await forms.answer("quan-tri", "agreed");
  expect(await standsIn("2022-10-17", desk)).toBe(false);
  expect(await forms.seatLogDifferences()).toEqual([]);
});
