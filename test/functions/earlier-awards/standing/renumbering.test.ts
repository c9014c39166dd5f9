// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { countVoidedLines } from "#functions/adapters/dynamodb/migrations/papers/count-voided-lines.ts";
import { markBlankPapers } from "#functions/adapters/dynamodb/migrations/papers/mark-blank-papers.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { loadNominationRecords } from "#functions/audit/verify/read-records.ts";
import { verifyCorrections } from "#functions/audit/verify/verify-corrections.ts";
import { verifySubmissions } from "#functions/audit/verify/verify-submissions.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { showEntry } from "#functions/earlier-awards/show-entry.handler.ts";
import { listSubmissionCitations } from "#functions/nominations/dispatch/citations.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { submitSignedIn } from "#functions/submissions/submit-signed-in.handler.ts";
import { showRegister } from "#functions/tracking/award-register/show-register.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { exportStored } from "#test/functions/reports/export/export-stored.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, sweepLater } from "#test/support/cut-off.ts";
import { secondReviewer, secondReviewerFile } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { loadCertificates } from "./province-readers.ts";
import { ask, createProvinceWorld, idOf, type ProvinceWorld, unitId } from "./province-world.ts";

let world: ProvinceWorld;
let deps: ProvinceWorld["deps"];
let paperId: string;
let ids: string[];
let reset: () => void;

beforeAll(async () => {
  world = await createProvinceWorld();
  ({ deps } = world);
  reset = deps.keep();
});
afterAll(() => deps.close());

/** Files paper 614 once, and starts each test of the block from it. */
function startFromPaper(award: AwardCode, names: readonly string[]) {
  let filed: { paperId: string; ids: string[] };
  let restore: () => void;
  beforeAll(async () => {
    reset();
    filed = await world.filePaper(award, names, "614");
    restore = deps.keep();
  });
  beforeEach(() => {
    restore();
    ({ paperId, ids } = filed);
  });
}

const findPaper = async () => (await deps.submissions.find(paperId))!;
const readTitle = async () => parsePage(await deps.request("lan", paperId)).headings[0];
const readDossier = async (line = 0) => parsePage(await showDossier(deps, ask("hoa", "", { id: ids[line]! }))).text;
const isTaken = async (number: number) => deps.submissions.isNumberTaken({ ...(await findPaper()), id: "t-0", number });

async function listDifferences(): Promise<string[]> {
  const { records } = await loadNominationRecords(deps, ids);
  const checks = [...(await verifySubmissions(deps, records)), await verifyCorrections(deps, records)];
  return checks.flatMap(({ differences }) => differences);
}

/** Makes the filed copy the drawn PDF with a digital signature. */
async function markSignedDigitally() {
  const paper = await findPaper();
  await deps.submissions.save({ ...paper, issue: { ...paper.issue!, doubts: [] } });
}

describe("a decision's number", () => {
  startFromPaper("COMMENDATION", ["Lê Ánh", "Lê Bảy", "Lê Chín"]);

  const listNumbers = () =>
    Promise.all(
      [0, 1, 2].map(async (line) => Number.parseInt((await world.findLine(paperId, line)).answer.number, 10)),
    );

  it("changes for all lines once it is confirmed, and frees the former", async () => {
    const id = await world.sendCorrection(paperId, 0, { number: "641", date: "09/10/2022" });
    expect([await readTitle(), await isTaken(641)]).toEqual(["Quyết định số 614/QĐ-LMHTX ngày 10/10/2022", false]);

    await world.answer("desk", id, "confirm");
    expect(await readTitle()).toBe("Quyết định số 641/QĐ-LMHTX ngày 09/10/2022");
    expect(await listNumbers()).toEqual([641, 641, 641]);
    expect([await isTaken(614), await isTaken(641)]).toEqual([false, true]);
    const real = await world.filePaper("COMMENDATION", ["Lê Dần"], "614");
    expect((await deps.submissions.find(real.paperId))?.state).toBe("issued");
    expect(await listDifferences()).toEqual([]);
  });

  it("gets another code for all lines, keeps it through a later correction, and gets the filed one back", async () => {
    const listCited = () =>
      Promise.all([0, 1, 2].map(async (line) => (await world.findLine(paperId, line)).answer.number));
    for (const [typed, cited] of [
      ["614/qđ-lm", "614/QĐ-LM"],
      ["641", "641/QĐ-LM"],
      ["641/QĐ-LMHTX", "641/QĐ-LMHTX"],
    ] as const) {
      await world.correct(paperId, 0, { number: typed });
      expect([await readTitle(), await listCited()]).toEqual([
        `Quyết định số ${cited} ngày 10/10/2022`,
        [cited, cited, cited],
      ]);
      const { code, words } = await loadCertificates({ ...world, paperId, ids });
      expect(`${Number.parseInt(cited, 10)}/${code}`).toBe(cited);
      expect(words.title.endsWith(cited)).toBe(true);
      expect(await listDifferences()).toEqual([]);
    }
  });

  it("keeps the code that a digitally signed blank paper prints", async () => {
    await markSignedDigitally();
    await deps.submissions.save({ ...(await findPaper()), wasDrawnBlank: true });
    const page = parsePage(await withoutWrites(deps, () => world.enterCorrection(paperId, 0, { number: "614/QĐ-LM" })));
    expect([page.status, page.text]).toEqual([422, expect.stringContaining("in sẵn ký hiệu")]);
    expect((await world.enterCorrection(paperId, 0, { number: "641/QĐ-LMHTX" })).status).toBe(303);
  });

  it.each([{}, { number: "641" }])("counts a withdrawn line again once it is corrected with %j", async (changes) => {
    const countVoided = async () => (await findPaper()).voidedEntries;
    await world.answer("desk", await world.findEntryId(paperId, 0), "refuse");
    const { voidedEntries: counted, ...older } = await findPaper();
    await deps.submissions.save(older);
    await countVoidedLines({ table: dynamoWorkTable(localConfig.tables.work), scanner: scanFromStart() });
    expect([counted, await countVoided()]).toEqual([1, 1]);

    await world.correct(paperId, 0, changes);
    expect([await countVoided(), await listDifferences()]).toEqual([0, []]);
  });

  it("heads the paper in the export", async () => {
    await world.correct(paperId, 0, { number: "641" });
    const files = await exportStored(deps);
    expect(String(files.get(`2022/dot-${aProvincialSeason().id}.html`))).toContain("Quyết định số 641 ngày");
    expect([...files.keys()].filter((path) => path.includes("to-trinh/614"))).toEqual([]);
  });

  it("is refused if another decision has it", async () => {
    await world.filePaper("COMMENDATION", ["Lê Dần"], "641");
    const page = parsePage(await withoutWrites(deps, () => world.enterCorrection(paperId, 0, { number: "641" })));
    expect([page.status, page.text]).toEqual([422, expect.stringContaining("đang được dùng cho một văn bản khác")]);
  });

  it("is not confirmed for any line if another decision took it meanwhile", async () => {
    const id = await world.sendCorrection(paperId, 0, { number: "641" });
    await world.filePaper("COMMENDATION", ["Lê Dần"], "641");
    const page = parsePage(await withoutWrites(deps, () => world.answer("desk", id, "confirm")));
    expect([page.status, page.text]).toEqual([409, expect.stringContaining("đang thuộc Quyết định số 641/")]);
  });

  it("stays if the digitally signed copy prints it, though a name can be corrected", async () => {
    await markSignedDigitally();
    const page = parsePage(await withoutWrites(deps, () => world.enterCorrection(paperId, 0, { number: "641" })));
    expect([page.status, page.text]).toEqual([422, expect.stringContaining("in sẵn số và ngày")]);
    expect((await world.enterCorrection(paperId, 0, { name: "Lê Ân" })).status).toBe(303);
  });

  it("reaches a line that was skipped for its open correction, when that is confirmed", async () => {
    const open = await world.sendCorrection(paperId, 1, { name: "Lê Bẩy" });
    const id = await world.correct(paperId, 0, { number: "641" });
    expect(await listNumbers()).toEqual([641, 614, 641]);
    expect(parsePage(await showEntry(deps, ask("desk", "", { id }))).text).toMatch(/Còn 1 tên vẫn ghi số.*Lê Bảy/u);
    expect(await readDossier(1)).toMatch(/Văn bản số 641\/QĐ-LMHTX[^.]+\. Xin chúc mừng/u);

    await world.answer("desk", open, "confirm");
    expect([await listNumbers(), await readTitle()]).toEqual([[641, 641, 641], expect.stringContaining("641")]);
  });

  it("is offered to a skipped line whose own correction was refused", async () => {
    const open = await world.sendCorrection(paperId, 1, { name: "Lê Bẩy" });
    await world.correct(paperId, 0, { number: "641" });
    await world.answer("desk", open, "refuse");
    await world.correct(paperId, 1, {});
    expect([await listNumbers(), (await findPaper()).renumbered?.revision]).toEqual([[641, 641, 641], 1]);
  });

  it("can only be confirmed once some lines have it", async () => {
    const id = await world.sendCorrection(paperId, 0, { number: "641" });
    const request = ask("desk", "", { id }, { action: "confirm" });
    await cutOff(deps, "earlierAwards.save", (dying) => answerEntry(dying, request));
    expect(await listNumbers()).toEqual([614, 614, 641]);

    const refused = parsePage(await withoutWrites(deps, () => world.answer("desk", id, "refuse")));
    const withdrawn = await withoutWrites(deps, () => world.answer("lan", id, "withdraw"));
    expect([refused.status, withdrawn.status]).toEqual([409, 409]);
    expect(refused.text).toContain("Quyết định đã mang số mới");

    await world.answer("desk", id, "confirm");
    expect(await listNumbers()).toEqual([641, 641, 641]);
  });

  it("can be corrected back", async () => {
    await world.correct(paperId, 0, { number: "641" });
    await world.correct(paperId, 2, { number: "614" });
    expect([await listNumbers(), await isTaken(614), await isTaken(641)]).toEqual([[614, 614, 614], true, false]);
    expect(await listDifferences()).toEqual([]);
  });
});

describe("the lines without an award", () => {
  beforeEach(() => {
    reset();
  });

  const readRegister = async () => parsePage(await showRegister(deps, ask("lan", "year=2022"))).text;
  const readCited = async (line: number) => /Văn bản số (\d+)/u.exec(await readDossier(line))?.[1];
  const answerLine = async (line: number, action: string) =>
    idOf(await world.answer("desk", await world.findEntryId(paperId, line), action));

  /** The first line stands, the second is withdrawn after its confirmation, and the third is refused. */
  async function recordAnswer() {
    ({ paperId, ids } = await world.filePaper("MERIT_PROVINCE", ["Lê Ánh", "Lê Bảy", "Lê Chín"], "7"));
    await deps.uploadScan(paperId, "evidence");
    const paper = Object.entries({ number: "614/QĐ-UBND", date: "10/10/2022", issuer: "Tỉnh" });
    const outcomes = ["granted", "granted", "refused"].map((outcome, line): [string, string] => [outcome, ids[line]!]);
    idOf(await deps.request("lan", paperId, { fields: [...paper, ...outcomes] }));
    await answerLine(1, "confirm");
    await answerLine(1, "withdraw");
  }

  it("follow a decision's number, also if a line was corrected before its withdrawal", async () => {
    ({ paperId, ids } = await world.filePaper("COMMENDATION", ["Lê Ánh", "Lê Bảy"], "614"));
    await world.correct(paperId, 1, { name: "Lê Bẩy" });
    await answerLine(1, "withdraw");
    const id = await world.correct(paperId, 0, { number: "641" });

    expect((await readRegister()).match(/\d+(?=\/QĐ)/gu)).toEqual(["641", "641"]);
    expect(parsePage(await showEntry(deps, ask("desk", "", { id }))).text).not.toContain("vẫn ghi số");
    expect(await listDifferences()).toEqual([]);
  });

  it("follow each correction of an answer's number", async () => {
    await recordAnswer();
    for (const number of ["641", "651", "614"]) {
      await world.correct(paperId, 0, { number: `${number}/QĐ-UBND` });
      expect((await readRegister()).match(/\d+(?=\/QĐ)/gu)).toEqual([number, number]);
      expect([await readCited(1), await readCited(2)]).toEqual([number, number]);
      expect(parsePage(await deps.request("lan", paperId)).text).toMatch(new RegExp(`số ${number}/[^.]+1 được`, "u"));
      expect(await listDifferences()).toEqual([]);
    }
  });

  it("are granted under the corrected number", async () => {
    await recordAnswer();
    await world.correct(paperId, 0, { number: "641/QĐ-UBND" });
    const fields = { name: "Lê Chín", award: "MERIT_PROVINCE", reason: "Ghi sót", whose: "own" };
    const id = idOf(await enterAward(deps, ask("lan", `submission=${paperId}&line=2`, { unit: unitId }, fields)));
    await world.answer("lan", id, "send");
    await world.answer("desk", id, "confirm");
    expect((await deps.earlierAwards.find(id))?.number).toBe("641/QĐ-UBND");

    await world.correct(paperId, 2, { number: "700/QĐ-UBND" });
    expect([await readCited(1), await readCited(2), await listDifferences()]).toEqual(["641", "700", []]);
  });

  it("follow with the sweep if the confirmation dies", async () => {
    await recordAnswer();
    deps.setNow("2022-10-12T03:00:00.000Z");
    const id = await world.sendCorrection(paperId, 0, { number: "641/QĐ-UBND" });
    const request = ask("desk", "", { id }, { action: "confirm" });
    await cutOff(deps, "earlierAwards.save", (dying) => answerEntry(dying, request));
    expect(await readCited(2)).toBe("614");
    await sweepLater(deps);
    expect([await readCited(1), await readCited(2)]).toEqual(["641", "641"]);
  });
});

describe("a submission's number", () => {
  startFromPaper("MERIT_PROVINCE", ["Lê Ánh", "Lê Bảy"]);

  const key = "641-2022-10-09";
  const post = async (who: string | Viewer, fields: Record<string, string>) =>
    parsePage(await deps.request(who, `${paperId}?renumber`, { fields }));
  const propose = (number = "641") => post("lan", { number, date: "09/10/2022", reason: "Gõ nhầm số" });
  const confirm = (who: string | Viewer = "desk") => post(who, { compared: key });
  const isAsked = async (viewer: Viewer) =>
    (await loadTasks(deps, viewer)).rows.some(({ kind }) => kind === "renumbering");

  it("changes on the paper, its task and its dossiers once the desk confirms it", async () => {
    await propose();
    expect([await isAsked(signedInAs("desk")), await isAsked(signedInAs("lan"))]).toEqual([true, false]);
    expect(deps.mails.at(-1)).toMatchObject({ to: { personId: "desk" }, text: expect.stringContaining("?renumber") });
    expect((await deps.request("desk", `${paperId}?renumber&file=1`)).status).toBe(303);
    expect(await readTitle()).toContain("614");

    expect([(await confirm()).status, (await confirm()).status]).toEqual([303, 303]);
    expect(await readTitle()).toBe("Tờ trình số 641/TTr-LMHTX ngày 09/10/2022");
    expect([await isTaken(614), await isTaken(641), await isAsked(signedInAs("desk"))]).toEqual([false, true, false]);
    expect((await loadTasks(deps, signedInAs("lan"))).rows).toMatchObject([{ subject: { name: "641/TTr-LMHTX" } }]);
    expect(await readDossier(1)).toContain("Tờ trình số 641/TTr-LMHTX ngày 09/10/2022");
    expect(listSubmissionCitations(await deps.nominations.findMany(ids))).toMatchObject([{ number: "641/TTr-LMHTX" }]);
    const events = await deps.nominations.listEvents(ids[0]!);
    expect(events.filter(({ kind }) => kind === "submission-renumbered")).toHaveLength(1);
    expect(await listDifferences()).toEqual([]);
  });

  it("gets another code on the paper, its task, its email and its dossiers", async () => {
    await propose("641/ttr-lm");
    expect(deps.mails.at(-1)?.text).toMatch(/614\/TTr-LMHTX.*641\/TTr-LM\s/su);
    expect((await withoutWrites(deps, () => confirm())).status).toBe(422);

    await post("desk", { compared: `${key}-LM` });
    expect(await readTitle()).toBe("Tờ trình số 641/TTr-LM ngày 09/10/2022");
    expect((await loadTasks(deps, signedInAs("lan"))).rows).toMatchObject([{ subject: { name: "641/TTr-LM" } }]);
    expect(await readDossier(1)).toContain("Tờ trình số 641/TTr-LM ngày 09/10/2022");
    expect(await listDifferences()).toEqual([]);
  });

  it("asks a colleague before the desk", async () => {
    await deps.importRegistryFile(secondReviewerFile);
    await propose();
    const asked = await Promise.all([secondReviewer, signedInAs("lan"), signedInAs("desk")].map(isAsked));
    expect(asked).toEqual([true, false, false]);
    await confirm(secondReviewer);
    expect(await readTitle()).toContain("641");
  });

  it.each([
    ["lan", "Forbidden"],
    ["binh", "NotFound"],
  ])("is not confirmed by %s", async (who, name) => {
    await propose();
    await withoutWrites(deps, () => expect(confirm(who)).rejects.toMatchObject({ name }));
  });

  it("leaves the paper's hash as it was when it is dropped", async () => {
    await propose();
    await post("desk", { drop: key, why: "Bản ký ghi 642" });
    expect(await listDifferences()).toEqual([]);
  });

  it("is not confirmed by a tick for an earlier correction", async () => {
    await propose();
    await post("desk", { drop: key, why: "Bản ký ghi 642" });
    expect(deps.mails.at(-1)).toMatchObject({
      to: { personId: "lan" },
      text: expect.stringMatching(/Bản\ský\sghi\s642/u),
    });
    await propose("642");
    expect((await withoutWrites(deps, () => confirm())).status).toBe(422);
  });

  it.each([{ compared: key }, { drop: key, why: "Bản ký ghi 642" }])(
    "emails no answer to a proposer who has left: %j",
    async (answer) => {
      await propose();
      const roles = signedInAs("lan").seats.map((seat) => ({ ...seat, until: "2022-10-01" }));
      await deps.importRegistryFile(RegistryFile.parse({ roles }));
      const sentCount = deps.mails.length;

      expect((await post("desk", answer)).status).toBe(303);
      expect(deps.mails.slice(sentCount)).toEqual([]);
    },
  );

  it("takes one correction at a time", async () => {
    await propose();
    const statuses = await withoutWrites(deps, async () => [(await propose()).status, (await propose("642")).status]);
    expect(statuses).toEqual([303, 409]);
  });

  it("is not confirmed if another submission took it meanwhile", async () => {
    await propose();
    await world.filePaper("MERIT_PROVINCE", ["Lê Dần"], "641");
    expect((await withoutWrites(deps, () => confirm())).status).toBe(409);
  });

  it("stays if the digitally signed copy prints it", async () => {
    await markSignedDigitally();
    expect((await withoutWrites(deps, () => propose())).text).toContain("in sẵn số và ngày");
  });

  it.each(["this release", "an earlier one"])(
    "changes on a digitally signed paper that %s drew blank",
    async (release) => {
      const dossier = await deps.saveAtDispatch({ id: anId("n", 900), award: "MERIT_PROVINCE" });
      paperId = await deps.drawProposal("lan", dossier, { number: "", date: "", addressee: "Tỉnh" });
      ids = [dossier.id];
      idOf(await deps.request("lan", paperId, { fields: { how: "scan", number: "615", date: "10/10/2022" } }));
      if (release === "an earlier one") {
        const { wasDrawnBlank: _added, ...stored } = await findPaper();
        await deps.submissions.save(stored);
        await markBlankPapers({ table: dynamoWorkTable(localConfig.tables.work), scanner: scanFromStart() });
        expect(await listDifferences()).toEqual([]);
      }

      await markSignedDigitally();
      expect((await propose()).status).toBe(303);
    },
  );

  it("is not dated after its answer", async () => {
    await deps.uploadScan(paperId, "evidence");
    const answer = { number: "5/QĐ", date: "10/10/2022", issuer: "Tỉnh", granted: ids[0]! };
    idOf(await deps.request("lan", paperId, { fields: answer }));
    deps.setNow("2022-10-12T03:00:00.000Z");
    const page = await withoutWrites(deps, () => post("lan", { number: "614", date: "11/10/2022", reason: "Gõ nhầm" }));
    expect(page.text).toContain("không được sau ngày của văn bản trả lời");
  });

  it("reaches the dossiers with the sweep if the confirmation dies", async () => {
    await propose();
    const request = ask("desk", "renumber", { id: paperId }, { compared: key });
    await cutOff(deps, "submissions.saveNumberChanges", (dying) => submitSignedIn(dying, request));
    expect(await listDifferences()).not.toEqual([]);
    await sweepLater(deps);
    expect(await listDifferences()).toEqual([]);
  });
});
