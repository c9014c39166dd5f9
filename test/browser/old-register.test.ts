// @module-tag long

import { expect, it, onTestFinished } from "vitest";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { launchBrowser } from "./support/browser.ts";
import { findPageProblems, preloadPageChecks } from "./support/find-page-problems.ts";
import { openBrowserPage } from "./support/open-browser-page.ts";
import { startSeasonCopy } from "./support/season-copy.ts";
import { signInAs } from "./support/sign-in-as.ts";

const register = `SỔ THEO DÕI KHEN THƯỞNG
STT;Tên tập thể, cá nhân;Đơn vị;Hình thức khen thưởng;Số, ngày quyết định
I;Năm 2019;;;
1;Hợp tác xã vận tải Diên Hồng;;BK UBND tỉnh;112/QĐ-UBND ngày 18/01/2020
2;Bà Vũ Thị Nhài;Kế toán HTX vận tải Diên Hồng;BK UBND tỉnh;112/QĐ-UBND ngày 18/01/2020
3;HTX Bến Cũ;;Giấy khen;04/QĐ-LM ngày 9/1/2020`;

it("loads, confirms and withdraws an old register, on pages without accessibility or layout problems", async () => {
  const [{ host }, browser] = await Promise.all([startSeasonCopy(), launchBrowser()]);
  onTestFinished(async () => {
    await browser.close();
    await host[Symbol.asyncDispose]();
  });
  const { page } = await openBrowserPage(browser, host.url);
  await preloadPageChecks(page);
  const press = (name: string) => page.getByRole("button", { name }).click();
  const checkPage = async (text: string) => {
    await page.getByText(text).first().waitFor();
    expect.soft(await findPageProblems(page), text).toEqual([]);
  };

  await signInAs(page.context(), host.url, demoUsers.reviewerIn["Gia Lai"]);
  await page.goto("/province/old-awards");
  await checkPage("Tải mẫu sổ");
  await page.setInputFiles("#file", { name: "so.csv", mimeType: "text/csv", buffer: Buffer.from(register) });
  await press("Kiểm tra bảng");
  await checkPage("1 hàng không được ghi");
  await page.getByLabel("BK UBND tỉnh").selectOption("MERIT_PROVINCE");
  await press("Xem danh sách sẽ ghi");
  await checkPage("2 khen thưởng sẽ được ghi");
  await press("Ghi và gửi xác nhận");
  await checkPage("Chờ xác nhận: 2");
  const listUrl = page.url();

  await page.context().clearCookies();
  await signInAs(page.context(), host.url, demoUsers.administrator);
  await page.goto(listUrl);
  await page.getByRole("link", { name: "Đối chiếu và xác nhận" }).click();
  await checkPage("Xác nhận cả 2 khen thưởng");
  await page.getByLabel("Tôi đã đối chiếu với sổ").check();
  await press("Xác nhận đúng với sổ");
  await page.getByText("Người đối chiếu").waitFor();

  await page.goto(listUrl);
  await page.getByText("Đã xác nhận: 2").waitFor();
  await page.locator("summary", { hasText: "Rút cả danh sách" }).click();
  await page.getByLabel("Lý do").fill("Nạp nhầm sổ");
  await press("Rút cả danh sách");
  await checkPage("Đã rút cả danh sách");
});
