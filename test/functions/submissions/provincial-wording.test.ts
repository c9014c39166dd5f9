import { expect, it } from "vitest";
import { buildAchievementReport } from "#functions/nominations/letters/achievement-report.rules.ts";
import { answerForm } from "#functions/submissions/answers/answer-form.rules.ts";
import { buildResultTable } from "#functions/votes/bloc-meeting/to-sign/minuted-entries.rules.ts";
import type { ScoreSheet } from "#schemas/nominations/scores.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { aNominationAtDispatch, aProvincialSeason } from "#test/support/a-provincial-season.ts";

it.each([
  ["FLAG_PROVINCE", "khối"],
  ["FLAG_VCA", "cụm"],
] as const)("heads the points in a report for %s with the scale of a %s", (award, group) => {
  const scoreSheet = {
    lines: [{ criterion: { name: "Doanh thu", most: 100 }, self: { points: 90 } }],
  } as ScoreSheet;
  const { parts } = buildAchievementReport({
    nomination: aNominationAtDispatch({ award, scoreSheet }),
    season: aProvincialSeason(),
    owner: { id: "htx-po-ko", kind: "cooperative", name: "HTX Pô Kô" },
    alliance: "Liên minh HTX tỉnh Kon Tum",
    day: "2022-10-10",
  });
  expect(parts.map(({ heading }) => heading)).toContainEqual(expect.stringContaining(`thang điểm của ${group}`));
});

it.each([
  ["tỉnh Kon Tum", ["Cờ thi đua của UBND tỉnh", "Bằng khen của UBND tỉnh"]],
  ["thành phố Cần Thơ", ["Cờ thi đua của UBND thành phố", "Bằng khen của UBND thành phố"]],
])("proposes the awards in the minutes of a bloc of %s as %j, not with a screen's words", (locality, proposals) => {
  const flag = { nominationId: "n-1", name: "HTX Pô Kô", award: "FLAG_PROVINCE", rank: 1, isEntered: true } as const;
  const { rows } = buildResultTable([flag, { ...flag, rank: 2, runnerUp: true }], [], `Liên minh HTX ${locality}`);
  expect(rows.map((row) => row.at(-1))).toEqual(proposals);
});

const nominee = { kind: "collective", organisationId: "htx-po-ko" };
const submission = {
  date: "2022-10-03",
  entries: [
    { name: "HTX Pô Kô", award: "FLAG_PROVINCE", nominee },
    { name: "HTX Pô Kô", award: "MERIT_PM", nominee },
  ],
} as ProvinceSubmission;

it("tells apart two proposals of one unit where an answer grants another award", () => {
  const form = JSON.stringify(answerForm("vi", submission, [], "2022-10-10").blank());
  expect(form).toContain("HTX Pô Kô, được trình Cờ thi đua của UBND cấp tỉnh");
  expect(form).toContain("HTX Pô Kô, được trình Bằng khen của Thủ tướng Chính phủ");
});

it("reports only the name that was not proposed, not the valid ticks beside it", () => {
  const posted = new URLSearchParams(
    "number=1/QĐ-UBND&date=2022-10-10&issuer=UBND&granted=1&granted=9&award-1=MERIT_PROVINCE",
  );
  const { errors } = answerForm("vi", submission, [], "2022-10-10").parse(posted);
  expect(errors).toHaveLength(1);
});
