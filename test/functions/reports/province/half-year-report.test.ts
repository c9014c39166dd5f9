// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { writeDocument } from "#functions/adapters/office/write-document.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import { anId } from "#test/support/a-session.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range, unitName } from "#test/support/bloc-fixture.ts";
import { storeAnsweredSubmission } from "#test/support/stored-answer.ts";
import { listParagraphs } from "../results/results-fixture.ts";

let deps: BlocFixture;

const unit = (number: number) => ({ name: unitName(number), kind: "collective", unit: `mau-${number}` }) as const;
const merit = "- Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh Kon Tum";
const flag = "- Cờ thi đua của Ủy ban nhân dân tỉnh Kon Tum";

async function storeProposal(
  number: number,
  year: number,
  dates: readonly [sent: string, answered: string],
  entries: Parameters<typeof storeAnsweredSubmission>[2],
) {
  const [date, answeredOn] = dates;
  await storeAnsweredSubmission(
    deps,
    { allianceId: "lm-kon-tum", seasonId: blocSeason.id, year, number, answeredOn },
    entries,
  );
  await deps.submissions.save({ ...(await deps.submissions.find(anId("t", number)))!, date });
}

async function rank(
  number: number,
  blocResult: { rank: number; award: "FLAG_PROVINCE" | "MERIT_PROVINCE" },
  ending?: "withdrawn",
) {
  const before = await deps.nominate(number);
  await deps.nominations.save({ before, after: { ...before, blocResult, ...(ending && { ending }) }, events: [] });
}

beforeAll(async () => {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 12)), aBloc(2, range(13, 16))] });
  await rank(1, { rank: 3, award: "MERIT_PROVINCE" });
  await rank(2, { rank: 1, award: "FLAG_PROVINCE" });
  await rank(3, { rank: 2, award: "FLAG_PROVINCE" }, "withdrawn");

  deps.setNow("2023-08-01T03:00:00.000Z");
  await storeProposal(
    1,
    2022,
    ["2022-12-20", "2023-02-10"],
    [
      { ...unit(2), award: "FLAG_PROVINCE", answer: "FLAG_PROVINCE" },
      { ...unit(4), award: "FLAG_PROVINCE", answer: "refused" },
      { ...unit(5), award: "FLAG_PROVINCE" },
    ],
  );
  await storeProposal(
    2,
    2023,
    ["2023-06-30", "2023-07-01"],
    [{ ...unit(6), award: "MERIT_PROVINCE", answer: "MERIT_PROVINCE" }],
  );
});
afterAll(() => deps.close());

const read = async (query: string) =>
  listParagraphs(
    await downloadProvinceReport(
      { ...deps, makeDocument: writeDocument },
      deps.request("lan", `/province/report.docx?${query}`),
    ),
  );
const readAwards = async (query: string) => (await read(query)).filter((line) => /^- (Bằng|Cờ)/u.test(line));

it("counts a December proposal that is answered in February as granted, but not as proposed", async () => {
  expect(await readAwards("year=2023&part=H1")).toEqual([
    `${merit}: đã trình 01 tập thể; 01 trường hợp mới trình chưa có trả lời trong kỳ.`,
    `${flag}: 01 tập thể được tặng; 01 trường hợp không được tặng; trong số đã có kết quả, 02 trường hợp được trình từ trước kỳ báo cáo.`,
  ]);
  expect(await readAwards("year=2022&part=H2")).toEqual([
    `${flag}: đã trình 03 tập thể; 03 trường hợp mới trình chưa có trả lời trong kỳ.`,
  ]);
});

it("lists only the half-year's awardees, and states its days", async () => {
  const text = (await read("year=2023&part=H1")).join("|");
  expect(text).toContain("Từ ngày 01 tháng 01 năm 2023 đến ngày 30 tháng 6 năm 2023");
  expect([2, 6].map((number) => text.includes(`${unitName(number)}||`))).toEqual([true, false]);
});

it("keeps that proposal whole in the report on its year", async () => {
  expect(await readAwards("year=2022")).toEqual([
    `${flag}: đã trình 03 tập thể; 01 tập thể được tặng; 01 trường hợp không được tặng; 01 trường hợp đang chờ trả lời.`,
  ]);
});

it("names each bloc's standing choices by rank, and leaves gaps for what is not on record", async () => {
  const text = await read("year=2022");
  expect(
    text.slice(text.indexOf("II. Hoạt động của các khối thi đua") + 2, text.indexOf("III. Kết quả khen thưởng")),
  ).toEqual([
    "[Viết tiếp: số đơn vị đã ký giao ước thi đua.]",
    `- Khối thi đua số 1 suy tôn: HTX mẫu 02 (hạng 1, đề nghị tặng ${flag.slice(2)}); HTX mẫu 01 (hạng 3, đề nghị tặng ${merit.slice(2)}).`,
    "[Viết tiếp: kết quả bình xét của Khối thi đua số 2, nếu có.]",
  ]);
  expect(text.join("|")).toContain("Số thành viên|Khối thi đua số 1");
});
