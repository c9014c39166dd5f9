// @module-tag premerge
import { expect, it } from "vitest";
import { hashReportContent } from "#functions/nominations/letters/report-documents.rules.ts";
import type { Nomination, Nominee } from "#schemas/nominations/nomination.ts";
import { officerRoutes } from "#test/support/officer-routes.ts";

const name = "Trần Thị Hồng Nhung";
const person: Nominee = { kind: "individual", name, position: "Kế toán", organisationId: "htx-po-ko" };

async function openDossier(nominee: Partial<Nominee> = { salutation: "Ông" }, more: Partial<Nomination> = {}) {
  const { ask, read } = await officerRoutes({ award: "MEDAL_COOP", nominee: { ...person, ...nominee }, ...more });
  return {
    read,
    show: () => ask("details", { query: "part=awards" }),
    save: (fields: Record<string, string>) => ask("details", { form: { part: "awards", later: "yes", ...fields } }),
  };
}

const findChoice = ({ html }: { html: string }) =>
  html.match(/<input[^>]*name="salutation"[^>]*>/gu)?.find((input) => input.includes("checked"));

it("shows the stored choice beside a person's name", async () => {
  expect(findChoice(await (await openDossier()).show())).toContain('value="Ông"');
});

it("neither offers nor stores the choice for a collective", async () => {
  const { show, save, read } = await openDossier({ kind: "collective", name: "Tổ sấy" });
  expect((await show()).html).not.toContain('name="salutation"');
  await save({ salutation: "Bà" });
  expect((await read()).nominee.salutation).toBeUndefined();
});

it.each([
  ["a new choice", { nomineeName: name, salutation: "Bà" }, "Bà"],
  ["a title before the name", { nomineeName: `Bà ${name}`, salutation: "Ông" }, "Bà"],
  ["a form without the field", { nomineeName: name, position: "Kế toán trưởng" }, "Ông"],
])("keeps the name bare, and has the right title after %s", async (_, fields, salutation) => {
  const { save, read } = await openDossier();
  expect((await save(fields)).status).toBe(303);
  expect((await read()).nominee).toMatchObject({ name, salutation });
});

it("puts back the family name Ông, which was taken for a title", async () => {
  const { save, read } = await openDossier({ name: "Nguyễn Minh Anh", salutation: "Ông" });
  await save({ nomineeName: "Ông Nguyễn Minh Anh", salutation: "Ông" });
  await save({ nomineeName: "Ông Nguyễn Minh Anh", position: "Thủ kho" });
  expect((await read()).nominee).toMatchObject({ name: "Ông Nguyễn Minh Anh", position: "Thủ kho" });
});

it("refuses a choice that it does not offer, and saves the other fields", async () => {
  const { save, read } = await openDossier();
  const { status, alerts } = await save({ salutation: "Cô", position: "Thủ kho" });
  expect([status, alerts.join()]).toEqual([422, expect.stringContaining("Danh xưng")]);
  expect((await read()).nominee).toMatchObject({ salutation: "Ông", position: "Thủ kho" });
});

it("leaves the content that the unit's head confirmed as it is", async () => {
  const { save, read } = await openDossier();
  await save({ salutation: "Ông" });
  const confirmed = hashReportContent(await read(), String);
  await save({ salutation: "Bà" });
  expect(hashReportContent(await read(), String)).toBe(confirmed);
});

it("does not let a stale form undo the choice", async () => {
  const { show, save, read } = await openDossier();
  const { hidden } = await show();
  const served = { seen: hidden("seen"), formVersion: hidden("formVersion"), nomineeName: name, salutation: "Ông" };
  await save({ ...served, salutation: "Bà" });

  const stale = await save({ ...served, position: "Thủ kho" });
  expect([stale.status, findChoice(stale)]).toEqual([422, expect.stringContaining('value="Bà"')]);
  expect((await read()).nominee.salutation).toBe("Bà");
});

it("changes the choice in a returned dossier whose name is locked", async () => {
  const returnReasons = [{ slot: "minutes" as const, reason: "Thiếu chữ ký" }];
  const { save, read } = await openDossier({ salutation: "Ông" }, { state: "returned", returnReasons });
  await save({ salutation: "Bà" });
  expect((await read()).nominee.salutation).toBe("Bà");
});
