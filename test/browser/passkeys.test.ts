import type { Browser, CDPSession, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { linkMailedTo } from "../../infra/local/demo/mailbox.ts";
import { signedIn } from "../../infra/local/demo/visitor.ts";
import { aVisit } from "./a-visit.ts";
import { aBrowser } from "./browser.ts";
import { faultsOf } from "./faults-of.ts";

const { url } = inject("stage");
const member = "tccb2@lmhtxvn.example";

let browser: Browser;
beforeAll(async () => {
  browser = await aBrowser();
});
afterAll(() => browser.close());

/** Puts a phone or a security key beside the browser, which says yes at once until it is taken away. */
const withAuthenticator = async (devtools: CDPSession, transport: "internal" | "usb") => {
  const { authenticatorId } = await devtools.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport,
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      automaticPresenceSimulation: true,
    },
  });
  return () => devtools.send("WebAuthn.removeVirtualAuthenticator", { authenticatorId });
};

/** An administrator proposes that somebody else gets a seat of the desk; the path of the mailed link. */
const proposal = async (): Promise<string> => {
  const administrator = await signedIn(url, "quantri@lmhtxvn.example");
  const path = "/registry/roles/lien-minh-htx-viet-nam/desk";
  const form = await administrator.open(path);
  await administrator.send(form, ({ action }) => new URL(action).pathname === path, {
    from: "p-tccb-2",
    name: "Người Thay",
    email: "thay-tccb@lmhtxvn.example",
    reason: "Chuyển công tác từ tháng này.",
  });
  return linkMailedTo(url, member, "seat", "Người Thay");
};

const add = async (page: Page, name: string) => {
  await page.fill("input[name=name]", name);
  await page.click("button[value=add]");
};
const listed = (page: Page, name: string) =>
  page.locator("main strong", { hasText: name }).waitFor();

it("a passkey is added, a second one with it, and agrees to who gets a seat", async () => {
  await using visit = await aVisit(browser, url, { as: member });
  const { page } = visit;
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  const takePhoneAway = await withAuthenticator(devtools, "internal");
  await page.goto("/passkeys");
  await add(page, "Điện thoại");
  await listed(page, "Điện thoại");
  // The phone proves who it is, and has a passkey already; the next press asks for the other device.
  await add(page, "Khóa USB");
  await page.getByText("Chưa nhận được khóa truy cập").waitFor();
  await takePhoneAway();
  await withAuthenticator(devtools, "usb");
  await add(page, "Khóa USB");
  await listed(page, "Khóa USB");
  expect(await faultsOf(page)).toEqual([]);

  await page.goto(await proposal());
  expect(await faultsOf(page)).toEqual([]);
  await page.check("input[value=agreed]");
  await page.click("form.confirm button");
  await page.getByRole("heading", { name: "Đã đồng ý: vai trò đã chuyển" }).waitFor();

  await page.context().clearCookies();
  await page.goto("/passkeys");
  await page.getByRole("link", { name: "Đăng nhập bằng khóa truy cập" }).click();
  expect(await faultsOf(page)).toEqual([]);
  await page.click("main button");
  await listed(page, "Khóa USB");
});
