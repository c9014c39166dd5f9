// @module-tag long

import * as mupdf from "mupdf";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { signedInBrowser, type BrowserPage, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { startSeasonHost, type SeasonHost } from "../support/season-host.ts";

const misspeltName = "Ksor Thị Tưi";
const correctName = "Ksor Thị Tươi";
const otherName = "Rơ Châm Yên";
const path = (number: number) => `/verify/${number}/2022`;

let season: SeasonHost;
let desk: SimulatedBrowser;
let officer: SimulatedBrowser;
let tuoi: TestNomination;
let yen: TestNomination;
let decision: string;

/** Issues a decision on two people of one cooperative through the normal workflow. */
beforeAll(async () => {
  season = await startSeasonHost();
  const { url } = season;
  tuoi = await createSubmittedNomination(season, { person: misspeltName });
  yen = await createSubmittedNomination(season, { person: otherName, position: "Phó Giám đốc" });
  for (const reviewer of [demoUsers.reviewerIn["Gia Lai"], demoUsers.desk]) {
    for (const { name } of [tuoi, yen]) {
      const score = reviewer === demoUsers.desk ? { score: "92" } : {};
      await reviewByMail(url, reviewer, name, { answer: "approve", ...score });
    }
    await season.settled();
  }
  await draftDecision(url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await signByMail(url, demoUsers.chairman, getAward("MERIT_CHAIR").name.vi);
  await season.settled();
  desk = await signedInBrowser(url, demoUsers.desk);
  officer = await signedInBrowser(url, tuoi.officer);
  const list = await desk.open("/decisions?season=dot-xuat-2022");
  decision = list.links.map(({ href }) => /\/decisions\/d-\w+$/.exec(href)?.[0]).find(Boolean)!;
});
afterAll(() => season[Symbol.asyncDispose]());

const isAmendForm = ({ action }: { readonly action: string }) => action.includes("/amend/");
const justification = {
  basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
  askedBy: "Liên minh Hợp tác xã tỉnh Gia Lai tại Công văn số 12/CV-LMHTX",
};

/**
 * Fills in the amendment form, previews and submits it, and has the chairman sign through the
 * emailed link.
 */
const amend = async (act: string, values: Readonly<Record<string, string | string[]>>) => {
  const form = await desk.open(`${decision}/amend/${act}`);
  const draft = await desk.send(form, isAmendForm, {
    ...justification,
    ...values,
    action: "preview",
  });
  expect(draft.text).toContain("Chưa có gì được gửi đi");
  const sent = await desk.send(draft, isAmendForm, { action: "send", [`whose-${tuoi.id}`]: "own" });
  expect(sent.url).toContain("said=drafted");
  await season.settled();
  await signByMail(season.url, demoUsers.chairman, act === "revoke" ? "Thu hồi" : "Đính chính");
  await season.settled();
};
const json = async (number: number): Promise<Record<string, unknown>> => {
  const response = await fetch(season.url + path(number), {
    headers: { accept: "application/json" },
  });
  return (await response.json()) as Record<string, unknown>;
};
const linksOf = ({ links }: BrowserPage) => links.map(({ href }) => new URL(href).pathname);
const pagesOf = async (who: SimulatedBrowser, at: string): Promise<string[]> => {
  const bytes = await who.download(at);
  const document = mupdf.Document.openDocument(bytes, "application/pdf");
  return Array.from({ length: document.countPages() }, (_, index) =>
    document.loadPage(index).toStructuredText("preserve-whitespace").asText(),
  );
};
const certificates = () => pagesOf(desk, `${decision}/certificates.pdf`);
const certificatePath = ({ id }: TestNomination) => `/nominations/${id}/certificate.pdf`;
const expectVerified = async (number: number) => {
  expect(await season.invoke("VerifyRecord", { asked: `${number}/2022` })).toMatchObject({
    outcome: "fits",
  });
};

it("corrects a name through a new decision and shows the corrected name from then on", async () => {
  const issued = await (await fetch(`${season.url}${path(1)}/decision.pdf`)).arrayBuffer();
  expect((await certificates()).join(" ")).toContain(misspeltName);
  const form = await desk.open(`${decision}/amend/correct`);
  expect(form.text).toContain("khoản 3 Điều 18 Nghị định số 30/2020/NĐ-CP");
  await amend("correct", {
    "nominee-0": tuoi.id,
    "part-0": "name",
    "to-0": correctName,
    reason: "Đánh máy nhầm tên của cá nhân.",
  });

  expect(await json(1)).toMatchObject({
    standing: "amended",
    amendedBy: [{ act: "correct", number: "02/QĐ-LMHTXVN", path: path(2) }],
    awardees: expect.arrayContaining([expect.objectContaining({ name: correctName })]) as unknown,
  });
  expect(await json(2)).toMatchObject({ amends: { act: "correct", path: path(1) } });
  const [original, correction] = [await desk.open(path(1)), await desk.open(path(2))];
  expect([linksOf(original).includes(path(2)), linksOf(correction).includes(path(1))]).toEqual([true, true]);
  expect(original.text).toContain("đã được sửa");
  const after = await (await fetch(`${season.url}${path(1)}/decision.pdf`)).arrayBuffer();
  expect(Buffer.compare(Buffer.from(after), Buffer.from(issued))).toBe(0);

  const printed = await certificates();
  expect([printed.length, printed.join(" ").includes(correctName)]).toEqual([2, true]);
  expect(printed.join(" ")).not.toContain(misspeltName);
  const page = await officer.open(`/nominations/${tuoi.id}`);
  expect(page.text).toContain("Đã được đính chính bởi");
  const sheet = await readSpreadsheet(await officer.download(`${decision}/awardees.xlsx`));
  expect(JSON.stringify(sheet)).toContain(correctName);
  for (const number of [1, 2]) await expectVerified(number);
});

it("revokes one award and leaves the other in force", async () => {
  await amend("revoke", {
    scope: "named",
    who: [tuoi.id],
    reason: "Kê khai gian dối thành tích, theo Kết luận số 15/KL-TTr.",
  });
  expect(await json(1)).toMatchObject({ standing: "partly-revoked" });
  const [gone, stays] = await Promise.all([tuoi, yen].map(({ id }) => officer.open(`/nominations/${id}`)));
  expect(gone!.text).toContain("Khen thưởng đã bị thu hồi");
  expect(linksOf(gone!)).toContain(path(3));
  expect(linksOf(gone!)).not.toContain(certificatePath(tuoi));
  expect(stays!.text).not.toContain("thu hồi");
  expect((await officer.open(certificatePath(tuoi))).status).toBe(404);
  expect((await pagesOf(officer, certificatePath(yen))).join(" ")).toContain(otherName);
  const printed = await certificates();
  expect([printed.length, printed[0]?.includes(otherName)]).toEqual([1, true]);
  const past = (await season.items("work")).filter(({ nominee }) => nominee === misspeltName);
  expect(past).toEqual([
    expect.objectContaining({
      correctedTo: correctName,
      revokedBy: expect.stringMatching(/^03\//) as unknown,
    }),
  ]);
  for (const number of [1, 3]) await expectVerified(number);
});

it("revokes the rest, leaving nothing to print, correct or revoke", async () => {
  await amend("revoke", { scope: "whole", reason: "Thẩm định trái quy định của pháp luật." });
  expect(await json(1)).toMatchObject({ standing: "revoked" });
  const page = await fetch(season.url + path(1));
  expect(await page.text()).toContain("Quyết định này do Liên minh HTX Việt Nam ban hành nhưng đã bị thu hồi");
  expect((await desk.open(`${decision}/certificates.pdf`)).status).toBe(404);
  const list = await desk.open("/decisions?season=dot-xuat-2022");
  expect(linksOf(list)).not.toContain(`${decision}/certificates.pdf`);
  const decisionPage = await desk.open(decision);
  // A revoked award still joins its two names, so the answer about them can still be changed.
  expect(linksOf(decisionPage).filter((href) => href.includes("/amend/"))).toEqual([`${decision}/amend/former-name`]);
  await season.advanceTime(86_400_000);
  const mailText = (await fetchEmailsTo(season.url, tuoi.officer))
    .map(({ text }) => text.replaceAll(/\s+/g, " "))
    .join(" ");
  expect(mailText.match(/Đã thu hồi, theo Quyết định/gu)).toHaveLength(2);
  for (const number of [1, 2, 3, 4]) await expectVerified(number);
});
