import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { scoreRules } from "#schemas/catalogue/votes/score-rules.ts";
import type { Criterion } from "#schemas/nominations/scale.ts";
import type { Language } from "#schemas/primitives.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { ScoreError } from "./scores.rules.ts";

const { totalPoints } = scoreRules;

export const scoreMessages = defineMessages({
  vi: {
    title: "Tự chấm điểm",
    groups: { cluster: "cụm", bloc: "khối" },
    task: (group: string) => `Chấm theo thang điểm của ${group}; không cần nộp bảng chấm điểm riêng`,
    lead: "Ghi điểm cho từng tiêu chí. Kết quả và minh chứng không bắt buộc.",
    next: (group: string) => `Một thành viên khác trong ${group} sẽ kiểm tra chéo, rồi người thẩm định cho điểm.`,
    optionalFields: "Kết quả, minh chứng",
    progress: (count: string, total: number) => `Đã chấm ${count}/${total} tiêu chí`,
    saved: (count: number, total: number) => `Điểm đã lưu (${count}/${total} tiêu chí)`,
    fullPoints: `${totalPoints} điểm`,
    most: (points: number) => `Tối đa ${points} điểm`,
    target: (target: string) => `Chỉ tiêu: ${target}`,
    source: (source: string) => `Nguồn số liệu: ${source}`,
    unit: (unit: string) => `Đơn vị tính: ${unit}`,
    reached: "Kết quả đạt được",
    reachedShort: "Kết quả",
    ownPoints: "Điểm tự chấm",
    columns: { self: "Tự chấm", checked: "Kiểm tra chéo", appraised: "Thẩm định" },
    tableTitle: (group: string) => `Điểm theo thang của ${group}`,
    criterion: "Tiêu chí (điểm tối đa)",
    criterionShort: "Tiêu chí",
    withMaximum: (criterion: string, points: number) => `${criterion} (tối đa ${points})`,
    total: "Cộng",
    unchecked: (due: string) => `Chưa có kết quả kiểm tra chéo của đơn vị được mời; hạn ${due}. Hồ sơ không phải chờ.`,
    nobodyChecks: "Không có đơn vị nào được mời kiểm tra chéo.",
    reason: "Lý do (đơn vị sẽ đọc)",
    reasonHint: (points: number) => `Chênh từ ${formatFigure(points, "vi")} điểm trở lên thì ghi lý do`,
    check: {
      title: "Kiểm tra chéo điểm",
      lead: (points: number, due: string) =>
        `Đơn vị tự chấm ${formatFigure(points, "vi")}/${totalPoints} điểm. Xin ông/bà ghi điểm theo số liệu và minh chứng, đến hết ngày ${due}. Điểm của ông/bà được nêu bên cạnh khi thẩm định và bỏ phiếu.`,
      yourPoints: "Điểm của ông/bà",
      addedLater: "Tính tổng sau khi gửi",
      save: "Gửi kết quả",
      doneTitle: "Đã ghi kết quả kiểm tra chéo",
      done: "Ông/bà không cần làm gì thêm.",
    },
    evidence: "Minh chứng",
    save: "Lưu điểm",
    kept: "Đã lưu, trừ những mục nêu dưới đây",
    changed: (group: string) => `Thang điểm của ${group} đã khác với lúc ông/bà chấm`,
    changedNext: "Những gì ông/bà đã điền còn ở dưới. Xin xem lại theo thang mới rồi lưu.",
    dropped: (text: string) => `Đã điền cho một tiêu chí không còn trong thang: ${text}`,
    points: (points: number) => `${formatFigure(points, "vi")}/${totalPoints} điểm`,
    errors: {
      missing: (name: string) => `Ghi điểm cho “${name}”`,
      severalMissing: (count: number) => `Ghi điểm cho ${count} tiêu chí còn trống`,
      appraised: "Điểm thẩm định phải theo thang từ 0 đến 100 và chỉ lẻ đến nửa điểm, ví dụ: 87 hoặc 96,5",
      most: (name: string, most: number) => `Điểm cho “${name}” phải từ 0 đến ${most} và chỉ lẻ đến nửa điểm`,
      long: (name: string) => `Viết ngắn lại ở “${name}”`,
      unexplained: (name: string) => `Ghi lý do vì sao điểm cho “${name}” khác nhiều`,
    },
  },
  en: {
    title: "Score yourselves",
    groups: { cluster: "cluster", bloc: "bloc" },
    task: (group) => `Scored on the scale of the ${group}; you do not need your own score sheet`,
    lead: "Give points for each criterion. Results and evidence are optional.",
    next: (group) => `Another member of the ${group} checks the points, then the reviewer gives the final ones.`,
    optionalFields: "Result, evidence",
    progress: (count, total) => `${count} of ${total} scored`,
    saved: (count, total) => `Saved points (${count} of ${total})`,
    fullPoints: `${totalPoints} points`,
    most: (points) => `At most ${withCount(points, "point")}`,
    target: (target) => `Target: ${target}`,
    source: (source) => `Source of the figure: ${source}`,
    unit: (unit) => `Counted in: ${unit}`,
    reached: "Result reached",
    reachedShort: "Reached",
    ownPoints: "Your own points",
    columns: { self: "By the unit", checked: "Checked", appraised: "Appraised" },
    tableTitle: (group) => `Points on the scale of the ${group}`,
    criterion: "Criterion (maximum points)",
    criterionShort: "Criterion",
    withMaximum: (criterion, points) => `${criterion} (at most ${points})`,
    total: "Total",
    unchecked: (due) =>
      `The member that was asked has not checked the points (deadline: ${due}). The nomination does not wait for it.`,
    nobodyChecks: "No other member was asked to check the points.",
    reason: "Reason (the unit will read it)",
    reasonHint: (points) => `Give a reason if the difference is ${withCount(points, "point")} or more`,
    check: {
      title: "Check the points",
      lead: (points, due) =>
        `The unit gave itself ${points}/${totalPoints} points. Please give points based on the figures and the evidence by ${due}. Your points are shown next to theirs at the appraisal and the vote.`,
      yourPoints: "Your points",
      addedLater: "Added up once sent",
      save: "Send the points",
      doneTitle: "Your check was recorded",
      done: "There is nothing left for you to do.",
    },
    evidence: "Evidence",
    save: "Save the points",
    kept: "Saved, apart from the items below",
    changed: (group) => `The scale of the ${group} differs from the one that you used`,
    changedNext: "What you typed is still below. Please check it against the new scale, then save.",
    dropped: (text) => `Typed for a criterion that the scale no longer has: ${text}`,
    points: (points) => `${points}/${totalPoints} points`,
    errors: {
      missing: (name) => `Give points for “${name}”`,
      severalMissing: (count) => `Give points for the ${count} criteria that have none`,
      appraised:
        "The appraised score must be on the scale from 0 to 100, in whole or half points, for example 87 or 96.5",
      most: (name, most) => `The points for “${name}” must be from 0 to ${most}, in whole or half points`,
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
  const { task, next, tableTitle, changed } = scoreMessages[language];
  const group = nameScaleOwner(language, award);
  return {
    task: task(group),
    next: next(group),
    tableTitle: tableTitle(group),
    changed: changed(group),
  };
}

export const formatScoreError = ({ problem, criterion }: ScoreError, language: Language): string =>
  scoreMessages[language].errors[problem](criterion.name, criterion.most);

/** Describes a criterion's target, and the result that the unit reports, as far as they are given. */
export function listCriterionFacts({ target, unit }: Criterion, reached: string, language: Language): string[] {
  const messages = scoreMessages[language];
  return [
    ...(target === undefined ? [] : [messages.target(withUnit(target, unit))]),
    ...(reached === "" ? [] : [`${messages.reachedShort}: ${withUnit(reached, unit)}`]),
  ];
}

/** Both are free text, so only a bare number reads well with the unit straight after it. */
function withUnit(figure: string, unit: string): string {
  if (figure.toLowerCase().includes(unit.toLowerCase())) return figure;
  // An abbreviation such as "HTX" keeps its capitals.
  const inSentence = unit.replace(/^\p{Lu}(?=\p{Ll})/u, (first) => first.toLowerCase());
  if (!/^[\d.,]+$/u.test(figure)) return `${figure} (${inSentence})`;
  return unit.startsWith("%") ? figure + inSentence : `${figure} ${inSentence}`;
}
