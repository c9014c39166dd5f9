import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { ScoreError } from "./scores.rules.ts";

const { totalPoints } = scoreRules;

export const scoreMessages = defineMessages({
  vi: {
    title: "Tự chấm điểm",
    groups: { cluster: "cụm", bloc: "khối" },
    task: (group: string) => `Chấm theo thang điểm của ${group}; không cần nộp bảng chấm điểm riêng`,
    lead: (group: string) =>
      `Ghi điểm đơn vị tự chấm cho từng tiêu chí. Một thành viên khác trong ${group} sẽ kiểm tra chéo, rồi người thẩm định cho điểm.`,
    most: (points: number) => `Tối đa ${points} điểm`,
    unit: (unit: string) => `Đơn vị tính: ${unit}`,
    target: (target: string) => `Chỉ tiêu: ${target}`,
    source: (source: string) => `Nguồn số liệu: ${source}`,
    reached: (unit: string) => `Kết quả đạt được (${unit})`,
    reachedShort: "Kết quả",
    ownPoints: "Điểm tự chấm",
    columns: { self: "Tự chấm", checked: "Kiểm tra chéo", appraised: "Thẩm định" },
    tableTitle: (group: string) => `Điểm theo thang của ${group}`,
    criterion: "Tiêu chí (điểm tối đa)",
    criterionShort: "Tiêu chí",
    total: "Cộng",
    unchecked: (due: string) => `Chưa có kết quả kiểm tra chéo của đơn vị được mời; hạn ${due}. Hồ sơ không phải chờ.`,
    nobodyChecks: "Không có đơn vị nào được mời kiểm tra chéo.",
    reason: "Lý do (đơn vị sẽ đọc)",
    reasonHint: (points: number) => `Chênh từ ${points} điểm trở lên thì ghi lý do`,
    check: {
      title: "Kiểm tra chéo điểm",
      lead: (owner: string, due: string) =>
        `${owner} đã tự chấm như dưới đây. Xin ông/bà ghi điểm theo số liệu và minh chứng, đến hết ngày ${due}. Điểm của ông/bà được nêu bên cạnh khi thẩm định và bỏ phiếu.`,
      papers: "Thành tích và giấy tờ",
      save: "Gửi kết quả kiểm tra",
      doneTitle: "Đã ghi kết quả kiểm tra chéo",
      done: "Ông/bà không cần làm gì thêm.",
    },
    evidence: "Minh chứng",
    evidenceHint: "Ví dụ: Giấy đăng ký ngày 12/5/2022; đã gửi ảnh ở mục Tài liệu minh chứng.",
    save: "Lưu điểm",
    kept: "Những gì đã điền được giữ lại",
    changed: (group: string) => `Thang điểm của ${group} đã khác với lúc ông/bà chấm`,
    changedNext: "Những gì ông/bà đã điền còn ở dưới. Xin xem lại theo thang mới rồi lưu.",
    dropped: (text: string) => `Đã điền cho một tiêu chí không còn trong thang: ${text}`,
    points: (points: number) => `${points}/${totalPoints} điểm`,
    errors: {
      missing: (name: string) => `Ghi điểm cho “${name}”`,
      most: (name: string, most: number) => `Điểm cho “${name}” phải là số nguyên từ 0 đến ${most}`,
      long: (name: string) => `Viết ngắn lại ở “${name}”`,
      unexplained: (name: string) => `Ghi lý do vì sao điểm cho “${name}” khác nhiều`,
    },
  },
  en: {
    title: "Score yourselves",
    groups: { cluster: "cluster", bloc: "bloc" },
    task: (group) => `Scored on the scale of the ${group}; you do not need your own score sheet`,
    lead: (group) =>
      `Give your unit points for each criterion. Another member of the ${group} checks them, then the reviewer gives the final points.`,
    most: (points) => `At most ${withCount(points, "point")}`,
    unit: (unit) => `Counted in: ${unit}`,
    target: (target) => `Target: ${target}`,
    source: (source) => `Source of the figure: ${source}`,
    reached: (unit) => `Reached (${unit})`,
    reachedShort: "Reached",
    ownPoints: "Your own points",
    columns: { self: "By the unit", checked: "Checked", appraised: "Appraised" },
    tableTitle: (group) => `Points on the scale of the ${group}`,
    criterion: "Criterion (maximum points)",
    criterionShort: "Criterion",
    total: "Total",
    unchecked: (due) =>
      `The member that was asked has not checked the points (deadline: ${due}). The nomination does not wait for it.`,
    nobodyChecks: "No other member was asked to check the points.",
    reason: "Reason (the unit will read it)",
    reasonHint: (points) => `Give a reason if the difference is ${withCount(points, "point")} or more`,
    check: {
      title: "Check the points",
      lead: (owner, due) =>
        `${owner} has scored itself as shown. Please give points based on the figures and the evidence by ${due}. Your points are shown next to theirs at the appraisal and the vote.`,
      papers: "Achievements and documents",
      save: "Send the points",
      doneTitle: "Your check was recorded",
      done: "There is nothing left for you to do.",
    },
    evidence: "Evidence",
    evidenceHint: "For example: registration of 12/5/2022; a photograph is among the evidence.",
    save: "Save the points",
    kept: "What you have filled in was saved",
    changed: (group) => `The scale of the ${group} differs from the one that you used`,
    changedNext: "What you typed is still below. Please check it against the new scale, then save.",
    dropped: (text) => `Typed for a criterion that the scale no longer has: ${text}`,
    points: (points) => `${points}/${totalPoints} points`,
    errors: {
      missing: (name) => `Give points for “${name}”`,
      most: (name, most) => `The points for “${name}” must be a whole number from 0 to ${most}`,
      long: (name) => `Please shorten your text for “${name}”`,
      unexplained: (name) => `Say why the points for “${name}” differ so much`,
    },
  },
});

/** An award is scored on a cluster's scale, or in a province on a bloc's. */
export const nameScaleOwner = (language: Language, award: AwardCode): string =>
  scoreMessages[language].groups[isNationalAward(award) ? "cluster" : "bloc"];

/** Returns the texts that name whose scale it is. */
export function getScaleMessages(language: Language, award: AwardCode) {
  const { task, lead, tableTitle, changed } = scoreMessages[language];
  const group = nameScaleOwner(language, award);
  return {
    task: task(group),
    lead: lead(group),
    tableTitle: tableTitle(group),
    changed: changed(group),
  };
}

export const formatScoreError = ({ problem, criterion }: ScoreError, language: Language): string =>
  scoreMessages[language].errors[problem](criterion.name, criterion.most);
