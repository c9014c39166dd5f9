// @module-tag long

import type { Browser, CDPSession, Page } from "playwright-core";
import { afterAll, beforeAll, expect, inject, it } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { launchBrowser } from "../support/browser.ts";
import { findPageProblems } from "../support/find-page-problems.ts";
import { imitateOldBrowser } from "../support/old-browser.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";

const { url } = inject("stage");
const member = "tccb2@lmhtxvn.example";

let browser: Browser;
beforeAll(async () => {
  browser = await launchBrowser();
});
afterAll(() => browser.close());

/**
 * Attaches a virtual authenticator that approves every prompt. Returns a function that removes it.
 */
const attachAuthenticator = async (devtools: CDPSession, transport: "internal" | "usb") => {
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

/**
 * Has an administrator propose a new holder for a desk seat. Returns the path of the emailed
 * approval link.
 */
const proposeSeatChange = async (): Promise<string> => {
  const administrator = await signedInBrowser(url, "quantri@lmhtxvn.example");
  const path = "/registry/roles/lien-minh-htx-viet-nam/desk";
  const form = await administrator.open(path);
  await administrator.send(form, ({ action }) => new URL(action).pathname === path, {
    from: "p-tccb-2",
    name: "Người Thay",
    email: "thay-tccb@lmhtxvn.example",
    reason: "Chuyển công tác từ tháng này.",
  });
  return waitForEmailedLink(url, member, "seat", "Người Thay");
};

const addPasskey = async (page: Page, name: string) => {
  await page.waitForLoadState();
  await page.fill("input[name=name]", name);
  await page.click("button[value=add]");
};
const waitUntilListed = (page: Page, name: string) => page.locator("main strong", { hasText: name }).waitFor();

it("registers two passkeys, then approves a seat change and signs in with one", async () => {
  await using visit = await openBrowserPage(browser, url, { as: member });
  const { page } = visit;
  // The ceremony must not need what an iPhone of 2021 lacks.
  await imitateOldBrowser(page);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("WebAuthn.enable");
  const removePhone = await attachAuthenticator(devtools, "internal");
  await page.goto("/passkeys");
  await addPasskey(page, "Điện thoại");
  await waitUntilListed(page, "Điện thoại");
  // The phone verifies the user but already has a passkey, so the next attempt asks for the other
  // device.
  await addPasskey(page, "Khóa USB");
  await page.getByText("Chưa nhận được khóa truy cập").waitFor();
  await removePhone();
  await attachAuthenticator(devtools, "usb");
  await addPasskey(page, "Khóa USB");
  await waitUntilListed(page, "Khóa USB");
  expect(await findPageProblems(page)).toEqual([]);

  await page.goto(await proposeSeatChange());
  expect(await findPageProblems(page)).toEqual([]);
  await page.check("input[value=agreed]");
  await page.click("form.confirm button");
  await page.getByRole("heading", { name: "Đã đồng ý: vai trò đã chuyển" }).waitFor();

  await page.context().clearCookies();
  await page.goto("/passkeys");
  await page.getByRole("link", { name: "Đăng nhập bằng khóa truy cập" }).click();
  expect(await findPageProblems(page)).toEqual([]);
  await page.click("main button");
  await waitUntilListed(page, "Khóa USB");
});
