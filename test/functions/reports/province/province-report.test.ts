// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { writeDocument } from "#functions/adapters/office/write-document.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { downloadProvinceReport } from "#functions/reports/province/download-province-report.handler.ts";
import type { SubmissionAnswer } from "#schemas/submissions/submission-answer.ts";
import { aBloc, blocFixture, type BlocFixture, blocSeason, range, unitName } from "#test/support/bloc-fixture.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { storeAnsweredSubmission } from "#test/support/stored-answer.ts";
import { listParagraphs } from "../results/results-fixture.ts";

const meter = inProcessReadMeter();
let deps: BlocFixture;

const paper = {
  allianceId: "lm-kon-tum",
  seasonId: blocSeason.id,
  year: 2022,
  answeredOn: "2022-10-03",
};
const unit = (number: number) => ({ name: unitName(number), kind: "collective", unit: `mau-${number}` }) as const;
const person = (name: string) =>
  ({
    name,
    kind: "individual",
    unit: "mau-1",
    award: "COMMENDATION",
    answer: "COMMENDATION",
  }) as const;

beforeAll(async () => {
  const blocs = [aBloc(1, range(1, 12)), aBloc(2, range(13, 16), { leader: "lm-kon-tum" })];
  deps = await blocFixture({ blocs, through: meter.through });
  const at = deps.clock.now();
  const campaign = { campaignId: "phong-trao", year: 2022, name: "Phong trào" };
  await deps.registry.launchCampaignYear(
    {
      ...campaign,
      id: "c-0000000000000001",
      until: "2022-12-01",
      pledge: "Giao ước",
      openedAt: at,
    },
    undefined,
    { kind: "system" },
  );
  const signed = { personId: "lan", name: "Y Lan", position: "Giám đốc", at };
  for (const organisationId of ["mau-1", "mau-2", "mau-13"])
    await deps.registry.savePledge(
      {
        ...campaign,
        organisationId,
        allianceId: "lm-kon-tum",
        titles: [],
        targets: [],
        signed,
        version: 0,
      },
      undefined,
    );
  await storeAnsweredSubmission(deps, { ...paper, number: 1 }, [
    { ...unit(1), award: "FLAG_PROVINCE", answer: "FLAG_PROVINCE" },
    { ...unit(2), award: "FLAG_PROVINCE", answer: "MERIT_PROVINCE" },
    { ...unit(3), award: "MERIT_PROVINCE", answer: "refused" },
    { ...unit(4), award: "MERIT_PROVINCE" },
  ]);
  const { outcomes } = await storeAnsweredSubmission(deps, { ...paper, number: 2, kind: "decision" }, [
    person("Ghi Nhầm"),
    person("An Thị Yến"),
    person("Vũ Văn Ân"),
  ]);
  const mistaken = (await deps.earlierAwards.find(outcomes[0]!.granted!.earlierAwardId))!;
  await deps.earlierAwards.save({ ...mistaken, state: "refused" });
  await storeAnsweredSubmission(deps, { ...paper, number: 3, year: 2021 }, [
    { ...unit(5), award: "MERIT_PM", answer: "MERIT_PM" },
  ]);
});
afterAll(() => deps.close());

const download = (who: string, query: string) =>
  withRequestCache(() =>
    downloadProvinceReport(
      { ...deps, makeDocument: writeDocument },
      deps.request(who, `/province/report.docx?${query}`),
    ),
  );
const read = async (who: string, query: string) => listParagraphs(await download(who, query));

it("reports the year's blocs, pledges, proposals and grants", async () => {
  const text = await read("lan", "year=2022");
  expect(text).toContain(
    "Năm 2022, Liên minh Hợp tác xã tỉnh Kon Tum tổ chức 02 khối thi đua với 16 đơn vị thành viên.",
  );
  expect(text.join("|")).toMatch(
    /đã ghi nhận 03 đơn vị thành viên ký giao ước thi đua năm 2022\.\|\[Viết tiếp: số đơn vị khác/u,
  );
  expect(text.filter((line) => /^- (Giấy|Bằng|Cờ)/u.test(line))).toEqual([
    "- Giấy khen của Liên minh Hợp tác xã tỉnh Kon Tum: đã tặng cho 02 cá nhân.",
    "- Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh Kon Tum: đã trình 02 tập thể; 01 tập thể được tặng (trong đó 01 trường hợp được trình hình thức khác); 01 trường hợp không được tặng; 01 trường hợp đang chờ trả lời.",
    "- Cờ thi đua của Ủy ban nhân dân tỉnh Kon Tum: đã trình 02 tập thể; 01 tập thể được tặng; 01 trường hợp được tặng hình thức khác.",
  ]);
  const cells = text.join("|");
  expect(cells).toContain("Khối thi đua số 2|Liên minh HTX tỉnh Kon Tum|4|1|Cộng||16|3");
  expect(cells).toContain("tỉnh Kon Tum|2|1|0|0|01 trường hợp được tặng hình thức khác|Cộng|4|2|1|1");
  expect(cells).toMatch(/Vũ Văn Ân\|HTX mẫu 01.*An Thị Yến/u);
  expect(cells).not.toMatch(/Ghi Nhầm|LMHTXVN/iu);
});

it("does not count a dossier that had left its submission as refused", async () => {
  const withLeftLines = (answer: SubmissionAnswer): SubmissionAnswer => ({
    ...answer,
    outcomes: answer.outcomes.map((line) => (line.granted ? line : { ...line, hasLeft: true })),
  });
  const listSentForYear: typeof deps.submissions.listSentForYear = async (...query) =>
    (await deps.submissions.listSentForYear(...query)).map((sent) => ({
      ...sent,
      answers: sent.answers.map(withLeftLines),
    }));
  const reply = await downloadProvinceReport(
    { ...deps, submissions: { ...deps.submissions, listSentForYear }, makeDocument: writeDocument },
    deps.request("lan", "/province/report.docx?year=2022"),
  );

  const text = listParagraphs(reply).join("|");
  expect(text).not.toContain("trường hợp không được tặng");
  expect(text).toContain("01 trường hợp hồ sơ đã rút hoặc dừng xét; 01 trường hợp đang chờ trả lời.");
  expect(text).toContain("|2|1|0|1|01 trường hợp được trình hình thức khác; 01 trường hợp hồ sơ đã rút hoặc dừng xét|");
});

it("shows another province none of it", async () => {
  expect((await read("binh", "year=2022")).join("|")).not.toMatch(/Kon Tum|HTX mẫu/u);
  await expect(download("binh", "alliance=lm-kon-tum")).rejects.toThrow(NotFound);
});

it.each(["year=2022", "year=2022&part=H1"])("claims nothing in %s of a province without records", async (query) => {
  const text = await read("binh", query);
  const body = text.slice(text.indexOf("II. Hoạt động của các khối thi đua"), text.indexOf("IV. Đánh giá chung"));
  expect(body.map((line) => line.split(" ")[0])).toEqual(["II.", "[Viết", "III.", "[Viết"]);
});

it.each(["year=22", "year=2022&part=H3"])("refuses the period %s", async (query) => {
  await expect(download("lan", query)).rejects.toThrow(InvalidInput);
});

// A half-year reads six years of the register.
it.each([
  ["year=2022", 13],
  ["year=2022&part=H2", 23],
])("stays within the read budget in %s", async (query, budget) => {
  const { requests } = await meter.measure(() => download("lan", query));
  expect(requests).toBeLessThanOrEqual(budget);
});
