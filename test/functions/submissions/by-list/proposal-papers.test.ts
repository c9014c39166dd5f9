// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { packBundle } from "#functions/reports/bundle/pack-next-part.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { listParagraphs } from "#test/functions/reports/results/results-fixture.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Record<string, string>;

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const heading = {
  addressee: "UBND tỉnh Kon Tum",
  number: "1",
  date: "10/10/2022",
  signer: "Trần Bình",
  signsAs: "own",
};
const people = "Ông Bùi Văn Kiên; htx-po-ko; Thủ kho; Giữ kho an toàn\nBà Lê Thị Mơ; htx-po-ko; Văn thư";

async function draw(award: string, fields: Fields = {}, more = ""): Promise<string> {
  const query = `?commend=${aProvincialSeason().id}&award=${award}${more}`;
  const reply = await deps.request("lan", query, { fields: { ...heading, lines: people, ...fields } });
  return parsePage(reply).location!.split("/").at(-1)!;
}

async function send(id: string): Promise<string> {
  await deps.uploadScan(id, "submission-letter");
  await deps.request("lan", id, { fields: { how: "scan" } });
  return id;
}

const open = async (address: string) => parsePage(await deps.request("lan", address));

function aRequest(who: string, query: string, params: Fields = {}, fields?: Fields) {
  const viewer = signedInAs(who);
  const posted = fields && { method: "POST" as const, form: new URLSearchParams(fields) };
  const request = aSignedInRequest(viewer, { query: new URLSearchParams(query), params, ...posted });
  return { ...request, seat: viewer.seats[0]!, seats: viewer.seats };
}

it("keeps a list on the home page from its drawing to its answer, and only its last draft", async () => {
  const listTasks = async () =>
    (await loadTasks(deps, signedInAs("lan"))).rows
      .filter(({ href }) => href.startsWith("/submissions/"))
      .map(({ kind, href }) => `${kind} ${href}`);

  const id = await draw("MERIT_PROVINCE", { number: "2" }, `&draft=${await draw("MERIT_PROVINCE")}`);
  expect(await listTasks()).toEqual([`unsignedList /submissions/${id}`]);

  await send(id);
  expect(await listTasks()).toEqual([`answer /submissions/${id}`]);
});

it("says what it has not checked, and draws again for the same award", async () => {
  const id = await draw("FLAG_PROVINCE", { lines: "htx-po-ko" });
  const { text, links } = await open(id);
  expect(text).toContain("không thẩm định hồ sơ");
  expect(text).toContain("không có kết quả bình xét");
  expect(links.map(({ href }) => href)).toContainEqual(expect.stringContaining(`&award=FLAG_PROVINCE&draft=${id}`));
});

it("prints its dossiers as papers, and the shared merit for a line without one", async () => {
  const id = await draw("MERIT_PROVINCE", { sharedMerit: "Hoàn thành tốt nhiệm vụ" });
  const paper = listParagraphs(await deps.request("lan", `${id}?file=word`)).join("|");
  expect(paper).toContain("Hồ sơ giấy kèm theo");
  expect(paper).toMatch(/Kiên\|[^|]*\|Giữ kho an toàn.*Mơ\|[^|]*\|Hoàn thành tốt nhiệm vụ/u);
});

it("supplements only a list for the same award", async () => {
  await send(await draw("MERIT_PROVINCE"));
  const readNext = async (award: string) => {
    const id = await draw(award, { number: "2", lines: "htx-po-ko" });
    return listParagraphs(await deps.request("lan", `${id}?file=word`)).join("|");
  };
  expect(await readNext("FLAG_PROVINCE")).not.toContain("bổ sung");
  expect(await readNext("MERIT_PROVINCE")).toContain("bổ sung Tờ trình số 01");
});

it("offers the council blank minutes with its names, and no result", async () => {
  const minutes = listParagraphs(await deps.request("lan", `${await draw("MERIT_PROVINCE")}?file=minutes`));
  expect(minutes.join("|")).toMatch(/1\|Ông Bùi Văn Kiên\|Thủ kho[^|]*\|Giữ kho an toàn\|\|\|2\|Bà Lê Thị Mơ/u);
});

it("neither offers nor packs a bundle", async () => {
  const id = await send(await draw("MERIT_PROVINCE"));
  expect((await open(id)).text).not.toContain("ZIP");
  await expect(packBundle(deps, aRequest("lan", "", { id }, { part: "1" }))).rejects.toThrow(/has no bundle/u);
});

it.each([
  ["UBND tỉnh Kon Tum", "UBND tỉnh Kon Tum"],
  ["Sở Nội vụ", ""],
])("starts the issuer of an answer from %s as %j", async (addressee, issuer) => {
  const page = await open(await send(await draw("MERIT_PROVINCE", { addressee })));
  expect(page.labelled("Cơ quan hoặc người ban hành")!.getAttribute("value") ?? "").toBe(issuer);
});

it("reports the post of another body's official, whose dossier is the alliance's", async () => {
  const position = "Phó Giám đốc Sở Tài chính tỉnh Kon Tum";
  const nominee = { kind: "individual", name: "Trần Thị Hoa", position, organisationId: "lm-kon-tum" } as const;
  const dossier = await deps.saveAtDispatch({ ownerId: "lm-kon-tum", nominee });
  const id = await deps.drawProposal("lan", dossier, heading);
  await deps.request("lan", id, { fields: { how: "scan" } });
  await deps.uploadScan(id, "evidence");
  const fields = { number: "614/QĐ-UBND", date: "10/10/2022", issuer: "UBND tỉnh", granted: dossier.id };
  await deps.request("lan", id, { fields });

  const report = listParagraphs(await downloadProvinceReport(deps, aRequest("lan", "year=2022")));
  expect(report.join("|")).toContain(`Trần Thị Hoa|${position}|`);
});

describe("the year's papers", () => {
  const citation = { number: "614/QĐ-UBND", date: "10/10/2022" };
  const read = async (query: string) =>
    listParagraphs(await downloadProvinceReport(deps, aRequest("lan", `year=2022${query}`))).join("|");

  let id = "";
  async function confirm() {
    const [answer] = await deps.submissions.listAnswers(id);
    const entryId = answer!.outcomes[0]!.granted!.earlierAwardId;
    await answerEntry(deps, aRequest("desk", "", { id: entryId }, { action: "confirm" }));
  }

  beforeEach(async () => {
    const lines = "Bà Hà Thị Lụa; htx-po-ko; Kế toán; Sổ sách rõ ràng\nhtx-po-ko";
    await send(await draw("COMMENDATION", { lines, individualPrizeDong: "300000", collectivePrizeDong: "500000" }));
    id = await send(await draw("MERIT_PROVINCE"));
    await deps.uploadScan(id, "evidence");
    await deps.request("lan", id, { fields: { ...citation, issuer: "UBND tỉnh", granted: "1", refused: "2" } });
  });

  it("leave an unconfirmed answer off the ceremony's list, but not the alliance's own decision", async () => {
    const list = await read("&awardees");
    expect(list).toContain("chưa gồm 01 lượt");
    expect(list).not.toContain("Kiên");
    expect(list).toMatch(/1\|HTX Pô Kô.*500\.000.*2\|Bà Hà Thị Lụa\|Kế toán[^|]*\|[^|]*rõ ràng\|300\.000.*800\.000/u);
  });

  it("list the highest grantor first, as its paper words the awardees, and no refused name", async () => {
    await confirm();
    const list = await read("&awardees");
    expect(list).toMatch(/614\/QĐ-UBND.*Ông Bùi Văn Kiên\|Thủ kho[^|]*\|Giữ kho an toàn.*Hà Thị Lụa/u);
    expect(list).not.toMatch(/Lê Thị Mơ|chưa gồm/u);
  });

  it.each([
    ["own", /Ông Bùi Văn Kiệt\|Thủ kho/u],
    ["another", /Bùi Văn Kiệt\|\|\|/u],
  ])("keep a corrected line's post only if the old name was his own: %s", async (whose, row) => {
    await confirm();
    const fields = { ...citation, name: "Bùi Văn Kiệt", whose, award: "MERIT_PROVINCE", reason: "Đánh máy nhầm" };
    const reply = await enterAward(deps, aRequest("lan", `submission=${id}&line=0`, { unit: "htx-po-ko" }, fields));
    const params = { id: parsePage(reply).location!.split("/").at(-1)! };
    await answerEntry(deps, aRequest("lan", "", params, { action: "send" }));
    await answerEntry(deps, aRequest("desk", "", params, { action: "confirm" }));

    expect(await read("&awardees")).toMatch(row);
  });

  it("open the report with the year's seasons and papers", async () => {
    expect(await read("")).toMatch(/01 đợt xét .*; ban hành 01 quyết định tặng Giấy khen; gửi 01 tờ trình/u);
  });
});
