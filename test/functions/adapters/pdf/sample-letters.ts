import { buildAchievementReport } from "#functions/nominations/letters/achievement-report.rules.ts";
import { buildReturnNotice } from "#functions/nominations/letters/return-notice.rules.ts";
import { buildSubmissionLetter } from "#functions/nominations/letters/submission-letter.rules.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import { LetterDocument } from "#schemas/documents/letter-document.ts";
import { originalOffice } from "#schemas/law/awards-office.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { aDraft } from "#test/support/a-nomination.ts";

const season = { kind: "annual", name: "Cờ thi đua 2022", year: 2022 } as const;
const alliance = { name: "Liên minh HTX tỉnh Kon Tum", province: "Kon Tum" } as const;

/** The self-nominating cooperative used in the sample letters. */
export const sampleCooperative = {
  id: "htx-po-ko",
  kind: "cooperative",
  name: "HTX Pô Kô",
} as const;

const draft = aDraft({
  achievements: "Doanh thu tăng 20 %.\nLiên kết 120 hộ đồng bào.",
  earlierAwards: "",
});

/** Builds the sample cooperative's submission letter (tờ trình) from its draft nomination. */
export const sampleSubmission = (
  overrides: Parameters<typeof aDraft>[0] = {},
  name: string = sampleCooperative.name,
): LetterDocument =>
  LetterDocument.parse(
    buildSubmissionLetter({
      nomination: { ...draft, ...overrides },
      season,
      owner: { ...sampleCooperative, name },
      alliance: alliance.name,
      day: "2022-10-03",
    }),
  );

/** Builds the sample cooperative's achievement report, confirmed by its head. */
export const sampleReport = (): LetterDocument =>
  LetterDocument.parse(
    buildAchievementReport({
      nomination: {
        ...draft,
        report: {
          year: 2022,
          texts: { about: "Trồng cà phê từ 2015.", achievements: "Xuất lô đầu tiên, 18 tấn." },
          figures: {
            members: { now: "35", before: "30" },
            revenue: { now: "3,2 tỷ", before: "2.800" },
            tax: { now: "120", before: "" },
          },
        },
      },
      season,
      owner: sampleCooperative,
      alliance: alliance.name,
      day: "2022-10-03",
      confirmed: {
        by: "A Khai",
        email: "khai@htx.example",
        at: "2022-10-04T02:00:00.000Z",
        through: "mailed-link",
      },
    }),
  );

/** Builds a person's achievement report. Without `copy`, it is the preview that her unit's head reads. */
export const samplePersonReport = (
  copy: Pick<Parameters<typeof buildAchievementReport>[0], "confirmed" | "isSignedByHand"> = {},
): LetterDocument =>
  LetterDocument.parse(
    buildAchievementReport({
      nomination: {
        ...draft,
        award: "MERIT_CHAIR",
        nominee: { kind: "individual", name: "Lê Thị An", position: "Kế toán", organisationId: sampleCooperative.id },
        report: {
          year: 2022,
          texts: { about: "Làm kế toán từ 2015.", achievements: "Đưa sổ sách lên máy tính." },
          figures: {},
        },
      },
      season,
      owner: sampleCooperative,
      alliance: alliance.name,
      day: "2022-10-03",
      ...copy,
    }),
  );

/** Builds the input of `buildReturnNotice` for the sample dossier returned at `stage`. */
export const returnNoticeInput = (stage: StageName): Parameters<typeof buildReturnNotice>[0] => {
  const returned: StageRecord = {
    nominationId: draft.id,
    visit: 1,
    kind: "review",
    stage,
    escalations: 0,
    version: 2,
    holder: { role: "reviewer", organisationId: "lm-kon-tum" },
    openedAt: "2022-10-04T02:00:00.000Z",
    due: "2022-10-11T16:59:59.999Z",
    answer: {
      outcome: "returned",
      reasons: [
        { slot: "minutes", reason: "Thiếu chữ ký của thư ký cuộc họp." },
        { reason: "Chưa nêu số hộ thành viên." },
      ],
    },
    answeredAt: "2022-10-05T03:00:00.000Z",
  };
  return {
    nomination: draft,
    season,
    owner: sampleCooperative,
    returned,
    reviewer: "Y Minh",
    office: originalOffice,
    alliance,
    cluster: "Cụm thi đua 5 tỉnh Tây Nguyên",
    revision: { openedAt: "2022-10-05T03:00:01.000Z", due: "2022-10-19T16:59:59.999Z" },
    reviewedVersion: {
      number: 1,
      nomineeName: sampleCooperative.name,
      submittedAt: "2022-10-04T01:00:00.000Z",
    },
  };
};

/** Builds the return notice for the sample dossier returned at `stage`. */
export const sampleReturnNotice = (
  stage: StageName,
  overrides: Partial<ReturnType<typeof returnNoticeInput>> = {},
): LetterDocument => LetterDocument.parse(buildReturnNotice({ ...returnNoticeInput(stage), ...overrides }));
