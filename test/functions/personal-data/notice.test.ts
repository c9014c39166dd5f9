import { expect, it } from "vitest";
import { showNotice } from "#functions/personal-data/show-notice.handler.ts";
import { withMailLayout } from "#functions/platform/mails/mail-body.ts";
import { checkSettings, sampleSettings } from "#infra/aws/settings.ts";
import { readOperatorSettings } from "#infra/local/host/settings.ts";
import { aPageRequest } from "#test/support/a-request.ts";

const render = async (env: Record<string, string>, language: "en" | "vi") => {
  const request = aPageRequest({ language });
  const pageContext = { ...request.pageContext, operator: readOperatorSettings(env) };
  return String((await showNotice({ ...request, pageContext })).body);
};

it("names the operator, its contact and the hosting country, as text", async () => {
  const page = await render(
    { OPERATOR_NAME: "Liên minh <b>", OPERATOR_CONTACT: "a@b.example", HOSTING_COUNTRY: "Lào" },
    "vi",
  );
  expect(page).toContain("Đơn vị giữ dữ liệu: Liên minh &lt;b&gt;");
  expect(page).toContain("a@b.example");
  expect(page).toContain("Nước đặt máy chủ: Lào");
});

it("says which settings are missing", async () => {
  expect(await render({}, "en")).toContain("Hosting country: not yet stated by the operator");
});

it("is linked from the footer of pages and emails", async () => {
  expect(await render({}, "vi")).toMatch(/<footer.*href="\/privacy"/u);
  const url = "https://suyton.example/privacy";
  const { text, html } = withMailLayout({ subject: "-", text: "", html: "" }, "024", url);
  expect(text).toContain(url);
  expect(html).toContain(`href="${url}"`);
});

it.each(["two\nlines", "x".repeat(101)])("both hosts refuse a malformed name", (name) => {
  expect(() => readOperatorSettings({ OPERATOR_NAME: name })).toThrow("OPERATOR_NAME must");
  expect(checkSettings({ ...sampleSettings, operatorName: name })).toHaveProperty("problems");
});
