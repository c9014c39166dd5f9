// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dynamoAwardRegister } from "#functions/adapters/dynamodb/awards/dynamo-award-register.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import { showRegister } from "#functions/tracking/award-register/show-register.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { PrintedCertificates } from "#schemas/documents/certificate-document.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { aSheet, writeSheets } from "#test/functions/platform/tables/upload-table.ts";
import { listParagraphs } from "#test/functions/reports/results/results-fixture.ts";
import { type SubmissionFixture, submissionFixture } from "#test/functions/submissions/submission-fixture.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

type Fields = Record<string, string>;

let deps: SubmissionFixture;
beforeEach(async () => {
  const fixture = await submissionFixture();
  deps = Object.assign(fixture, { awardRegister: dynamoAwardRegister(dynamoWorkTable(localConfig.tables.work)) });
});
afterEach(() => deps.close());

const listQuery = `?commend=${aProvincialSeason().id}`;
const heading = { number: "1", date: "10/10/2022", signer: "Trần Bình", signsAs: "own" };

async function post(
  fields: Fields,
  { query = listQuery, csv = "" }: { query?: string; csv?: Uint8Array | string } = {},
) {
  const posted = { fields: { ...heading, ...fields }, ...(csv !== "" && { file: Buffer.from(csv) }) };
  const page = parsePage(await deps.request("lan", query, posted));
  return { ...page, id: page.location?.split("/").at(-1) ?? "" };
}

async function file(lines: string): Promise<string> {
  const { id } = await post({ lines });
  await deps.uploadScan(id, "submission-letter");
  await deps.request("lan", id, { fields: { how: "scan" } });
  return id;
}

/** Draws a second decision, and lists the names of which it warns. */
async function listRepeated(lines: string): Promise<string[]> {
  const { entries } = (await deps.submissions.find((await post({ lines, number: "2" })).id))!;
  return entries.filter(({ alsoIn }) => alsoIn).map(({ name }) => name);
}

async function readPaper(id: string) {
  const { drawn, certificateSheets } = (await deps.submissions.find(id))!;
  const [decision, sheets] = [drawn, certificateSheets!].map(({ key }) =>
    deps.readDrawnContent(deps.objects.get(key)!),
  );
  return { decision: decision as DecisionDocument, holders: (sheets as PrintedCertificates).holders };
}

function aRequest(who: string, query: string, params: Fields = {}, fields?: Fields) {
  const viewer = signedInAs(who);
  const posted = fields && { method: "POST" as const, form: new URLSearchParams(fields) };
  const request = aSignedInRequest(viewer, { query: new URLSearchParams(query), params, ...posted });
  return { ...request, seat: viewer.seats[0]! };
}

const readReport = async () =>
  listParagraphs(await downloadProvinceReport(deps, aRequest("lan", "year=2022"))).join("|");

const readRegister = async () => parsePage(await showRegister(deps, aRequest("lan", "year=2022"))).text;

it("draws an uploaded sheet after its questions, and asks none when it is drawn again", async () => {
  const csv = `STT,Họ và tên,"Chức vụ, đơn vị công tác"
1,HTX chè Pô Kô,xã Ia Ka
2,Tổ sản xuất số 1,HTX Pô Kô
3,Công ty An Phát,xã Ia Ka
4,Bà Trần Thị Hoa,Chủ tịch UBND xã An Lạc`;
  const asked = await withoutWrites(deps, () => post({}, { csv }));
  const form = asked.forms.find((one) => one.querySelector("[name=lines]"))!;
  expect(form.querySelectorAll("[name^=unit-][checked]")).toHaveLength(0);

  const findFields = (value: string) =>
    [...form.querySelectorAll(`[value="${value}"]`)].map((one) => [one.getAttribute("name")!, value] as const);
  const answers = ["collective", "individual", "unit:htx-po-ko"].flatMap(findFields);
  const { id } = await post({ lines: form.querySelector("[name=lines]")!.textContent, ...Object.fromEntries(answers) });

  const { holders } = await readPaper(id);
  expect(holders.map(({ name, about }) => [name, about])).toEqual([
    ["HTX Pô Kô", expect.stringContaining("Kon Tum")],
    ["Tổ sản xuất số 1", expect.stringMatching(/^HTX Pô Kô, /u)],
    ["Công ty An Phát, xã Ia Ka", undefined],
    ["Bà Trần Thị Hoa", "Chủ tịch UBND xã An Lạc"],
  ]);
  expect(holders.map(({ merit }) => merit).join()).not.toContain("Ia Ka");

  const query = `${listQuery}&draft=${id}`;
  const lines = parsePage(await deps.request("lan", query)).labelled("Danh sách, mỗi dòng")!.textContent;
  expect((await post({ lines }, { query })).id).toBe(id);
});

describe("a sheet's comment and footnote", () => {
  function upload(comment: string, ...below: string[][]) {
    const sheet = aSheet([["Họ và tên", "Đơn vị"], ["HTX Pô Kô"], ["Tổ 1", "HTX chè Pô Kô"], ...below]);
    sheet["A2"].c = [{ a: "Lan", t: comment }];
    return post({}, { csv: writeSheets({ "Đề nghị": sheet }) });
  }
  type Page = Awaited<ReturnType<typeof post>>;
  const readLines = (page: Page) => page.labelled("Danh sách, mỗi dòng")!.textContent;
  function tick(page: Page, label: string) {
    const { name, value } = page.labelled(label)!.attributes;
    return { [name!]: value! };
  }

  it("stop the list until each is answered, and are not stored", async () => {
    const first = await withoutWrites(deps, () => upload("Không đạt", ["Ghi chú: số 2 xem lại"]));
    expect(first.text.match(/Bảng ghi: “[^”]*”/gu)).toEqual([
      "Bảng ghi: “Không đạt”",
      "Bảng ghi: “Ghi chú: số 2 xem lại”",
    ]);

    const unit = first.forms.flatMap((form) => form.querySelector("[value='unit:htx-po-ko']") ?? [])[0]!;
    const answers = { ...tick(first, "Vẫn tặng"), [unit.getAttribute("name")!]: "unit:htx-po-ko" };
    const second = await withoutWrites(deps, () => post({ lines: readLines(first), ...answers }));
    expect([second.status, readLines(second)]).toEqual([422, "HTX Pô Kô\nTổ 1; HTX Pô Kô\n[Ghi chú: số 2 xem lại]"]);

    const { id } = await post({ lines: readLines(second), ...tick(second, "Tôi đã đối chiếu") });
    const { listSource } = (await deps.submissions.find(id))!;
    expect(Buffer.from(deps.objects.get(listSource!.key)!).toString()).toBe("HTX Pô Kô\nTổ 1; HTX Pô Kô");
  });

  it("are questions at first, and errors once she skips them", async () => {
    const first = await post({}, { csv: "Tên tập thể,Ghi chú\nHTX Pô Kô,Đã giải thể" });
    const second = await post({ lines: readLines(first) });
    expect([first.alerts, second.alerts]).toEqual([[], [expect.stringContaining("Ghi chú: Đã giải thể")]]);
  });

  it("take a line off the decision if she does not commend it", async () => {
    const csv = "Họ và tên,Đơn vị,Chức vụ,Ghi chú\nHTX Pô Kô,,,Đã giải thể\nLê An,HTX Pô Kô,Kế toán,";
    const first = await post({}, { csv });
    const { id } = await post({ lines: readLines(first), ...tick(first, "Không tặng") });
    expect((await deps.submissions.find(id))!.entries.map(({ name }) => name)).toEqual(["Lê An"]);
  });

  it("let an ordinary list be drawn at once", async () => {
    const sheet = aSheet([["DANH SÁCH ĐỀ NGHỊ TẶNG GIẤY KHEN"], ["STT", "Tên tập thể"], [1, "HTX Pô Kô"]]);
    sheet["B3"].c = [{ a: "Lan", t: "Lan:\nĐồng ý" }];
    expect((await post({}, { csv: writeSheets({ "Đề nghị": sheet }) })).status).toBe(303);
  });
});

it("names a typed line that is longer than a sheet's cell may be", async () => {
  const page = await withoutWrites(deps, () => post({ lines: `HTX Pô Kô\n${"a".repeat(32_768)}` }));
  expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("Dòng 2 dài hơn 32.767 ký tự")]);
});

it("announces a wrong line once", async () => {
  const { alerts } = await post({ lines: "Lê An; HTX Pô Kô" });
  expect(alerts).toEqual([expect.stringContaining("Có 1 ô cần sửa")]);
});

it("sends the office back to its sheet only for an error that the lines cannot mend", async () => {
  const advice = "Sửa các ô này trong bảng tính";
  expect((await post({}, { csv: "Họ và tên,Đơn vị,Chức vụ\nLê An,HTX Pô Kô," })).text).not.toContain(advice);
  expect((await post({}, { csv: "Họ và tên,Đơn vị,Chức vụ\nLê An,HTX Pô Kô,#REF!" })).text).toContain(advice);
});

describe("an outsider", () => {
  const line = "Bà Trần Thị Hoa; Cá nhân ngoài danh bạ; Chủ tịch UBND xã An Lạc";

  it("has her own post in the report, and a collective has no unit there", async () => {
    await file(`${line}\nCông ty An Phát; Tập thể ngoài danh bạ`);
    const report = await readReport();
    expect(report).toContain("Trần Thị Hoa|Chủ tịch UBND xã An Lạc|Giấy khen");
    expect(report).toMatch(/Công ty An Phát\|+Giấy khen/u);
  });

  it("is not the alliance's member in the register, as its own officer is", async () => {
    await file(`${line}\nCông ty An Phát; Tập thể ngoài danh bạ\nLê An; lm-kon-tum; Kế toán`);
    const register = await readRegister();
    expect(register).toContain("Trần Thị Hoa (Chủ tịch UBND xã An Lạc) Ngoài danh bạ");
    expect(register).toContain("Công ty An Phát Ngoài danh bạ");
    expect(register).toContain("Lê An Liên minh");
  });

  it("has her corrected post, with nothing added, wherever she is named", async () => {
    const id = await file(line);
    const position = "Phó Chủ tịch UBND xã An Lạc";
    const fields = {
      ...heading,
      name: "Trần Thị Hòa",
      whose: "own",
      position,
      award: "COMMENDATION",
      reason: "Đánh máy nhầm",
    };
    const request = aRequest("lan", `submission=${id}&line=0`, { unit: "lm-kon-tum" }, fields);
    const entryId = (await enterAward(deps, request)).headers!["location"]!.split("/").at(-1)!;
    await answerEntry(deps, aRequest("lan", "", { id: entryId }, { action: "send" }));
    await answerEntry(deps, aRequest("desk", "", { id: entryId }, { action: "confirm" }));

    const { links, text: page } = parsePage(await deps.request("lan", id));
    expect(new Set(page.match(/Trần Thị Hòa \([^)]*\)/gu))).toEqual(new Set([`Trần Thị Hòa (${position})`]));
    const { href } = links.find(({ text }) => text.startsWith("In lại giấy khen"))!;
    const { body } = await deps.request("lan", id + href.slice(href.indexOf("?")));
    const { holders } = deps.readDrawnContent(body as Uint8Array) as PrintedCertificates;
    expect(holders).toMatchObject([{ name: "Bà Trần Thị Hòa", about: position }]);
    const report = await readReport();
    expect(report).toContain(`Trần Thị Hòa|${position}|Giấy khen`);
    expect(await readRegister()).toContain(`Trần Thị Hòa (${position}) Ngoài danh bạ`);
    expect(report.match(/Trần Thị H[oò]a/gu)).toHaveLength(1);
    expect(await listRepeated(`Trần Thị Hòa; Cá nhân ngoài danh bạ; ${position}`)).toEqual(["Trần Thị Hòa"]);
  });

  it("is one person, whether or not a comma follows her post", async () => {
    const withComma = line.replace("Chủ tịch", "Chủ tịch,");
    expect((await post({ lines: `${line}\n${withComma}` })).text).toContain("Tên này đã có ở trên");
    await file(line);
    expect(await listRepeated(withComma)).toEqual(["Trần Thị Hoa"]);
  });
});

it("takes neither a team for its unit nor an outsider for an officer, when it warns of a repeat", async () => {
  await file("HTX Pô Kô\nTổ 2; HTX Pô Kô\nLê An; Liên minh HTX tỉnh; Kế toán");
  const lines =
    "Tổ 1; HTX Pô Kô\nTổ 2; HTX Pô Kô\nChi bộ; HTX Pô Kô\nLê An; Cá nhân ngoài danh bạ; Chủ tịch UBND xã An Lạc";
  expect(await listRepeated(lines)).toEqual(["Tổ 2"]);
});

it("shows a bare team word with its unit", async () => {
  const { id } = await post({ lines: "Chi bộ; HTX Pô Kô" });
  expect(parsePage(await deps.request("lan", id)).text).toContain("Chi bộ (HTX Pô Kô)");
});

describe("prize money", () => {
  const lines = "HTX Pô Kô\nLê An; HTX Pô Kô; Kế toán";
  const fund = "trích từ Quỹ Thi đua, khen thưởng của Liên minh Hợp tác xã tỉnh Kon Tum.";
  const readPrize = async (id: string) => {
    const { articles, recipients } = (await readPaper(id)).decision;
    return [...articles.slice(1, -1).flatMap(({ paragraphs }) => paragraphs), recipients[0]];
  };

  it.each([
    [
      { collectivePrizeDong: "1,4 triệu", individualPrizeDong: "700.000" },
      [`Tiền thưởng kèm theo là 1.400.000 đồng cho mỗi tập thể và 700.000 đồng cho mỗi cá nhân, ${fund}`, "Như Điều 3"],
    ],
    [
      { individualPrizeDong: "700000" },
      [`Tiền thưởng kèm theo là 700.000 đồng cho mỗi cá nhân, ${fund}`, "Như Điều 3"],
    ],
    [{}, ["Như Điều 2"]],
  ])("of %j is printed in its own article", async (amounts, expected) => {
    expect(await readPrize((await post({ lines, ...amounts })).id)).toEqual(expected);
  });

  it.each(["700", "70000,5", "nhiều"])("of %s đồng is refused", async (individualPrizeDong) => {
    const page = await withoutWrites(deps, () => post({ lines, individualPrizeDong }));
    expect([page.status, page.html]).toEqual([422, expect.stringContaining('href="#individualPrizeDong"')]);
  });

  const readAmount = async (query: string) =>
    parsePage(await deps.request("lan", query))
      .labelled("Tiền thưởng mỗi tập thể")
      ?.getAttribute("value") ?? "";

  it("stays when its list is drawn again, and is not offered to a new list", async () => {
    const { id } = await post({ lines, collectivePrizeDong: "1400000" });
    expect([await readAmount(`${listQuery}&draft=${id}`), await readAmount(listQuery)]).toEqual(["1.400.000", ""]);
  });

  it("is read again as the form suggests it", async () => {
    const { id } = await post({ lines, collectivePrizeDong: "700000" });
    const query = `${listQuery}&draft=${id}`;
    expect((await post({ lines, collectivePrizeDong: await readAmount(query) }, { query })).id).toBe(id);
  });

  it("is given back under its label if no dossier waits any more", async () => {
    const query = `?alliance=lm-kon-tum&season=${aProvincialSeason().id}&kind=decision`;
    const { status, text } = await post({ collectivePrizeDong: "500k" }, { query });
    expect([status, text]).toEqual([409, expect.stringMatching(/mỗi tập thể \(đồng\)\s*500k/u)]);
  });

  it("is on a decision that is drawn from dossiers, also when that is drawn again", async () => {
    const listed = anId("n", 1);
    const nominee = { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" } as const;
    await deps.saveAtDispatch({ id: listed, award: "COMMENDATION", nominee });
    const query = `?alliance=lm-kon-tum&season=${aProvincialSeason().id}&kind=decision`;

    const { id } = await post({ listed, collectivePrizeDong: "1400000" }, { query });
    expect(await readPrize(id)).toEqual([`Tiền thưởng kèm theo là 1.400.000 đồng, ${fund}`, "Như Điều 3"]);
    expect(await readAmount(`${query}&draft=${id}`)).toBe("1.400.000");
  });
});
