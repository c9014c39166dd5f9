// @module-tag long

import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { prepareServerMode } from "#infra/local/host/server/server-mode.ts";
import { closeBrowsers, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { commendByList, expectAccepted, postForm } from "#infra/scenarios/demo/steps/province.ts";
import { readConfirmedAwards, readUnits } from "#infra/scenarios/season/provinces/read-pages.ts";
import { commitUnits, confirmAwards } from "#infra/scenarios/season/provinces/reviewer-steps.ts";
import { routes } from "#schemas/routes/routes.ts";
import { createTestFolder } from "../s3/test-store.ts";
import { playWithDeliveredMail } from "./delivered-mail-only.ts";
import { findFreePort, startSmtpInbox } from "./smtp-inbox.ts";

const [lan, minh] = ["lan@lienminh.example", "minh@lienminh.example"];
const alliance = "Liên minh HTX tỉnh Đắk Lắk";
const list = `STT;Tên HTX;Địa chỉ;Mã số thuế;Người đại diện;Điện thoại;Email
1;HTX cà phê Mẫu;xã Ea Tu;6000000001;Y Lụa;0912345678;lua@mau.example
2;HTX mật ong Mẫu;xã Ea Kar;6000000002;Trần Thị Mai;0905111222;
3;HTX tiêu Mẫu;xã Ea Ning;6000000003;Lê Văn Tiêu;0905111333;tieu@mau.example`;

it("leads one province from an empty server to a recorded giấy khen", async () => {
  await using inbox = await startSmtpInbox();
  const [dataDir, port] = [await createTestFolder(), await findFreePort()];
  const site = `http://127.0.0.1:${port}`;
  const env = {
    PUBLIC_URL: site,
    SMTP_URL: inbox.url(),
    MAIL_FROM: "thu@suyton.example",
    MAIL_DAILY_LIMIT: "2",
    PROVINCE: "Lam Dong",
    HELP_LINE: "0263 000 0000",
  };
  const serverMode = await prepareServerMode(env, { dataDir, port });
  const clockStart = Date.parse("2026-03-02T02:00:00Z");
  const host = await startHost({ dataDir, port, env, serverMode, clockStart });
  onTestFinished(async () => {
    closeBrowsers();
    await host.close();
  });
  await loadBaseRegistry(host);
  await appointAdministrator(host, lan);
  playWithDeliveredMail(site, inbox);
  const admin = await signedInBrowser(site, lan);
  const readTasks = async () =>
    new Map(
      parse((await admin.open("/registry")).html)
        .querySelectorAll("section[aria-labelledby=setup] li a")
        .map((link) => [link.textContent, link.getAttribute("href") ?? ""]),
    );
  const findTask = async (title: string) => {
    const tasks = await readTasks();
    expect([...tasks.keys()]).toContain(title);
    return tasks.get(title) ?? "";
  };

  const choose = (values: Record<string, string>) => postForm(admin, "/registry/province", "helpLine", values);
  expect(inbox.mails[0]?.html).toMatch(/Suy Tôn, Liên minh HTX tỉnh Lâm Đồng;.*0263 000 0000/u);
  await findTask("Người thứ hai để xác nhận");
  expect((await choose({ province: "all" })).text).toContain("Đã lưu lựa chọn");
  await findTask("Cụm thi đua của năm");
  await expect(choose({ province: "Kon Tum" })).rejects.toThrow("422");
  await expect(choose({ province: "Đắk Lắk", helpLine: "hỏi chị Lan" })).rejects.toThrow("422");
  await choose({ province: "Đắk Lắk", helpLine: "0262 123 4567" });
  const offered = parse((await createBrowser(site).open("/join")).html).querySelectorAll("option");
  expect(offered.map((option) => option.getAttribute("value")).filter(Boolean)).toEqual(["Đắk Lắk"]);

  for (const { text } of [await admin.open("/registry"), await admin.open("/nominations/none")])
    expect(text).not.toMatch(/Cụm thi đua của năm|gọi Ban phụ trách|hỏi Ban phụ trách/u);
  for (const browser of [admin, createBrowser(site)])
    for (const path of ["/", "/nominations/none", routes.ballot("cut"), routes.ballot("a".repeat(43))])
      expect(parse((await browser.open(path)).html).querySelector("footer")?.textContent).toContain(
        `xin gọi ${alliance}. Điện thoại: 0262 123 4567`,
      );

  const name = "Trần Thị Lan";
  await postForm(admin, await findTask("Ghi họ tên của ông/bà"), "email", {
    name,
    reason: "Lần đầu",
  });
  await postForm(admin, await findTask("Người thẩm định của tỉnh"), "email", { name, email: lan });
  await postForm(admin, await findTask("Người thứ hai để xác nhận"), "email", {
    name: "Lê Văn Minh",
    email: minh,
  });
  const { forms } = await admin.open(await findTask("Danh sách hợp tác xã"));
  const file = { fileName: "danh-sach.csv", mediaType: "text/csv", bytes: Buffer.from(list) };
  await commitUnits(
    admin,
    expectAccepted(
      await admin.upload(
        forms.find(({ multipart }) => multipart)!,
        file,
      ),
    ),
  );
  const seasonForm = await findTask("Mở đợt xét của tỉnh");
  expect((await admin.open(seasonForm)).text).toContain("Gửi thư cho cả 2 cán bộ mất ít nhất 2 ngày");
  const { links } = await postForm(admin, seasonForm, "name", {
    awards: ["COMMENDATION"],
  });
  expect((await admin.open(await findTask("Khối thi đua của năm"))).status).toBe(200);
  expect([...(await readTasks()).keys()].join(", ")).not.toMatch(/Người|Danh sách|đợt xét/u);

  const season = links
    .find(({ href }) => href.includes("/province/seasons?season="))!
    .href.split("=")
    .at(-1)!;
  await commendByList(admin, season, {
    lines: "HTX mật ong Mẫu",
    number: "01",
    signer: "Phan Văn Phiếu",
  });
  await confirmAwards(site, minh);
  expect(await readConfirmedAwards(admin, await readUnits(admin))).toHaveLength(1);
  expect(inbox.mails.at(-1)?.html).toMatch(new RegExp(`Suy Tôn, ${alliance};.*0262 123 4567`, "u"));
});
