import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { unprintableError } from "#functions/platform/messages/unprintable.messages.ts";
import type { Language } from "#schemas/primitives.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { DetailError } from "./details.rules.ts";
import type { Doubt } from "./doubts.rules.ts";

export const describeMessages = defineMessages({
  vi: {
    parts: {
      merit: "Câu thành tích",
      text: "Kể việc đã làm",
      figures: "Vài con số",
      awards: "Tên và khen thưởng đã có",
    },
    step: (number: number, of: number) => `Phần ${number} trong ${of}`,
    leads: {
      text: "Trả lời ngắn, bằng lời của mình. Từ những câu này, hệ thống tự soạn báo cáo thành tích và tờ trình, nếu hồ sơ chưa có.",
      figures: "Lấy từ báo cáo tài chính hoặc sổ sách. Chưa có số nào thì để trống, lần sau điền tiếp.",
      awards: "Xem lại cho đúng, rồi đi tiếp. Phần này thường đã có sẵn.",
    },
    carried: "Những ô đã có chữ lấy từ báo cáo trước của đơn vị. Xin xem lại, sửa cho đúng lần này.",
    ofYear: (year: number) => `Năm ${year}`,
    ifAny: "(nếu có)",
    untick: "Bỏ dấu chọn nếu có dòng không đúng.",
    noAwards: "Chưa có khen thưởng nào. Nếu đã từng được khen, hãy bấm “Lưu và thêm khen thưởng”.",
    confirmed: "Đã được xác nhận",
    recorded: "Liên minh đã ghi nhận, chờ người thứ hai xác nhận",
    declared: "Tự khai, chưa được xác nhận",
    sendScan: "Gửi bản chụp quyết định để được xác nhận",
    addAward: "Lưu và thêm khen thưởng",
    nameHint: "Đúng như sẽ in trên bằng khen, kể cả dấu.",
    save: "Lưu và tiếp tục",
    later: "Lưu, để sau làm tiếp",
    notNumber: "Ghi bằng số. Ví dụ: 3.200 hoặc 3,2 tỷ",
    onlyTypo:
      "Hồ sơ đã nộp, nên tên chỉ sửa được dấu, chữ hoa và tối đa hai chữ cái; không sửa được chữ số, không thêm được ký hiệu. Nếu cần đề nghị cho người khác, hãy tạo hồ sơ mới.",
    nameMissing: "Điền tên, như sẽ in trên bằng. Ví dụ: Nguyễn Thị Hoa",
    tooLong: (most: number, now: number) => `Dài quá: tối đa ${most} ký tự, hiện có ${now}. Hãy rút gọn.`,
    doubtsTitle: "Xem lại những chỗ này",
    doubtsNext: "Đây là lưu ý, không ngăn ông/bà nộp hồ sơ.",
    notInForce: (cited: string) => `${cited} không còn hiệu lực.`,
    notInForceSince: (cited: string, until: string) => `${cited} đã hết hiệu lực sau ngày ${until}.`,
    instead: (number: string) => ` Văn bản thay thế: ${number}.`,
    otherDate: (cited: string, date: string) => `${cited} được ban hành ngày ${date}, không phải ngày đã ghi.`,
    twoDates: (cited: string, one: string, other: string) =>
      `${cited} được ghi hai ngày khác nhau: ${one} và ${other}.`,
    year: (written: string) => `“${written}” không phải là một năm: thừa một chữ số?`,
    smallSum: (written: string) => `“${written}” là số tiền rất nhỏ: có phải thiếu chữ “triệu”?`,
    hugeSum: (written: string) => `“${written}” là hàng chục nghìn tỷ: nếu là số lẻ, hãy dùng dấu phẩy.`,
    rise: (percent: string) => `tăng ${percent} %`,
    fall: (percent: string) => `giảm ${percent} %`,
    same: "không đổi",
    jump: (written: string) => `“${written}” khác nhau quá nhiều: có nhầm đơn vị không?`,
    beyond: (written: string) => `“${written}” là số rất lớn: có phải đã ghi bằng đồng?`,
    noShare: (written: string) => `“${written}”: cần ghi cả tổng số lao động, và số nữ không thể nhiều hơn tổng số.`,
  },
  en: {
    parts: {
      merit: "Merit line",
      text: "What was done",
      figures: "A few figures",
      awards: "Name and earlier awards",
    },
    step: (number: number, of: number) => `Part ${number} of ${of}`,
    leads: {
      text: "Answer briefly, in your own words. The achievement report and the submission letter are generated from these answers, if the dossier lacks them.",
      figures: "Take these from your accounts. Leave blank what you do not have yet, and fill it in later.",
      awards: "Check this and continue. Most of it is usually filled in already.",
    },
    carried: "The prefilled answers come from your last report. Please check and correct them.",
    ofYear: (year: number) => `${year}`,
    ifAny: "(if any)",
    untick: "Untick any line that is wrong.",
    noAwards: "There are none yet. To declare one, choose “Save and add an award”.",
    confirmed: "Confirmed",
    recorded: "Recorded by the alliance, awaiting a second person’s confirmation",
    declared: "Declared, not confirmed yet",
    sendScan: "Send a scan of the decision to have it confirmed",
    addAward: "Save and add an award",
    nameHint: "Exactly as it should be printed, including accents.",
    save: "Save and continue",
    later: "Save and continue later",
    notNumber: "Enter a number. For example: 3.200 or 3,2 tỷ",
    onlyTypo:
      "The dossier was submitted, so only accents, case and up to two letters of the name can change. No digit can change, and no symbol can be added. To nominate somebody else, start a new dossier.",
    nameMissing: "Enter the name as it should be printed. For example: Nguyễn Thị Hoa",
    tooLong: (most: number, now: number) =>
      `Too long: at most ${withCount(most, "character")}, now ${now}. Shorten it.`,
    doubtsTitle: "Please check these points",
    doubtsNext: "This is only advice; you can still submit.",
    notInForce: (cited: string) => `${cited} is not in force.`,
    notInForceSince: (cited: string, until: string) => `${cited} was in force until ${until} only.`,
    instead: (number: string) => ` It was replaced by ${number}.`,
    otherDate: (cited: string, date: string) => `${cited} is dated ${date}, not as written.`,
    twoDates: (cited: string, one: string, other: string) => `${cited} is given two dates: ${one} and ${other}.`,
    year: (written: string) => `“${written}” is not a year: is there an extra digit?`,
    smallSum: (written: string) => `“${written}” is a very small sum: is “triệu” missing?`,
    hugeSum: (written: string) => `“${written}” is tens of thousands of billions: for a decimal, use a comma.`,
    rise: (percent) => `up ${percent} %`,
    fall: (percent) => `down ${percent} %`,
    same: "unchanged",
    jump: (written: string) => `“${written}” differ greatly: is one in a different unit?`,
    beyond: (written: string) => `“${written}” is very large: was it typed in đồng?`,
    noShare: (written: string) =>
      `“${written}”: enter the total number of workers too; the number of women cannot exceed it.`,
  },
});

/** Formats the warning for a doubtful citation or figure. */
export function formatDoubt(doubt: Doubt, language: Language): string {
  const messages = describeMessages[language];
  if ("written" in doubt) {
    const sentences = {
      year: messages.year,
      "small-sum": messages.smallSum,
      "huge-sum": messages.hugeSum,
      jump: messages.jump,
      beyond: messages.beyond,
      "no-share": messages.noShare,
    };
    return sentences[doubt.problem.kind](doubt.written);
  }
  const { cited, problem } = doubt;
  switch (problem.kind) {
    case "other-date":
      return messages.otherDate(cited, formatShortDate(problem.date));
    case "two-dates":
      return messages.twoDates(cited, formatShortDate(problem.dates[0]), formatShortDate(problem.dates[1]));
    case "not-in-force": {
      const sentence =
        problem.until === undefined
          ? messages.notInForce(cited)
          : messages.notInForceSince(cited, formatShortDate(problem.until));
      return sentence + (problem.instead === undefined ? "" : messages.instead(problem.instead));
    }
  }
}

export function formatDetailError(error: DetailError, language: Language): string {
  const messages = describeMessages[language];
  if (error.kind === "unprintable") return unprintableError(error.text, language) ?? "";
  if (error.kind === "damaged") return formMessages[language].damagedName;
  if (error.kind === "too-long") return messages.tooLong(error.max, error.length);
  return error.kind === "missing" ? messages.nameMissing : messages.onlyTypo;
}
