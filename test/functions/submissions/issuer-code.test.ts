// @module-tag premerge

import { strFromU8, unzipSync } from "fflate";
import { PDFDocument } from "pdf-lib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { loadDocumentInput } from "#functions/nominations/achievement-report/head-confirmation/load-document-input.ts";
import { buildSubmissionDocuments } from "#functions/nominations/letters/report-documents.rules.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { rowTitle } from "#functions/work/row-text.rules.ts";
import { describeDocumentData, extractList } from "#schemas/rules/decisions/produced-document.rules.ts";
import { findLatestIssuerCode } from "#schemas/submissions/issuer-code.rules.ts";
import type { SubmissionFile } from "#schemas/submissions/province-submission.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { ask, idOf } from "#test/functions/earlier-awards/standing/province-world.ts";
import { aNominationAtDispatch, aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

type Fields = Readonly<Record<string, string>>;

const listAddress = `?commend=${aProvincialSeason().id}`;
const heading = { number: "", date: "10/10/2022", signer: "Trần Bình", signsAs: "own", lines: "HTX Pô Kô" };

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const find = async (id: string) => (await deps.submissions.find(id))!;
const open = async (address: string) => parsePage(await deps.request("lan", address));
const readContent = ({ key }: SubmissionFile) => deps.readDrawnContent(deps.objects.get(key)!)!;
const readWord = (body: unknown) => strFromU8(unzipSync(body as Uint8Array)["word/document.xml"]!);
const postList = (typed: Fields) => deps.request("lan", listAddress, { fields: { ...heading, ...typed } });
const drawList = async (typed: Fields) => idOf(await postList(typed));
const file = (id: string, number: string) =>
  deps.request("lan", id, { fields: { number, date: "10/10/2022", how: "scan" } });

async function drawSignedList(typed: Fields = {}): Promise<string> {
  deps.setNow(addSeconds(deps.clock.now(), 60));
  const id = await drawList(typed);
  await deps.uploadScan(id, "submission-letter");
  return id;
}

async function fileList(number: string): Promise<string> {
  const id = await drawSignedList();
  idOf(await file(id, number));
  return id;
}

describe("drawing", () => {
  it("prints the code on a blank decision, its certificates and its Word copy", async () => {
    const id = await drawList({ issuerCode: "qđ-lm" });
    const { drawn, certificateSheets } = await find(id);
    expect([readContent(drawn).code, readContent(certificateSheets!).code]).toEqual(["QĐ-LM", "QĐ-LM"]);
    expect((await PDFDocument.load(deps.objects.get(drawn.key)!)).getTitle()).toBe("Quyết định …/QĐ-LM");
    expect(readWord((await deps.request("lan", `${id}?file=word`)).body)).toMatch(/\/QĐ-LM</u);
  });

  it("lets a code after the number win over its field", async () => {
    const id = await drawList({ number: "03 / QD–LM", issuerCode: "LMHTX" });
    expect((await open(id)).headings[0]).toBe("Quyết định số 03/QĐ-LM ngày 10/10/2022");
    const { rows } = await loadTasks(deps, signedInAs("lan"));
    expect(rows.map((row) => rowTitle(row, "en"))).toContainEqual(expect.stringMatching(/03\/QĐ-LM$/u));
  });

  it.each(["LMHTXVN", "LMHTX-VN", "UBND", "QĐ", "LM 2", "LM<b>", "HTX-LM", `LM${"X".repeat(15)}`])(
    "refuses the code %j",
    async (issuerCode) => {
      const page = parsePage(await withoutWrites(deps, () => postList({ issuerCode })));
      expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("bắt đầu bằng LM")]);
    },
  );

  it("is not taken for a national decision", async () => {
    const { drawn, certificateSheets } = await find(await drawList({ number: "3/QĐ-LM" }));
    for (const pdf of [drawn, certificateSheets!])
      expect(describeDocumentData(readContent(pdf))).toEqual({ kind: "letter" });
  });

  it("keeps a draft's code when it is drawn again, and offers it to no other paper", async () => {
    const id = await drawList({ issuerCode: "LM" });
    expect((await open(`${listAddress}&draft=${id}`)).hidden("issuerCode")).toBe("LM");
    expect((await open(listAddress)).hidden("issuerCode")).toBe("LMHTX");
  });

  it.each([{ issuerCode: "LM" }, { collectivePrizeDong: "700.000", individualPrizeDong: "300.000" }])(
    "does not let a draft without %j pass for the signed copy",
    async (fields) => {
      const papers = [await find(await drawList({})), await find(await drawList(fields))];
      const [usual, own] = papers.map(({ drawn }) => extractList(readContent(drawn)));
      expect(own).not.toEqual(usual);
    },
  );
});

describe("filing", () => {
  it("takes a scan's code for the certificates and the awards", async () => {
    const { certificateSheets } = await find(await fileList("03/qđ-lm"));
    expect(readContent(certificateSheets!)).toMatchObject({ number: 3, code: "QĐ-LM" });
    expect(await deps.earlierAwards.listByOrganisation("htx-po-ko")).toMatchObject([{ number: "03/QĐ-LM" }]);
  });

  it.each([
    ["3", "03/QĐ-LM"],
    ["3/QĐ", "03/QĐ-LM"],
    ["3/QĐ-LMHTX", "03/QĐ-LMHTX"],
  ])("files %j on a paper that was drawn with LM as %j", async (typed, cited) => {
    await file(await drawSignedList({ issuerCode: "LM" }), typed);
    expect(await deps.earlierAwards.listByOrganisation("htx-po-ko")).toMatchObject([{ number: cited }]);
  });

  it("refuses a number that was used under another code", async () => {
    await fileList("3/QĐ-LM");
    const id = await drawSignedList();
    const page = parsePage(await withoutWrites(deps, () => file(id, "3/QĐ-LMHTX")));
    expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("Khác ký hiệu vẫn là trùng số")]);
  });
});

describe("after a paper was filed under LM", () => {
  beforeEach(() => fileList("3/QĐ-LM"));

  it("offers that code, and gives it to a proposal whose form leaves it out", async () => {
    expect((await open(listAddress)).hidden("issuerCode")).toBe("LM");

    const nomination = await deps.saveAtDispatch({ id: anId("n", 1) });
    const id = await deps.drawProposal("lan", nomination, { number: "7", addressee: "Chủ tịch tỉnh" });
    const printed = JSON.stringify(readContent((await find(id)).drawn));
    expect([printed.includes("07/TTr-LM ngày"), printed.includes("TTr-LMHTX")]).toEqual([true, false]);

    await file(id, "");
    expect((await deps.nominations.find(nomination.id))?.provinceSubmission?.number).toBe("07/TTr-LM");
  });

  it("prints it on the report", async () => {
    expect(readWord((await downloadProvinceReport(deps, ask("lan", "year=2022"))).body)).toMatch(/\/BC-LM</u);
  });

  it.each([
    ["lm-kon-tum", ["BC-LM", "TTr-LM"]],
    ["htx-po-ko", ["BC-HTX", "TTr-HTX"]],
  ])("gives the dossier of %s the codes %j", async (ownerId, codes) => {
    const facts = await loadDocumentInput(deps, aNominationAtDispatch({ ownerId, state: "draft" }));
    expect(Object.values(buildSubmissionDocuments(facts)).map(({ code }) => code)).toEqual(codes);
  });

  it("follows the last filed paper, as of any moment, and no other alliance's", async () => {
    const between = deps.clock.now();
    await fileList("4/QĐ-LMKT");
    const papers = await deps.submissions.listByAlliance("lm-kon-tum");
    expect(findLatestIssuerCode(papers, "lm-kon-tum")).toBe("LMKT");
    expect(findLatestIssuerCode(papers, "lm-kon-tum", between)).toBe("LM");
    expect(findLatestIssuerCode(papers, "lm-kon-tum", addSeconds(between, -1))).toBe("LMHTX");
    expect(findLatestIssuerCode(papers, "lm-gia-lai")).toBe("LMHTX");
  });
});
