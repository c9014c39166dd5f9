// @module-tag long

import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { writeWorkbook } from "#functions/adapters/spreadsheets/write-workbook.ts";
import { startHost } from "#infra/local/host/host.ts";
import { type BrowserPage, createBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { indexLagEnv } from "./support/season-host.ts";

const administrator = "lan@lienminh.example";
const addressOfRow = (index: number) => `can-bo-${index}@lienminh.example`;
const [desk, chairman] = [addressOfRow(0), addressOfRow(1)];

/** Gives each row of the template a person, and deals the alliances out to six clusters. */
async function fillTemplate(template: Uint8Array): Promise<Uint8Array> {
  const table = await readSpreadsheet(Buffer.from(template));
  if (table.outcome !== "read") throw new Error(table.outcome);
  const [columns = [], ...blank] = table.rows.map(({ cells }) => cells as string[]);
  const [, ...provincial] = new Set(blank.map(([, alliance]) => alliance));
  expect(provincial).toHaveLength(34);
  const rows = blank.map(([, alliance = "", role = ""], index) => {
    const position = provincial.indexOf(alliance);
    const roles = position < 6 && role.includes("bình xét") ? `${role}; Cụm trưởng` : role;
    const cluster = position < 0 ? null : `Cụm thi đua số ${(position % 6) + 1}`;
    return [`Cán Bộ ${index}`, alliance, roles, addressOfRow(index), 912_000_000 + index, cluster];
  });
  return writeWorkbook({ sheets: [{ name: "Danh sách", notes: [], columns, rows }] });
}

const linkTo = ({ links }: BrowserPage, text: string) => links.find((link) => link.text.includes(text))!.href;

it("takes an empty system to 34 staffed alliances and an open season in at most 30 forms", async () => {
  const folder = await createTempFolder();
  const clockStart = Date.parse("2026-12-28T02:00:00Z");
  const host = await startHost({
    dataDir: folder.path,
    port: 0,
    clockStart,
    env: { ...indexLagEnv, DEMO: "0" },
  });
  onTestFinished(async () => {
    await host.close();
    await folder[Symbol.asyncDispose]();
  });
  await loadBaseRegistry(host);
  await appointAdministrator(host, administrator);

  const forms: string[] = [];
  const count = async (name: string, sending: Promise<BrowserPage>) => {
    forms.push(name);
    const page = await sending;
    expect(page.status, page.text).toBe(200);
    return page;
  };
  const send = (user: SimulatedBrowser, page: BrowserPage, values = {}, path = new URL(page.url).pathname) =>
    count(
      page.title,
      user.send(page, ({ method, action }) => method === "POST" && new URL(action).pathname === path, values),
    );
  const findInMail = async (address: string, pattern: RegExp) =>
    (await fetchEmailsTo(host.url, address)).flatMap(({ text }) => pattern.exec(text) ?? [])[0]!;

  const admin = createBrowser(host.url);
  const welcome = await admin.open(await findInMail(administrator, /\/sign-in\/code\?\S+/));
  const checklist = await send(admin, welcome, { consent: "yes" });
  await send(admin, await admin.open(linkTo(checklist, "Ghi họ tên")), { name: "Trần Thị Lan" });

  const sheetPage = await admin.open(linkTo(checklist, "bằng bảng tính"));
  const uploadForm = sheetPage.forms.find(({ multipart }) => multipart)!;
  const upload = (bytes: Uint8Array) =>
    admin.upload(uploadForm, {
      fileName: "danh-sach",
      mediaType: "application/octet-stream",
      bytes,
    });
  const staff = await fillTemplate(await admin.download(linkTo(sheetPage, "mẫu danh sách cán bộ")));
  let saving = await count("staff list", upload(staff));
  while (!saving.title.includes("Đã ghi danh sách") && forms.length < 30)
    saving = await send(admin, saving, { reason: "Danh sách cán bộ năm 2026" });
  expect(saving.text).toMatch(/hiệu lực ngay\s*81/u);
  expect((await upload(staff)).text).toContain("không có gì để ghi");

  uploadForm.fields.set("for", "Gia Lai");
  const units = Buffer.from("Tên HTX;Người đại diện;Email\nHTX Nam Yang;Y Lụa;lua@namyang.example");
  await send(admin, await count("list of units", upload(units)), {
    reason: "Danh sách của tỉnh",
  });
  await send(admin, await admin.open(linkTo(checklist, "Mở nhận hồ sơ")));

  const regulationPath = "/registry/regulations/new";
  expect((await admin.open(regulationPath)).text).toContain("Hãy nhờ Cán Bộ 0 nhập");
  const clerk = createBrowser(host.url);
  const asked = await send(clerk, await clerk.open("/"), { email: desk }, "/sign-in");
  await send(clerk, asked, { code: await findInMail(desk, /\d{4}-\d{4}/) }, "/sign-in/code");
  const simulation = await send(clerk, await clerk.open(regulationPath), {
    number: "45/QĐ-LMHTXVN",
    issuer: "Liên minh Hợp tác xã Việt Nam",
    from: "28/12/2026",
    date: "21/12/2026",
    subject: "ban hành Quy chế thi đua, khen thưởng",
    note: "Quy chế thi đua, khen thưởng",
    bodies: "council",
    awards: "FLAG_VCA",
    quorum: "3/4",
  });
  expect(simulation.text).not.toContain("Hãy nhờ");
  await send(clerk, simulation, { step: "propose" });
  const approver = createBrowser(host.url);
  const proposal = await approver.open(await findInMail(chairman, /\/seat\/[\w-]{43}/));
  await send(approver, proposal, { answer: "agreed" });
  await host.settled();
  expect((await admin.open("/registry/regulations")).text).toContain("45/QĐ-LMHTXVN");

  const registry = await admin.open("/registry");
  expect(registry.text).toContain("34 trên 34 liên minh đã thuộc cụm");
  expect(registry.text).toContain("6 cụm");
  const undone = parse(registry.html).querySelectorAll("section[aria-labelledby=setup] li a");
  // Only the operator's settings remain, and the notice of laws that a lawyer must confirm.
  expect(
    undone
      .map((link) => link.getAttribute("href"))
      .filter((href) => !/^\/registry\/(?:operation|law)/u.test(href ?? "")),
  ).toEqual([]);
  expect(forms.length, forms.join("\n")).toBeLessThanOrEqual(30);
});
