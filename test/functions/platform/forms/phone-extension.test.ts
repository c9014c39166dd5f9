import { expect, it } from "vitest";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm } from "#functions/platform/forms/form.rules.ts";

const readError = (phone: string, language: "en" | "vi" = "en") =>
  defineForm(language, { phone: field.phone({ label: "Phone" }) }).parse(new URLSearchParams({ phone })).errors[0]
    ?.message;

it.each([
  "0240 000 0099 (máy lẻ 102)",
  "0240 000 0099 may le: 102",
  "0240 000 0099 (ML 102)",
  "0240 000 0099 số nội bộ 12",
  "0240 000 0099 nhánh 3",
  "0240 000 0099 Ext. 102",
  "0240 000 0099 x102",
  "0240 000 0099 #102",
  "0240 000 0099 (102)",
])("says to leave the extension out of %s", (phone) => {
  expect(readError(phone)).toContain("Leave out the extension");
  expect(readError(phone, "vi")).toContain("Bỏ số máy lẻ");
});

it.each(["3822 0099", "3822 0099 (024)"])("asks for the area code of %s", (phone) => {
  expect(readError(phone)).toContain("area code");
});
