// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dynamoAwardRegister } from "#functions/adapters/dynamodb/awards/dynamo-award-register.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { readDrawnContent } from "#functions/adapters/signature/read-decision-data.ts";
import { checkEarlierAwards } from "#functions/audit/checks/check-entries.rules.ts";
import { verifyCorrections } from "#functions/audit/verify/verify-corrections.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { findRecordedDuplicate } from "#functions/earlier-awards/load-entries.ts";
import { showEntry } from "#functions/earlier-awards/show-entry.handler.ts";
import { markVoidedGrant } from "#functions/earlier-awards/void-grant.ts";
import { loadRegistryAwardLines } from "#functions/nominations/achievement-report/prefill-answers.ts";
import { loadRegistry } from "#functions/registry/import/load-registry.handler.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import { showRegister } from "#functions/tracking/award-register/show-register.handler.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { exportStored, readLines } from "#test/functions/reports/export/export-stored.ts";
import { listParagraphs } from "#test/functions/reports/results/results-fixture.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { readTable } from "#test/journeys/export/exported-files.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Record<string, string>;

let deps: SubmissionFixture;
beforeEach(async () => {
  // A client keeps the database that it finds, so the fixture's must have started.
  const fixture = await submissionFixture();
  deps = Object.assign(fixture, { awardRegister: dynamoAwardRegister(dynamoWorkTable(localConfig.tables.work)) });
});
afterEach(() => deps.close());

const nominationId = anId("n", 1);
const reason = "Đánh máy nhầm so với văn bản";

function aRequest(who: string, query: string, params: Fields = {}, fields?: Fields) {
  const viewer = signedInAs(who);
  const posted = fields && { method: "POST" as const, form: new URLSearchParams(fields) };
  return {
    ...aSignedInRequest(viewer, { query: new URLSearchParams(query), params, ...posted }),
    seat: viewer.seats[0]!,
  };
}

/** Opens the form, or posts it with the recorded number and date. */
async function openForm(who: string, paperId: string, fields?: Fields, line = "0") {
  const request = (posted?: Fields) =>
    enterAward(deps, aRequest(who, `submission=${paperId}&line=${line}`, { unit: "htx-po-ko" }, posted));
  if (!fields) return request();
  const recorded = mapAnsweredLines(await deps.submissions.listAnswers(paperId)).get(Number(line))?.answer;
  return request({ number: recorded?.number ?? "", date: "10/10/2022", whose: "another", ...fields });
}

const act = (who: string, id: string, action: string) =>
  answerEntry(deps, aRequest(who, "", { id }, { action, reason }));
const readEntry = async (who: string, id: string) => parsePage(await showEntry(deps, aRequest(who, "", { id })));

async function draftCorrection(paperId: string, name: string, award: AwardCode): Promise<string> {
  const { status, headers } = await openForm("lan", paperId, { name, award, reason });
  expect(status).toBe(303);
  return headers!["location"]!.split("/").at(-1)!;
}

async function correct(paperId: string, name: string, award: AwardCode, answer = "confirm"): Promise<string> {
  const id = await draftCorrection(paperId, name, award);
  await act("lan", id, "send");
  expect((await act("desk", id, answer)).status).toBe(303);
  return id;
}

const listEntryIds = async (paperId: string) =>
  (await deps.submissions.listAnswers(paperId))[0]!.outcomes.flatMap(({ granted }) => granted?.earlierAwardId ?? []);

/** Signs a list whose first name should be "Lê Ân". Its entries wait. */
async function commendTwo(names = ["Lê Ánh", "Lê Bảy"]): Promise<string> {
  const lines = names.map((name) => `${name}; HTX Pô Kô; Kế toán`).join("\n");
  const fields = { number: "1", date: "10/10/2022", signer: "Trần Bình", signsAs: "own", lines };
  const { headers } = await deps.request("lan", `?commend=${aProvincialSeason().id}`, { fields });
  const id = headers!["location"]!.split("/").at(-1)!;
  await deps.uploadScan(id, "submission-letter");
  await deps.request("lan", id, { fields: { how: "scan" } });
  return id;
}

/** Records the grantor's answer to a dossier of "Lê Ánh". */
async function answerProposal(
  outcome: "granted" | "refused",
  award: AwardCode = "MERIT_PROVINCE",
  nominee: Nominee = { kind: "individual", name: "Lê Ánh", organisationId: "htx-po-ko" },
): Promise<string> {
  const nomination = await deps.saveAtDispatch({ id: nominationId, nominee, award });
  const id = await deps.drawProposal("lan", nomination, { number: "1", addressee: "Chủ tịch tỉnh" });
  await deps.request("lan", id, { fields: { how: "scan" } });
  await deps.uploadScan(id, "evidence");
  await deps.request("lan", id, {
    fields: { number: "6/QĐ", date: "10/10/2022", issuer: "Tỉnh", [outcome]: nominationId },
  });
  const before = (await deps.nominations.find(nominationId))!;
  await deps.nominations.save({ before, after: { ...before, state: "closed", ending: "proposed" }, events: [] });
  return id;
}

const readRegister = async () => parsePage(await showRegister(deps, aRequest("lan", "year=2022"))).text;
const readReport = async () => listParagraphs(await downloadProvinceReport(deps, aRequest("lan", "year=2022")));
const readDossier = async () => parsePage(await showDossier(deps, aRequest("hoa", "", { id: nominationId })));
const search = async (name: string) => parsePage(await searchDossiers(deps, aRequest("lan", `q=${name}`)));

async function listDifferences(): Promise<string[]> {
  const nominations = await deps.nominations.findMany([nominationId]);
  const records = nominations.map((nomination) => ({ nomination, events: [] }) as never);
  const confirmed = await deps.earlierAwards.listByState("confirmed");
  const logged = checkEarlierAwards(confirmed, await deps.seatChanges.listChain(), deps.hasher);
  return [...logged, await verifyCorrections(deps, records)].flatMap(({ differences }) => differences);
}

it("makes the register, dossier, search, report and export agree, after a refused correction and another", async () => {
  const paperId = await answerProposal("granted");
  await act("desk", (await listEntryIds(paperId))[0]!, "confirm");
  await correct(paperId, "Lê Sai", "MERIT_PROVINCE", "refuse");
  expect(await readRegister()).toContain("Lê Ánh");
  expect((await deps.nominations.find(nominationId))?.voidedGrantId).toBeUndefined();
  await correct(paperId, "Lê Thị Yến", "MERIT_PROVINCE");

  const files = await exportStored(deps, { year: 2022 });
  for (const text of [await readRegister(), (await readReport()).join("|")]) {
    expect(text.match(/Lê Thị Yến|Lê Ánh|Lê Sai/gu)).toEqual(["Lê Thị Yến"]);
  }
  expect((await readDossier()).headings[0]).toContain("Lê Thị Yến");
  expect((await search("Lê Thị Yến")).links).toContainEqual(
    expect.objectContaining({ href: `/nominations/${nominationId}` }),
  );
  for (const table of ["ho-so", "khen-thuong"])
    expect(readTable(files, table).map((row) => row["Đối tượng"])).toEqual(["Lê Thị Yến"]);
  const line = readLines(files, "danh-sach.html").find(({ text }) => text.startsWith("Lê Thị Yến"));
  expect(line?.links).toHaveLength(1);
  expect(await listDifferences()).toEqual([]);
});

it("grants a name that was ticked as refused, and tells the unit", async () => {
  const paperId = await answerProposal("refused");
  const readOutcome = async () => readTable(await exportStored(deps), "ho-so")[0]?.["Kết quả"];
  expect(await readOutcome()).toBe("Không được khen thưởng trong đợt này");
  await correct(paperId, "Lê Ánh", "MERIT_PROVINCE");
  expect(await readOutcome()).toMatch(/^Được tặng Bằng khen/u);
  expect((await readDossier()).text).toContain("Xin chúc mừng");
  expect(await readReport()).toContainEqual(expect.stringMatching(/đã trình 01 cá nhân; 01 cá nhân được tặng\.$/u));
  const mail = deps.mails.findLast(({ to }) => to.personId === "hoa");
  expect(mail?.text).toMatch(/được đính chính[^]*Được tặng Bằng khen/u);
  expect(await listDifferences()).toEqual([]);
});

it("keeps a corrected giấy khen in the report, and the rest of its list waiting", async () => {
  const paperId = await commendTwo();
  const [, second] = await listEntryIds(paperId);
  await correct(paperId, "Lê Ân", "COMMENDATION");
  expect((await deps.earlierAwards.listByState("waiting")).map(({ id }) => id)).toEqual([second]);
  expect((await readReport()).filter((text) => text.startsWith("Lê "))).toEqual(["Lê Ân", "Lê Bảy"]);
  const paper = parsePage(await deps.request("lan", paperId));
  expect(paper.text).toMatch(/Lê Ân \(HTX Pô Kô\): Giấy khen[^]*danh sách ghi: Lê Ánh[^]*vẫn ghi như cũ/u);
  expect(paper.text).not.toContain("không được xác nhận");
  const names = readTable(await exportStored(deps), "khen-thuong").map((row) => row["Đối tượng"]);
  expect(names).toEqual(["Lê Bảy", "Lê Ân"]);
});

it("changes nothing before the second person has seen both versions", async () => {
  const paperId = await answerProposal("granted");
  const id = await draftCorrection(paperId, "Lê Ánh", "MERIT_PM");
  await act("lan", id, "send");
  expect((await deps.earlierAwards.listByState("waiting")).map((entry) => entry.id)).toContain(id);
  await expect(act("lan", id, "confirm")).rejects.toMatchObject({ name: "Forbidden" });
  expect((await readEntry("desk", id)).text).toMatch(
    /Lê Ánh: Bằng khen của Chủ tịch[^]*Lê Ánh: Bằng khen của Thủ tướng/u,
  );
  const nomination = (await deps.nominations.find(nominationId))!;
  expect(nomination.correction).toBeUndefined();
  expect((await loadRegistryAwardLines(deps, nomination)).entered).toEqual([]);
  expect(await readRegister()).not.toContain("Thủ tướng");
});

it("stops a correction that would give a unit a second flag for the year", async () => {
  const nominee = { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } as const;
  const paperId = await answerProposal("refused", "FLAG_PROVINCE", nominee);
  const flag = { organisationId: "htx-po-ko", award: "FLAG_PROVINCE", nominee: nominee.name, citation: "9/QĐ" };
  await deps.importRegistryFile(RegistryFile.parse({ pastAwards: [{ ...flag, year: 2022 }] }));
  const fields = { name: nominee.name, award: "FLAG_PROVINCE", reason };
  expect((await withoutWrites(deps, () => openForm("lan", paperId, fields))).status).toBe(422);
});

it("keeps a withdrawn commendation in the register and the search, marked, until a correction restores it", async () => {
  const paperId = await commendTwo();
  const [, id = ""] = await listEntryIds(paperId);
  await act("desk", id, "confirm");
  await act("lan", id, "withdraw");
  expect(await readRegister()).toMatch(/Lê Bảy.*Đã hủy ghi nhận/u);
  const found = await search("Lê Bảy");
  expect(found.text).toContain("Đã hủy ghi nhận");
  expect(found.links).toContainEqual(expect.objectContaining({ href: `/earlier-awards/${id}` }));
  expect((await readEntry("lan", id)).text).toContain(reason);
  expect((await readReport()).join("|")).not.toContain("Lê Bảy");

  const { headers } = await openForm("lan", paperId, { name: "Lê Bảy", award: "COMMENDATION", reason }, "1");
  const correctionId = headers!["location"]!.split("/").at(-1)!;
  await act("lan", correctionId, "send");
  await act("desk", correctionId, "confirm");
  expect((await readRegister()).match(/Lê Bảy|Đã hủy ghi nhận/gu)).toEqual(["Lê Bảy"]);
});

it("restores a voided grant, and voids it again only for the correction's own withdrawal", async () => {
  const paperId = await answerProposal("granted");
  const [oldId = ""] = await listEntryIds(paperId);
  await act("desk", oldId, "refuse");
  const refused = (await deps.earlierAwards.find(oldId))!;
  const id = await correct(paperId, "Lê Ánh", "MERIT_PROVINCE");
  await markVoidedGrant(deps, refused);
  expect((await deps.nominations.find(nominationId))?.voidedGrantId).toBeUndefined();
  await act("desk", id, "withdraw");
  expect((await deps.nominations.find(nominationId))?.voidedGrantId).toBe(id);
  expect(await listDifferences()).toEqual([]);
});

it("enters a medal on paper under its national code, and reports it once after two corrections", async () => {
  const paperId = await answerProposal("refused", "MEDAL_COOP_PAPER");
  await correct(paperId, "Lê Ánh", "MEDAL_COOP_PAPER");
  await correct(paperId, "Lê Ân", "MEDAL_COOP_PAPER");
  const held = (await deps.registry.listPastAwards("htx-po-ko")).filter(({ entry }) => entry);
  expect(held).toMatchObject([{ nominee: "Lê Ân", award: "MEDAL_COOP" }]);
  expect((await readReport()).filter((text) => text.startsWith("- Kỷ niệm chương"))).toHaveLength(1);
  expect(await listDifferences()).toEqual([]);
});

it("keeps one open correction for a line, also if two arrive at once", async () => {
  const paperId = await commendTwo();
  const post = (name: string) => openForm("lan", paperId, { name, award: "COMMENDATION", reason });
  const replies = await Promise.all([post("Lê Ân"), post("Lê Anh Thư")]);
  expect(replies.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([303, 409]);
  const open = (await deps.earlierAwards.listByOrganisation("htx-po-ko")).filter(({ corrects }) => corrects);
  expect(open).toHaveLength(1);
  for (const reply of [await post(open[0]!.nominee), await openForm("lan", paperId)])
    expect(reply.headers?.["location"]).toBe(`/earlier-awards/${open[0]!.id}`);
});

it.each([
  ["nothing", { name: "Lê Ánh", award: "COMMENDATION", reason }],
  ["the name to that of another line", { name: "Lê Bảy", award: "COMMENDATION", reason }],
  ["the award to one that the paper cannot grant", { name: "Lê Ân", award: "MERIT_PM", reason }],
  ["the name without a reason", { name: "Lê Ân", award: "COMMENDATION", reason: "" }],
])("refuses a correction that changes %s", async (_, fields) => {
  const paperId = await commendTwo();
  expect((await withoutWrites(deps, () => openForm("lan", paperId, fields))).status).toBe(422);
});

it("offers the form from the paper and the entry, to those who may record the paper's answer", async () => {
  const paperId = await commendTwo();
  const [, second = ""] = await listEntryIds(paperId);
  const href = `/units/htx-po-ko/earlier-awards?submission=${paperId}&line=1`;
  const offers = ({ links }: ReturnType<typeof parsePage>) => links.some((link) => link.href === href);
  const pages = [
    parsePage(await deps.request("lan", paperId)),
    await readEntry("lan", second),
    await readEntry("hoa", second),
  ];
  expect(pages.map(offers)).toEqual([true, true, false]);
  for (const who of ["hoa", "binh"]) await expect(openForm(who, paperId)).rejects.toMatchObject({ name: "NotFound" });
  // A confirmer may correct the number and date alone.
  expect(parsePage(await openForm("desk", paperId)).labelled("Tên đúng")).toBeUndefined();
  for (const line of ["2", "-1", "", "x"])
    await expect(openForm("lan", paperId, undefined, line)).rejects.toMatchObject({ name: "NotFound" });
});

it("lets the unit neither send, withdraw nor alter a correction", async () => {
  const id = await draftCorrection(await commendTwo(), "Lê Ân", "COMMENDATION");
  const remove = (await deps.earlierAwards.find(id))!.files[0]!.id;
  for (const fields of [{ action: "send" }, { action: "withdraw" }, { remove }])
    expect((await withoutWrites(deps, () => answerEntry(deps, aRequest("hoa", "", { id }, fields)))).status).toBe(409);
  expect((await readEntry("hoa", id)).forms).toEqual([]);
});

const line = { name: "Lê Ánh", award: "MERIT_PROVINCE", reason };

/** Answers a proposal on the 10th, and sends a correction of its paper two days later. */
async function sendPaperCorrection(paper: Fields) {
  const paperId = await answerProposal("granted");
  deps.setNow("2022-10-12T03:00:00.000Z");
  const { headers } = await openForm("lan", paperId, { ...line, ...paper });
  const id = headers!["location"]!.split("/").at(-1)!;
  await act("lan", id, "send");
  return { paperId, id };
}

it("names the old number in the email that asks to confirm a corrected one", async () => {
  await sendPaperCorrection({ number: "641/QĐ", date: "11/10/2022" });
  const mail = deps.mails.findLast(({ kind }) => kind === "earlier-award-asked");
  expect(mail?.text).toMatch(/Trước khi đính chính: [^]*số 6\/QĐ ngày 10\/10\/2022/u);
});

it("cites a corrected number and date in the dossier, paper, register, search, report and export", async () => {
  const { paperId, id } = await sendPaperCorrection({ number: "641/QĐ", date: "11/10/2022" });
  expect((await readEntry("desk", id)).text).toMatch(/số 6\/QĐ ngày 10\/10\/2022[^]*số 641\/QĐ ngày 11\/10\/2022/u);
  expect(await readRegister()).not.toContain("641/QĐ");
  await act("desk", id, "confirm");

  const files = await exportStored(deps, { year: 2022 });
  const exported = ["ho-so", "khen-thuong", "tep"].map((table) => JSON.stringify(readTable(files, table)));
  const paper = parsePage(await deps.request("lan", paperId)).text;
  for (const text of [paper, await readRegister(), (await readReport()).join("|"), ...exported])
    expect(new Set(text.match(/\d+\/QĐ/gu))).toEqual(new Set(["641/QĐ"]));
  // The dossier's history goes on to tell what was first recorded.
  expect(/\d+\/QĐ ngày [\d/]+/u.exec((await readDossier()).text)?.[0]).toBe("641/QĐ ngày 11/10/2022");
  const found = await search("Lê Ánh");
  expect(found.links).toContainEqual(expect.objectContaining({ href: `/nominations/${nominationId}` }));
  // The award is not listed a second time beside its dossier.
  expect(found.text).not.toContain("/QĐ");
  expect(await listDifferences()).toEqual([]);
});

it("keeps a corrected number through a later form without that field, and verifies the dossier's copy", async () => {
  const { paperId, id } = await sendPaperCorrection({ number: "641/QĐ" });
  await act("desk", id, "confirm");
  await correct(paperId, "Lê Ân", "MERIT_PROVINCE");
  const before = (await deps.nominations.find(nominationId))!;
  expect(before.correction).toMatchObject({ name: "Lê Ân", paper: { number: "641/QĐ", date: "2022-10-10" } });
  expect(await listDifferences()).toEqual([]);
  const correction = { ...before.correction!, paper: { number: "642/QĐ", date: "2022-10-10" } };
  await deps.nominations.save({ before, after: { ...before, correction }, events: [] });
  expect(await listDifferences()).toEqual([expect.stringContaining("642/QĐ")]);
});

it("tells a repeated correction of a number from another one", async () => {
  const { paperId } = await sendPaperCorrection({ number: "641/QĐ" });
  const post = async (number: string) => (await openForm("lan", paperId, { ...line, number })).status;
  expect([await post("641/QĐ"), await post("642/QĐ")]).toEqual([303, 409]);
});

it.each([{ number: "QĐ" }, { date: "09/10/2022" }, { date: "11/10/2022" }, { number: "6/QĐ", date: "10/10/2022" }])(
  "refuses the paper %j, which is invalid or unchanged",
  async (paper) => {
    const paperId = await answerProposal("granted");
    expect((await withoutWrites(deps, () => openForm("lan", paperId, { ...line, ...paper }))).status).toBe(422);
  },
);

it.each([
  ["Bà Lê Ánh", "Lê Văn Ánh", "Bà Lê Văn Ánh"],
  ["Ông Lê Văn Ánh", "Lê Ân", "Ông Lê Ân"],
  ["Lê Văn Anh", "Lê Vân Anh", "Ông (Bà) Lê Vân Anh"],
])("prints the giấy khen of %s again for %s", async (listed, corrected, printed) => {
  const paperId = await commendTwo([listed, "Lê Bảy"]);
  await correct(paperId, corrected, "COMMENDATION");
  const { links } = parsePage(await deps.request("lan", paperId));
  const href = links.find(({ text }) => text.startsWith("In lại giấy khen"))!.href;
  const { body } = await deps.request("lan", paperId + href.slice(href.indexOf("?")));
  expect(readDrawnContent(body as Uint8Array)).toMatchObject({
    number: 1,
    holders: [{ name: printed, about: expect.stringContaining("Kế toán, HTX Pô Kô") }],
  });
});

/** Corrects the first line of a decision, and returns its certificate as the page's link prints it. */
async function rewordCertificate(paperId: string, fields: Fields) {
  const { headers } = await openForm("lan", paperId, { name: "Lê Ánh", award: "COMMENDATION", reason, ...fields });
  const id = headers!["location"]!.split("/").at(-1)!;
  await act("lan", id, "send");
  const { text: shown } = await readEntry("desk", id);
  await act("desk", id, "confirm");
  const { links } = parsePage(await deps.request("lan", paperId));
  const href = links.find(({ text }) => text.startsWith("In lại giấy khen"))!.href;
  const { body } = await deps.request("lan", paperId + href.slice(href.indexOf("?")));
  return { shown, holder: (readDrawnContent(body as Uint8Array) as PrintedCertificates).holders[0]! };
}

it.each(["Giám đốc", "giám đốc HTX Pô Kô"])(
  "prints a giấy khen with the corrected post %s and merit",
  async (position) => {
    const paperId = await commendTwo();
    const { shown, holder } = await rewordCertificate(paperId, { position, merit: "- đã vận động 40 hộ." });
    expect(shown).toMatch(/Đính chính thành[^]*iám đốc[^]*vận động 40 hộ/u);
    expect(holder.about).toMatch(/^Giám đốc,? HTX Pô Kô, (?!.*Pô Kô)/u);
    expect(holder.merit).toBe("Đã vận động 40 hộ");
    expect(await listDifferences()).toEqual([]);
  },
);

it("keeps a corrected post and merit through a later correction, until their fields are emptied", async () => {
  const paperId = await commendTwo();
  const { holder } = await rewordCertificate(paperId, { position: "Giám đốc", merit: "Đã vận động 40 hộ" });
  expect((await rewordCertificate(paperId, { number: "2" })).holder).toEqual(holder);
  expect((await rewordCertificate(paperId, { position: "", merit: "Đã vận động 50 hộ" })).holder).toMatchObject({
    about: expect.stringMatching(/^Kế toán, HTX Pô Kô/u),
    merit: "Đã vận động 50 hộ",
  });
});

it("offers no certificates once no award of the decision stands", async () => {
  const paperId = await commendTwo();
  for (const id of await listEntryIds(paperId)) await act("desk", id, "refuse");
  expect(parsePage(await deps.request("lan", paperId)).text).not.toMatch(/để in|tải về in/u);
  await expect(deps.request("lan", `${paperId}?file=certificates`)).rejects.toMatchObject({ name: "NotFound" });
});

it("prints no giấy khen for a line that is missing or withdrawn", async () => {
  const paperId = await commendTwo();
  await act("desk", await correct(paperId, "Lê Ân", "COMMENDATION"), "withdraw");
  expect(parsePage(await deps.request("lan", paperId)).text).not.toContain("In lại giấy khen");
  for (const index of [0, 2])
    await expect(deps.request("lan", `${paperId}?file=certificate-${index}`)).rejects.toMatchObject({
      name: "NotFound",
    });
});

/** Lan sends a proposal of two names. `record` grants one of them by a paper, and returns the status. */
async function proposeTwo() {
  const ids = [nominationId, anId("n", 2)];
  const saved = await Promise.all(
    ["Lê Ánh", "Lê Bảy"].map((name, index) => {
      const nominee = { kind: "individual", name, organisationId: "htx-po-ko" } as const;
      return deps.saveAtDispatch({ id: ids[index]!, nominee, award: "MERIT_PROVINCE" });
    }),
  );
  const heading = Object.entries({
    number: "1",
    date: "10/10/2022",
    signer: "Trần Bình",
    signsAs: "own",
    addressee: "Tỉnh",
  });
  const query = `?alliance=${saved[0]!.allianceId}&season=${saved[0]!.seasonId}&kind=proposal`;
  const fields = [...heading, ...ids.map((id): [string, string] => ["listed", id])];
  const paperId = (await deps.request("lan", query, { fields })).headers!["location"]!.split("/").at(-1)!;
  await deps.uploadScan(paperId, "submission-letter");
  await deps.request("lan", paperId, { fields: { how: "scan" } });
  const record = async (index: number, paper: Record<string, string> = {}) => {
    await deps.uploadScan(paperId, "evidence");
    const answer = { number: "614/QĐ", date: "10/10/2022", issuer: "Tỉnh", granted: ids[index]!, ...paper };
    return (await deps.request("lan", paperId, { fields: answer })).status;
  };
  await record(0);
  return { paperId, record };
}

it.each([
  ["0614/qd", "614/QĐ"],
  ["614a/QĐ", "614a/QĐ"],
  ["614/UBND-NC", "614/UBND-NC"],
])("records an overlooked name, typed with %s, under %s", async (number, recorded) => {
  const { paperId, record } = await proposeTwo();
  expect(await record(1, { number })).toBe(303);
  const numbers = (await deps.submissions.listAnswers(paperId)).map((answer) => answer.number);
  expect(numbers.toSorted()).toEqual(["614/QĐ", recorded].toSorted());
});

it("frees a mistyped number for the paper that really bears it", async () => {
  const { paperId, record } = await proposeTwo();
  deps.setNow("2022-10-11T03:00:00.000Z");
  const nextDay = { date: "11/10/2022" };
  expect(await record(1, nextDay)).toBe(422);

  const { headers } = await openForm("lan", paperId, { ...line, number: "641/QĐ" });
  const id = headers!["location"]!.split("/").at(-1)!;
  await act("lan", id, "send");
  await act("desk", id, "confirm");
  expect(await record(1, nextDay)).toBe(303);
  expect(parsePage(await deps.request("lan", paperId)).text).toMatch(/số 614\/QĐ[^]*Lê Bảy \(HTX Pô Kô\): Bằng khen/u);
});

it("skips a file's row for a recorded grant that still waits, which can then be confirmed", async () => {
  await answerProposal("granted");
  const [grant] = await deps.earlierAwards.listByOrganisation("htx-po-ko");
  const row = { organisationId: "htx-po-ko", award: "MERIT_PROVINCE", nominee: "Lê Ánh", year: 2022, citation: "6/QĐ" };
  expect((await loadRegistry(deps, RegistryFile.parse({ pastAwards: [row] }))).skippedAwards).toEqual([row]);
  await act("desk", grant!.id, "confirm");
  expect(await deps.earlierAwards.find(grant!.id)).toMatchObject({ state: "confirmed" });
});

describe("the old name of a corrected line", () => {
  const award = "MERIT_PROVINCE";
  const aRow = (nominee: string, citation = "6/QĐ, 2022-10-10") => ({
    organisationId: "htx-po-ko",
    award,
    nominee,
    year: 2022,
    citation,
  });
  const load = (...pastAwards: object[]) => loadRegistry(deps, RegistryFile.parse({ pastAwards }));
  const listHolders = async () =>
    (await deps.registry.listPastAwards("htx-po-ko"))
      .flatMap((past) => (past.award === award ? past.nominee : []))
      .toSorted();
  async function correctTwice() {
    const paperId = await answerProposal("granted");
    await correct(paperId, "Lê Bình", award);
    return correct(paperId, "Lê Thị Yến", award);
  }

  it.each(["Lê Ánh", "Lê Bình", "Lê Thị Yến"])("is skipped in a later file that says %s", async (name) => {
    await correctTwice();
    expect((await load(aRow(name))).skippedAwards).toEqual([aRow(name)]);
    expect(await listHolders()).toEqual(["Lê Thị Yến"]);
  });

  it("may be another person's, on another paper", async () => {
    await correctTwice();
    await load(aRow("Lê Ánh", "7/QĐ, 2022-11-11"));
    expect(await listHolders()).toEqual(["Lê Thị Yến", "Lê Ánh"]);
  });

  it("is free once the award is withdrawn", async () => {
    await act("desk", await correctTwice(), "withdraw");
    await load(aRow("Lê Ánh"));
    expect(await listHolders()).toEqual(["Lê Ánh"]);
  });

  it("cannot be entered again, but the line can be corrected back to it", async () => {
    const { corrects, source: _source, ...entry } = (await deps.earlierAwards.find(await correctTwice()))!;
    expect(await findRecordedDuplicate(deps, { ...entry, id: anId("e", 9), nominee: "Lê Ánh" })).toBeDefined();
    await correct(corrects!.submissionId, "Lê Ánh", award);
    expect(await listHolders()).toEqual(["Lê Ánh"]);
  });

  it("stops the correction if an earlier file lists that award", async () => {
    await load(aRow("Lê Ánh"));
    const paperId = await answerProposal("granted");
    const fields = { name: "Lê Thị Yến", award, reason };
    expect((await withoutWrites(deps, () => openForm("lan", paperId, fields))).status).toBe(422);
  });
});
