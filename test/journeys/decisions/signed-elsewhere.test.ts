// @module-tag long

import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserPage, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { accepted, submit } from "#test/rehearsal/cases.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { exportHost, readTable } from "../export/exported-files.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { indexLagEnv, type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { draftCorrection } from "./draft-correction.ts";
import { approve, approveNominee, externalEnv, hasNumberField, officeFor, todayOn } from "./office.ts";

const { administrator, chairman, desk } = demoUsers;
const colleague = "tccb2@lmhtxvn.example";
const { bytes: scan } = await createSampleScan("Quyết định");

// The tests follow one decision, in order.
let host: SeasonHost;
let office: Awaited<ReturnType<typeof approveNominee>>;
let other: typeof office;
let entry: { number: string; date: string };
let signed: Uint8Array;
beforeAll(async () => {
  host = await startSeasonHost({ env: { ...indexLagEnv, ...externalEnv } });
  office = await approveNominee(host, "Rơ Mha Ký", "Rơ Mah Ký");
  other = await approveNominee(host, "Siu Khác");
  entry = { number: "1244", date: todayOn(host) };
});
afterAll(() => host[Symbol.asyncDispose]());

const open = async (address: string, path: string) => (await signedInBrowser(host.url, address)).open(path);

function expectRefusal(page: BrowserPage, sentence: string, number = entry.number) {
  expect.soft(page.text).toContain(sentence);
  expect.soft([409, 422]).toContain(page.status);
  expect.soft(page.forms.find(hasNumberField)?.fields.get("number")).toBe(number);
}

describe("a decision signed outside the system, in order", { shuffle: false }, () => {
  it("refuses a used number and an impossible date, and keeps what was typed", async () => {
    accepted(await other.draw(entry));
    expectRefusal(await office.draw(entry), "Số này đã dùng");
    accepted(await other.draw({ ...entry, number: "1245/QĐ-LMHTXVN" }));
    expectRefusal(await office.draw({ ...entry, date: "1/9/2022" }), "trước ngày đồng ý");
    expectRefusal(await office.draw({ ...entry, date: "1/1/2023" }), "sau hôm nay");
    expectRefusal(await office.draw({ ...entry, date: "" }), "Xin ghi ngày");
    accepted(await office.draw(entry));
  });

  it("refuses files that cannot be the signed decision", async () => {
    accepted(await office.draw({ number: "", date: "" }));
    const blank = await office.download();
    accepted(await office.draw(entry));
    const unsealed = await office.download();
    signed = await signAsProvince(unsealed, { name: "Nguyễn Văn Token" });
    for (const [bytes, sentence] of [
      [unsealed, "bản tải về, chưa ký"],
      [blank, "bản tải về, chưa ký"],
      [signed.with(11, signed[11]! ^ 1), "bị hỏng"],
      [await signAsProvince(await other.download()), "quyết định hoặc văn bản khác"],
    ] as const) {
      await office.upload(bytes);
      expectRefusal(await office.send(entry), sentence);
    }
    await office.upload(signed);
    expectRefusal(await office.send({ ...entry, number: "9" }), "in số hoặc ngày khác", "9");
  });

  it("asks an independent person, who reads the number and can send the copy back", async () => {
    accepted(await office.send(entry));
    const path = `${office.path}/confirm`;
    for (const address of [desk, chairman]) {
      expect((await open(address, path)).forms.some(hasNumberField)).toBe(false);
      expect((await open(address, "/")).text).not.toContain("Xác nhận bản đã ký");
    }
    expect((await open(colleague, "/")).text).toContain("Xác nhận bản đã ký");
    const { text } = await open(administrator, path);
    expect([text.includes("Nguyễn Văn Token"), text.includes("1244")]).toEqual([true, false]);
    expectRefusal(await office.confirm(administrator, { ...entry, number: "9" }), "Số này khác", "9");
    expectRefusal(await office.confirm(administrator, { ...entry, sha256: "0" }), "vừa được thay");
    accepted(await office.confirm(administrator, { answer: "return", reason: "Thiếu con dấu" }));
    expect((await fetchEmailsTo(host.url, desk))[0]?.text).toContain("Thiếu con dấu");
    expect((await open(desk, `/nominations/${office.nominationId}`)).text).toContain("chờ ký và đóng dấu");
    expect((await fetch(`${host.url}/verify/1244/2022`)).status).toBe(404);
  });

  it("outlasts the workflow's timeout, and shows both late waits on the board", async () => {
    accepted(await office.send(entry));
    await host.clock.advance(40 * 86_400_000, { isIdle: true });
    await host.advanceTime(3_600_000);
    const { links } = await open(desk, "/desk");
    for (const { nominationId } of [office, other])
      expect(links.some(({ href }) => href.endsWith(nominationId))).toBe(true);
    expect((await open(desk, `/nominations/${office.nominationId}`)).text).toMatch(
      /Đã đồng ý ban hành, chưa có bản đã ký/u,
    );
    expect((await open(desk, "/")).text).toMatch(/Trình ký và tải lên bản đã ký(.*\n){1,3}Quá hạn/u);
    expect((await open(chairman, "/")).text).toContain("Xác nhận bản đã ký");
  });

  it("holds the confirmation during a freeze, and then publishes the uploaded file", async () => {
    const freeze = `/desk/nominations/${office.nominationId}/freeze`;
    await submit(host.url, desk, freeze, {
      kind: "complaint",
      paper: "Đơn số 3",
      note: "Có đơn khiếu nại.",
    });
    expectRefusal(await office.confirm(administrator, entry), "Chưa xác nhận được");
    await submit(host.url, desk, freeze, { outcome: "nothing-found", note: "Không có vi phạm." });
    accepted(await office.confirm(administrator, entry));

    const visitor = createBrowser(host.url);
    expect(Buffer.compare(await visitor.download("/verify/1244/2022/decision.pdf"), signed)).toBe(0);
    const form = (await visitor.open("/verify")).forms.find(({ multipart }) => multipart)!;
    const { text } = await visitor.upload(form, {
      fileName: "qd.pdf",
      mediaType: "application/pdf",
      bytes: signed,
    });
    expect(text).toMatch(/Đúng là tệp đã ban hành.*không xác nhận chữ ký tay/su);
    expect((await visitor.open("/verify/1243/2022")).title).toContain("Không có quyết định");
  });

  it("replaces the published file, and keeps the earlier one for staff", async () => {
    const right = await signAsProvince((await createSampleScan("Bản đúng")).bytes);
    await office.upload(right, "replace");
    accepted(await office.sendReplacement("Đã lưu nhầm tệp"));
    expect((await open(colleague, "/")).text).toContain("Xác nhận bản đã ký thay thế");
    accepted(await office.confirm(colleague, entry));
    await host.advanceTime(3_600_000);

    expect(Buffer.compare(await createBrowser(host.url).download("/verify/1244/2022/decision.pdf"), right)).toBe(0);
    const { links } = await open(desk, `${office.path}/replace`);
    const earlier = links.find(({ href }) => href.includes("/replace?file="))!.href;
    expect(Buffer.compare(await (await signedInBrowser(host.url, desk)).download(earlier), signed)).toBe(0);
    expect(await (await fetch(`${host.url}/api/v1/decisions/1244/2022`)).json()).toMatchObject({
      replacements: [{ reason: "Đã lưu nhầm tệp" }],
    });
  });

  it("exports the signed copy in force, the one that it replaced, and the record copy", async () => {
    const files = await exportHost(host);
    const papers = readTable(files, "tep").filter(({ Tệp: path }) => path?.includes("/quyet-dinh/1244-2022-"));
    expect(papers.map((row) => row["Tài liệu"])).toEqual([
      "Bản đã ký",
      "Bản đã ký, sau đó được thay",
      "Bản lưu của hệ thống",
    ]);
    const published = await createBrowser(host.url).download("/verify/1244/2022/decision.pdf");
    expect(papers.slice(0, 2).map((row) => files.get(row["Tệp"]!))).toEqual([
      Buffer.from(published),
      Buffer.from(signed),
    ]);
  });

  it("frees a cancelled decision's number, and amends by a scan under it", async () => {
    const cancel = (fields = {}) =>
      submit(host.url, desk, `${other.path}/cancel`, { reason: "Người khác ký", ...fields });
    await expect(cancel()).rejects.toThrow("422");
    await cancel({ unsent: "yes" });
    await draftCorrection(host.url, desk, office.path, "Rơ Mah Kỳ");
    const correction = officeFor(host, await approve(host, chairman, desk));
    expect((await open(desk, "/")).text).toContain("Trình ký và tải lên bản đã ký");
    const later = { number: "1245", date: todayOn(host) };
    await correction.upload(scan);
    expectRefusal(await correction.send({ ...later, number: "1244" }), "Số này đã dùng");
    accepted(await correction.send(later));
    accepted(await correction.confirm(administrator, later));
    expect(await (await fetch(`${host.url}/api/v1/decisions/1244/2022`)).json()).toMatchObject({
      proof: "confirmed",
      standing: "amended",
      signedExternally: "digital",
      mock: false,
    });
    for (const asked of ["1244/2022", "1245/2022", "decisions"]) {
      const result = await host.invoke("VerifyRecord", { asked });
      expect(result, JSON.stringify(result)).toMatchObject({ outcome: "fits" });
    }
    expect(host.executions().filter(({ status }) => status === "FAILED")).toEqual([]);
  });

  it("skips an entered day off in the deadline of the next dossier", async () => {
    const readDue = async (person: string) => {
      const { id } = await createSubmittedNomination(host, { person });
      await host.settled();
      return String((await host.items("work")).find((item) => item["id"] === id && item.SK === "NOMINATION")?.["due"]);
    };
    const usual = await readDue("Siu Trước");
    await submit(host.url, administrator, "/registry/days-off", {
      date: toLocalDate(usual),
      notice: "Thông báo 12/TB-BNV",
    });
    await host.advanceTime(60_000);
    expect(await readDue("Siu Sau")).toBe(dueAfterWorkingDays(usual, 1));
  });
});
