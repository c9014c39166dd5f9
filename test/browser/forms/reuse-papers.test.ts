// @module-tag long

import { expect, it, onTestFinished } from "vitest";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { postForm, submitSampleDossier } from "#infra/scenarios/demo/steps/province.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { startSeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "../support/browser.ts";
import { findPageProblems } from "../support/find-page-problems.ts";
import { openBrowserPage, phoneViewport } from "../support/open-browser-page.ts";
import { browserProvince, loadProvince } from "../support/seed-browser-province.ts";

const { season, reviewer, leader: officer } = browserProvince;

it("submits a second nominee on a phone, with the letter and minutes of the first", async () => {
  await using host = await startSeasonHost();
  const browser = await launchBrowser();
  onTestFinished(() => browser.close());
  await loadProvince(host);
  await postForm(await signedInBrowser(host.url, reviewer), "/province/seasons", "awards", { name: "Năm 2022" });
  const first = { name: "Lê An", officer, person: { name: "Lê An", position: "Kế toán" }, merit: "Làm tốt" };
  const firstId = await submitSampleDossier(host.url, season, "MERIT_PROVINCE", first);

  await using visit = await openBrowserPage(browser, host.url, { as: officer });
  const { page } = visit;
  const press = async (name: string, role: "button" | "link" = "button") => {
    expect.soft(await findPageProblems(page), page.url()).toEqual([]);
    // The check ends at a wide window.
    await page.setViewportSize(phoneViewport);
    await Promise.all([page.waitForEvent("load"), page.getByRole(role, { name }).click()]);
  };
  await page.goto(`/nominations/${firstId}?said=submitted`);
  await press("Đề nghị thêm", "link");
  await page.locator("[name=who][value=person]").check();
  await page.locator("#personName").fill("Trần Bình");
  await page.locator("#position").fill("Thủ kho");
  await Promise.all([page.waitForEvent("load"), page.locator("main .acts button").click()]);

  const id = new URL(page.url()).pathname.split("/").at(-1)!;
  await press("Có, dùng lại tờ trình");
  await press("Có, dùng lại biên bản");
  await uploadAndWaitForChecks(host.url, id, officer, [
    { slot: "achievement-report", ...(await createSampleScan("Báo cáo")) },
  ]);
  await page.reload();
  await page.locator("textarea[name=merit]").fill("Giữ kho tốt");
  await press("Xem lại và nộp");

  const letter = await page.locator(".file-link a").first().getAttribute("href");
  await press("Nộp hồ sơ");
  expect(page.url()).toContain("said=submitted");
  expect((await page.request.get(letter!)).headers()["content-type"]).toBe("application/pdf");
});
