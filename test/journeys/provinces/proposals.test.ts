// @module-tag long

import { unzipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type BrowserPage, type Form, signedInBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { packBundle, recordAnswer, sendAsScan } from "#infra/scenarios/demo/steps/submission.ts";
import { renderPages } from "#test/functions/adapters/pdf/render-pages.ts";
import { exportHost, readTable } from "../export/exported-files.ts";
import type { TestNomination } from "../support/create-nomination.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { createProvincialNomination, giaLaiSeason, loadProvincialSeason } from "./provincial-season.ts";

const chairman = "Chủ tịch Ủy ban nhân dân tỉnh Gia Lai";
const signer = "Trần Thị Bình";
const listPath = `/submissions?commend=${giaLaiSeason.id}`;

let host: SeasonHost;
let reviewer: SimulatedBrowser;
let officer: SimulatedBrowser;
let granted: TestNomination;
let lowered: TestNomination;
let refused: TestNomination;
let commended: TestNomination;
let page: BrowserPage;
let today: string;

const hasSigner = ({ fields }: Form) => fields.has("signer");
const isAnswerForm = ({ fields }: Form) => fields.has("issuer");
const pathOf = ({ url }: BrowserPage) => new URL(url).pathname;
const readPdf = async (shown: BrowserPage, file: string) =>
  renderPages(await reviewer.download(`${pathOf(shown)}?file=${file}`), 20)
    .flatMap(({ lines }) => lines.map(({ text }) => text))
    .join(" ")
    .replaceAll(/\s+/gu, " ");
const statusOf = async ({ id }: TestNomination) => (await officer.open(`/nominations/${id}`)).text;
const listRows = async (prefix: string) => (await host.items("work")).filter(({ SK }) => SK.startsWith(prefix));
const listEntries = async () => (await listRows("AWARD")).filter((row) => "source" in row);
const listSubjects = async () => (await listRows("MAIL")).map(({ subject }) => subject);
const openProposalForm = () =>
  reviewer.open(`/submissions?alliance=${giaLaiSeason.allianceId}&season=${giaLaiSeason.id}&kind=proposal`);

beforeAll(async () => {
  host = await startSeasonHost();
  await loadProvincialSeason(host);
  granted = await createProvincialNomination(host, { person: "Siu Một" });
  lowered = await createProvincialNomination(host, { person: "Siu Hai", award: "MERIT_PM" });
  refused = await createProvincialNomination(host, { person: "Siu Ba" });
  commended = await createProvincialNomination(host, {
    person: "Siu Bốn",
    award: "COMMENDATION",
    merit: "Dẫn đầu về liên kết",
  });
  reviewer = await signedInBrowser(host.url, demoUsers.reviewerIn["Gia Lai"]);
  officer = await signedInBrowser(host.url, granted.officer);
});
afterAll(() => host[Symbol.asyncDispose]());

describe("a province's proposal, in order", { shuffle: false }, () => {
  it("asks the reviewer to send, and keeps one unsent submission per addressee", async () => {
    expect((await reviewer.open("/")).text).toContain("Trình khen thưởng");
    const list = await openProposalForm();
    const { fields } = list.forms.find(hasSigner)!;
    today = fields.get("date")!;
    expect(fields.get("addressee")).toBe(chairman);
    expect(fields.getAll("listed").toSorted()).toEqual([granted.id, lowered.id, refused.id].toSorted());
    const draw = (values: Record<string, string | string[]>) =>
      reviewer.send(list, hasSigner, { number: "7", signer, ...values });
    const direct = await draw({ addressee: "Thủ tướng Chính phủ", listed: lowered.id });
    const partial = await draw({ listed: granted.id });
    const isReplaced = async ({ url }: BrowserPage) => (await reviewer.open(url)).text.includes("đã được soạn lại");
    expect(direct.text).toMatch(/Siu Hai[^]*Chưa thấy khen thưởng ở mức liền kề[^]*Điều 83/u);
    expect(await isReplaced(direct)).toBe(false);
    page = await draw({});
    expect([await isReplaced(direct), await isReplaced(partial)]).toEqual([true, true]);
    const text = await readPdf(page, "drawn");
    expect(text).toContain(`Kính gửi: ${chairman}`);
    expect(text).toContain("Trình cấp có thẩm quyền tặng Bằng khen của Thủ tướng Chính phủ");
    expect(text).not.toMatch(/Hợp tác xã Việt Nam/iu);
  });

  it("ends the dossiers as proposed despite the warnings, and tells the officer to whom", async () => {
    page = await sendAsScan(reviewer, page);
    await host.settled();
    expect(await statusOf(granted)).toContain(`Đã trình ${chairman}`);
    expect(await listSubjects()).toContain(`Đã trình ${chairman}: Siu Một`);
    expect((await reviewer.open("/")).text).toContain("Chờ trả lời tờ trình");
  });

  it("packs the signed submission and every dossier", async () => {
    const [url, ...more] = await packBundle(reviewer, page);
    const names = Object.keys(unzipSync(await reviewer.download(url!)));
    expect([names[0], more]).toEqual(["to-trinh-1.pdf", []]);
    expect(names.filter((name) => name.includes("bao-cao-thanh-tich"))).toHaveLength(3);
    await packBundle(reviewer, page);
    expect(await listRows("BUNDLE#")).toHaveLength(1);
  });

  it("hides the submission, its bundle and the list form from another province", async () => {
    const other = await signedInBrowser(host.url, demoUsers.reviewerIn["Kon Tum"]);
    const { fields } = (await other.open("/")).forms.find((form) => form.fields.has("nonce"))!;
    const post = (action: string) => {
      const forms = [{ action: host.url + action, method: "POST", multipart: false, fields }];
      return other.send({ ...page, forms }, () => true, { part: "1", number: "1" });
    };
    const path = pathOf(page);
    const replies = await Promise.all([
      ...[path, `${path}?file=bundle-1`, listPath].map(other.open),
      ...[path, `${path}/bundle`, listPath].map(post),
    ]);
    expect(new Set(replies.map(({ status }) => status))).toEqual(new Set([404]));
  });

  it("refuses a wrong answer at its field, and keeps what was typed", async () => {
    const typed = { number: "614/QĐ-UBND", date: today, issuer: chairman, granted: granted.id };
    for (const [field, values] of [
      ["answer-file", {}],
      ["granted", { granted: commended.id }],
      ["granted", { granted: [] }],
      ["refused", { refused: granted.id }],
      [`award-${refused.id}`, { [`award-${refused.id}`]: "MERIT_PM" }],
      ["date", { date: "01/01/2020" }],
    ] as const) {
      const reply = await reviewer.send(page, isAnswerForm, { ...typed, ...values });
      expect([field, reply.status]).toEqual([field, 422]);
      expect(reply.html).toContain(`href="#${field}"`);
      expect(reply.forms.find(isAnswerForm)?.fields.get("number")).toBe(typed.number);
    }
    expect(await listRows("ANSWER#")).toEqual([]);
  });

  it("records several answers name by name, each once", async () => {
    const first = {
      number: "614/QĐ-UBND",
      date: today,
      issuer: chairman,
      granted: [granted.id, lowered.id],
      [`award-${lowered.id}`]: "MERIT_PROVINCE",
    };
    const answered = await recordAnswer(reviewer, page, first);
    expect((await reviewer.send(page, isAnswerForm, first)).status).toBe(200);
    expect(await listEntries()).toMatchObject(
      [1, 2].map(() => ({ award: "MERIT_PROVINCE", state: "waiting", year: 2022, issuer: chairman })),
    );
    expect(await statusOf(lowered)).toMatch(/Được tặng Bằng khen của Chủ tịch Ủy ban[^]*614\/QĐ/u);
    expect(await statusOf(refused)).toContain("Đã trình");

    const second = { number: "0614/qd-ubnd", date: today, issuer: chairman, refused: refused.id };
    const twice = await recordAnswer(reviewer, answered, { ...second, granted: granted.id });
    expect(twice.text).toContain("“Siu Một” đã có trả lời");
    expect(await listRows("ANSWER#")).toHaveLength(1);

    // An overlooked name joins the paper that has the same number and date.
    const completed = await reviewer.send(twice, isAnswerForm, { ...second, granted: [] });
    expect(completed.forms.some(isAnswerForm)).toBe(false);
    expect(await listRows("ANSWER#")).toMatchObject([{ number: first.number }, { number: first.number }]);
    expect(await statusOf(refused)).toContain("Không được khen thưởng");
    expect(await listSubjects()).toContain("Không được khen thưởng trong đợt này: Siu Ba");
    expect((await reviewer.open("/")).text).not.toContain("Chờ trả lời tờ trình");
    expect(await host.invoke("VerifyRecord", { asked: lowered.id })).toMatchObject({
      outcome: "fits",
    });
  });

  const confirmTogether = async (number: string) => {
    const desk = await signedInBrowser(host.url, demoUsers.desk);
    const first = (await listEntries()).find((row) => row["number"] === number && row["queuePK"]);
    const path = `/earlier-awards/${String(first?.["id"])}`;
    const isConfirmForm = ({ fields }: Form) => fields.has("together");
    expect((await reviewer.open(path)).forms.some(isConfirmForm)).toBe(false);
    await desk.send(await desk.open(path), isConfirmForm, { action: "confirm" });
  };

  it("lets only a second person confirm the awards of one answer, together", async () => {
    // The province's only reviewer recorded them, so the hourly sweep asks the desk.
    await host.advanceTime(3_600_000);
    const desk = await signedInBrowser(host.url, demoUsers.desk);
    expect((await desk.open("/")).text).toContain("Xác nhận khen thưởng đã tặng");
    await confirmTogether("614/QĐ-UBND");
    expect((await listEntries()).map(({ state }) => state)).toEqual(["confirmed", "confirmed"]);
  });

  it("decides a nominated commendation, whose signed decision is also the answer", async () => {
    const list = await reviewer.open("/submissions");
    // A submission has this number, and decisions are numbered apart.
    await sendAsScan(reviewer, await reviewer.send(list, hasSigner, { number: "7", signer }));
    await host.settled();
    expect(await statusOf(commended)).toMatch(/Được tặng Giấy khen[^]*07\/QĐ-LMHTX/u);
    expect((await listSubjects()).filter((subject) => /^Đã trình.*Bốn/u.test(String(subject)))).toEqual([]);
    expect(await host.invoke("VerifyRecord", { asked: commended.id })).toMatchObject({
      outcome: "fits",
    });
  });

  it("exports the proposal with its answers, the commendation, and the awards that they granted", async () => {
    const files = await exportHost(host, { allianceId: "lien-minh-htx-gia-lai" });
    const papers = [...files.keys()]
      .filter((path) => path.includes("/to-trinh/"))
      .map((path) => path.replace(/.*\//u, ""));
    expect(papers).toEqual(
      expect.arrayContaining(["to-trinh-1.pdf", "tra-loi-1-1.pdf", "tra-loi-2-1.pdf", "quyet-dinh-1.pdf"]),
    );
    const awards = readTable(files, "khen-thuong").map((row) => [row["Mã hệ thống của hồ sơ"], row["Hiệu lực"]]);
    expect(Object.fromEntries(awards)).toEqual({
      [granted.id]: "Còn hiệu lực",
      [lowered.id]: "Còn hiệu lực",
      [commended.id]: "Chờ xác nhận",
    });
  });

  it("returns an uploaded list as lines, with its question, or the error at its field", async () => {
    const form = (await reviewer.open(listPath)).forms.find(hasSigner)!;
    form.fields.set("number", "7");
    const csv = "Họ và tên,Đơn vị,Chức vụ\nHTX Nam Yang,,\nLê Văn An,HTX Nam Yan,Giám đốc\n";
    const file = { fileName: "ds.csv", mediaType: "text/csv", bytes: Buffer.from(csv) };
    const wrong = await reviewer.upload(form, file);
    expect([wrong.status, wrong.text]).toEqual([422, expect.stringMatching(/“HTX Nam Yan” là đơn vị nào\?\s*A3/u)]);
    const lines = wrong.forms.find(hasSigner)!.fields.get("lines")!;
    expect(lines).toBe("HTX Nam Yang\nLê Văn An; HTX Nam Yan; Giám đốc");
    const taken = await reviewer.send(wrong, hasSigner, { lines: lines.replace("Yan;", "Yang;") });
    expect(taken.html).toContain('href="#number"');
    page = await reviewer.send(taken, hasSigner, { number: "8" });
    const redrawn = await reviewer.open(`${listPath}&draft=${/draft=(t-\w+)/u.exec(page.html)![1]!}`);
    expect(redrawn.forms.find(hasSigner)?.fields.get("lines")).toContain("Lê Văn An");
  });

  it("draws a list's decision and certificates in the province's name, and keeps a second award", async () => {
    const [decision, certificates] = [await readPdf(page, "drawn"), await readPdf(page, "certificates")];
    expect(decision).toMatch(/08\/QĐ-LMHTX .*cho 01 tập thể và 01 cá nhân/u);
    expect(certificates).toMatch(/TỈNH GIA LAI .*GIẤY KHEN.*Ông Lê Văn An/u);
    expect(decision + certificates).not.toMatch(/Hợp tác xã Việt Nam|Kiểm tra văn bản|MẪU/iu);
    await sendAsScan(reviewer, page);
    const lines = "HTX Nam Yang; Hỗ trợ vùng lũ\nHTX vận tải Diên Hồng";
    const list = await reviewer.open(listPath);
    await sendAsScan(reviewer, await reviewer.send(list, hasSigner, { number: "9", lines }));
    for (const number of ["08/QĐ-LMHTX", "09/QĐ-LMHTX"]) await confirmTogether(number);
    const own = (await listEntries()).filter(({ nominee }) => nominee === "HTX Nam Yang");
    expect(own.map(({ state }) => state)).toEqual(["confirmed", "confirmed"]);
  });

  it("lets two people correct a name that was ticked as refused, and still verifies", async () => {
    const { provinceSubmission } = (await host.items("work")).find(
      (row) => row.SK === "NOMINATION" && row["id"] === refused.id,
    )!;
    const paper = await reviewer.open(`/submissions/${(provinceSubmission as { id: string }).id}`);
    const form = await reviewer.open(paper.links.find((link) => /Đính chính.*Siu Ba/u.test(link.text))!.href);
    const draft = await reviewer.send(form, ({ fields }) => fields.has("reason"), {
      name: "Siu Bảy",
      whose: "own",
      reason: "Đánh dấu nhầm.",
    });
    const path = new URL(draft.url).pathname;
    await reviewer.send(draft, ({ multipart, action }) => !multipart && action.endsWith(path), { action: "send" });
    await host.advanceTime(3_600_000);
    const desk = await signedInBrowser(host.url, demoUsers.desk);
    expect((await desk.open("/")).text).toContain("Xác nhận khen thưởng đã tặng");
    await desk.send(await desk.open(path), ({ action }) => action.endsWith(path), { action: "confirm" });
    await host.settled();
    expect(await statusOf(refused)).toContain("Được tặng");
    expect(await listSubjects()).toContain("Đính chính kết quả khen thưởng: Siu Bảy");
    for (const asked of [refused.id, "seats"])
      expect(await host.invoke("VerifyRecord", { asked })).toMatchObject({ outcome: "fits" });
  });
});
