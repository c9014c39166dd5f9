// @module-tag long

import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { draftNomination, submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { commendByList, postForm, sendProposal, submitSampleDossier } from "#infra/scenarios/demo/steps/province.ts";
import { reviewByMail, waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import { createSampleScan, recordAnswer } from "#infra/scenarios/demo/steps/submission.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";
import { launchBrowser } from "../support/browser.ts";
import { findPageProblems } from "../support/find-page-problems.ts";
import { openBrowserPage } from "../support/open-browser-page.ts";
import { browserProvince, loadProvince } from "../support/seed-browser-province.ts";

const { alliance, season, bloc, reviewer, leader } = browserProvince;
const signer = "Lâm Văn Ký";
let host: SeasonHost;
let browser: Browser;
beforeAll(async () => {
  [host, browser] = await Promise.all([startSeasonHost(), launchBrowser()]);
  await loadProvince(host);
  const office = await signedInBrowser(host.url, reviewer);
  await postForm(office, "/province/seasons", "awards", { name: "Năm 2022" });
  const { forms } = await office.open(`/registry/clusters/2022/${bloc}/scale`);
  const bytes = readFileSync("infra/scenarios/demo/data/scores/scale.csv");
  await office.upload(
    forms.findLast(({ multipart }) => multipart)!,
    { fileName: "a.csv", mediaType: "text/csv", bytes },
  );
});
afterAll(async () => {
  await browser.close();
  await host[Symbol.asyncDispose]();
});

/** Counts the forms that a person sends, and keeps what she read before each. */
function watchForms(page: Page) {
  const watched = { count: 0, read: "" };
  page.on("request", (request) => {
    if (request.method() === "POST") watched.count += 1;
  });
  const check = async () => {
    watched.read += await page.locator("main").innerText();
    expect.soft(await findPageProblems(page), page.url()).toEqual([]);
  };
  const press = async (name: string) => {
    await check();
    await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name, exact: true }).click()]);
  };
  return { watched, check, press };
}

async function appraise(award: AwardCode, name: string) {
  const nominee = { name, officer: leader, person: { name, position: "Kế toán" }, merit: "Làm tốt" };
  const id = await submitSampleDossier(host.url, season, award, nominee);
  await reviewByMail(host.url, reviewer, name, { answer: "approve" });
  return id;
}

it.each([
  ["MERIT_PROVINCE", "ca-mau-2", 4],
  ["FLAG_PROVINCE", "ca-mau-3", 5],
])("enters %s for %s from one PDF in %i forms", async (award, unit, forms) => {
  await using visit = await openBrowserPage(browser, host.url, { as: reviewer });
  const { page } = visit;
  const { watched, check, press } = watchForms(page);
  await page.goto(`/nominations/new?season=${season}&award=${award}&unit=${unit}`);
  for (const choice of await page.locator("input[type=radio][name=who][value=unit]").all()) await choice.check();
  await press("Tạo hồ sơ");
  await check();
  const { fileName: name, mediaType: mimeType, bytes } = await createSampleScan("Hồ sơ");
  await page.locator("#whole-dossier-file").setInputFiles({ name, mimeType, buffer: Buffer.from(bytes) });
  await page.locator("#whole-dossier .file-what > a").waitFor();
  if (award === "FLAG_PROVINCE") {
    await check();
    await page.locator("#score-sheet a[href$=scores]").click();
    await page.waitForURL(/scores$/u);
    for (const input of await page.locator("[name^=points-]").all()) await input.fill("9");
    await press("Lưu điểm");
  }
  await page.locator("[name=merit]").fill("Dẫn đầu về liên kết tiêu thụ");
  await press("Xem lại và nộp");
  await press("Xác nhận và nộp hồ sơ");
  expect(page.url()).toContain("said=submitted");
  expect(watched.count).toBe(forms);
  expect(watched.read).not.toContain("Chưa nộp được");
});

it("lets the administrator correct 614 to 641, and the only reviewer confirm, in three forms", async () => {
  const ids = [];
  for (const name of ["Lê Văn An", "Lê Văn Bảy", "Lê Văn Chín"]) ids.push(await appraise("MERIT_PROVINCE", name));
  const office = await signedInBrowser(host.url, reviewer);
  const paperUrl = await sendProposal(office, { alliance, season, signer, dossiers: 3 });
  await recordAnswer(office, await office.open(paperUrl), { number: "614/QĐ-UBND", date: "03/10/2022", granted: ids });
  await host.settled();

  const counts = [];
  for (const as of [demoUsers.administrator, reviewer]) {
    await using visit = await openBrowserPage(browser, host.url, { as });
    const { page } = visit;
    const { watched, check, press } = watchForms(page);
    await page.goto("/earlier-awards");
    await page
      .locator("tr", { hasText: as === reviewer ? "641/" : "614/" })
      .getByRole("link")
      .click();
    await page.waitForURL(/earlier-awards\/e-/u);
    if (as === reviewer) {
      await page.getByLabel("Tôi đã đối chiếu").check();
      await press("Xác nhận đúng với quyết định");
    } else {
      await check();
      await page.getByRole("link", { name: "Đính chính nội dung" }).click();
      await page.waitForLoadState();
      await page.getByLabel("Số văn bản").fill("641/QĐ-UBND");
      await page.getByLabel("Lý do đính chính").fill("Gõ đảo hai chữ số");
      await press("Tiếp tục");
      await press("Gửi để xác nhận");
    }
    await check();
    counts.push(watched.count);
  }
  expect(counts).toEqual([2, 1]);
  await host.settled();
  for (const path of [paperUrl, "/awards?year=2022", ...ids.map((id) => `/nominations/${id}`)])
    expect(/\d+\/QĐ-UBND/u.exec((await office.open(path)).text)?.[0], path).toBe("641/QĐ-UBND");
  for (const asked of [...ids, "seats"])
    expect(await host.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
});

it("gives one award to an appraised applicant whom a list names", async () => {
  const id = await appraise("COMMENDATION", "Trần Thị Én");
  await host.settled();
  const office = await signedInBrowser(host.url, reviewer);
  await commendByList(office, season, { lines: "Trần Thị Én; ca-mau-1; Kế toán", number: "2", signer });
  await host.settled();
  expect((await office.open(`/nominations/${id}`)).text).toContain("Được tặng Giấy khen");
  expect((await office.open("/awards?year=2022")).text.match(/Trần Thị Én/gu)).toHaveLength(1);
  expect(await host.invoke("VerifyRecord", { asked: id })).toMatchObject({ outcome: "fits" });
});

it("asks the appraiser of one scan to check that each paper is in it", async () => {
  const nominee = { name: "Sáu", officer: demoUsers.administrator, unit: "ca-mau-4", earlierAwards: "", files: [] };
  const id = await draftNomination(host.url, { ...nominee, season, award: "MERIT_PROVINCE", achievements: "Làm tốt" });
  const scan = { slot: "whole-dossier", ...(await createSampleScan("Hồ sơ")) } as const;
  await uploadAndWaitForChecks(host.url, id, nominee.officer, [scan]);
  await submitNomination(host.url, id, nominee.officer);
  const review = await createBrowser(host.url).open(await waitForReviewPath(host.url, reviewer, "U Minh"));
  expect(review.text).toContain("Xin kiểm tra có đủ: Tờ trình; Báo cáo thành tích; Biên bản");
});
