import type { Language } from "../../../schemas/primitives.ts";
import { shortDate } from "../../../schemas/values/dates.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";
import type { DetailError } from "./details.rules.ts";
import type { Doubt } from "./doubts.rules.ts";

/** Words of the form for the text of a nomination. */
export const describeWords = catalogue({
  vi: {
    parts: {
      text: "Kể việc đã làm",
      figures: "Vài con số",
      awards: "Tên và khen thưởng đã có",
    },
    step: (number: number, of: number) => `Phần ${number} trong ${of}`,
    leads: {
      text: "Trả lời ngắn, bằng lời của mình. Từ những câu này, hệ thống tự soạn báo cáo thành tích và tờ trình.",
      figures:
        "Lấy từ báo cáo tài chính hoặc sổ sách. Chưa có số nào thì để trống, lần sau điền tiếp.",
      awards: "Xem lại cho đúng, rồi đi tiếp. Phần này thường đã có sẵn.",
    },
    carried:
      "Những ô đã có chữ lấy từ báo cáo trước của đơn vị. Xin xem lại, sửa cho đúng lần này.",
    ofYear: (year: number) => `Năm ${year}`,
    ifAny: "(nếu có)",
    known: "Hệ thống đã biết",
    knownHint: "Bỏ dấu chọn nếu có dòng không đúng.",
    otherAwards: "Khen thưởng khác",
    nameHint: "Đúng như sẽ in trên bằng khen, kể cả dấu.",
    nameFixed:
      "Tên không sửa được sau khi đã nộp. Nếu cần đề nghị cho người khác, hãy tạo hồ sơ mới.",
    positionHint: "Ví dụ: Giám đốc HTX nông nghiệp Pô Kô",
    earlierHint:
      "Mỗi dòng một hình thức: tên, năm, số quyết định. Ví dụ: Bằng khen của Chủ tịch, 2019, 178/QĐ-LMHTXVN ngày 08/5/2019. Chưa có thì để trống.",
    elsewhereTitle: "Phần này vừa được sửa ở nơi khác",
    elsewhere:
      "Những gì ông/bà vừa ghi vẫn còn dưới đây nhưng chưa được lưu. Xin xem bản kia trước; bấm Lưu lần nữa thì bản của ông/bà thay bản kia.",
    elsewhereSee: "Xem bản đang lưu (mở trang mới)",
    save: "Lưu và tiếp tục",
    later: "Lưu, để sau làm tiếp",
    notNumber: "Ghi bằng số. Ví dụ: 3.200 hoặc 3,2 tỷ",
    nameMissing: "Điền tên, như sẽ in trên bằng. Ví dụ: Nguyễn Thị Hoa",
    tooLong: (most: number, now: number) =>
      `Dài quá: tối đa ${most} chữ cái, hiện có ${now}. Hãy rút gọn.`,
    doubtsTitle: "Xem lại những chỗ này",
    doubtsNext: "Đây là lưu ý, không ngăn ông/bà nộp hồ sơ.",
    notInForce: (cited: string) => `${cited} không còn hiệu lực.`,
    notInForceSince: (cited: string, until: string) =>
      `${cited} đã hết hiệu lực sau ngày ${until}.`,
    instead: (number: string) => ` Văn bản thay thế: ${number}.`,
    otherDate: (cited: string, date: string) =>
      `${cited} được ban hành ngày ${date}, không phải ngày đã ghi.`,
    twoDates: (cited: string, one: string, other: string) =>
      `${cited} được ghi hai ngày khác nhau: ${one} và ${other}.`,
    year: (written: string) => `“${written}” không phải là một năm: thừa một chữ số?`,
    smallSum: (written: string) => `“${written}” là số tiền rất nhỏ: có phải thiếu chữ “triệu”?`,
    hugeSum: (written: string) =>
      `“${written}” là hàng chục nghìn tỷ: nếu là số lẻ, hãy dùng dấu phẩy.`,
    rise: (percent: string) => `tăng ${percent} %`,
    fall: (percent: string) => `giảm ${percent} %`,
    same: "không đổi",
    jump: (written: string) => `“${written}” khác nhau quá nhiều: có nhầm đơn vị không?`,
    beyond: (written: string) => `“${written}” là số rất lớn: có phải đã ghi bằng đồng?`,
    noShare: (written: string) =>
      `“${written}”: cần ghi cả tổng số lao động, và số nữ không thể nhiều hơn tổng số.`,
  },
  en: {
    parts: {
      text: "What was done",
      figures: "A few figures",
      awards: "Name and earlier awards",
    },
    step: (number: number, of: number) => `Part ${number} of ${of}`,
    leads: {
      text: "Answer briefly, in your own words. The achievement report and the submission letter are made of these answers.",
      figures: "From the accounts. Leave empty what you do not have yet, and fill it in later.",
      awards: "Look it over and go on. Most of it is usually there.",
    },
    carried: "What is filled in already comes from your last report. Look it over, and correct it.",
    ofYear: (year: number) => `${year}`,
    ifAny: "(if any)",
    known: "Already on record",
    knownHint: "Take the tick off any line that is wrong.",
    otherAwards: "Other awards",
    nameHint: "Exactly as it shall be printed, accents included.",
    nameFixed:
      "The name cannot change once submitted. To nominate somebody else, start a new dossier.",
    positionHint: "For example: Director of the Pô Kô cooperative",
    earlierHint:
      "One a line: name, year, number of the decision. For example: Certificate of Merit, 2019, 178/QĐ-LMHTXVN of 08/5/2019. Leave empty if there is none.",
    elsewhereTitle: "This part has just been changed elsewhere",
    elsewhere:
      "What you typed is still below, and has not been kept. Look at the other text first; if you save once more, yours takes its place.",
    elsewhereSee: "See what is kept (opens a new page)",
    save: "Save and go on",
    later: "Save, and go on later",
    notNumber: "Give a number. For example: 3.200 or 3,2 tỷ",
    nameMissing: "Give the name as it shall be printed. For example: Nguyễn Thị Hoa",
    tooLong: (most: number, now: number) =>
      `Too long: at most ${most} letters, now ${now}. Shorten it.`,
    doubtsTitle: "Look again at these places",
    doubtsNext: "This is advice; it does not keep you from submitting.",
    notInForce: (cited: string) => `${cited} is not in force.`,
    notInForceSince: (cited: string, until: string) => `${cited} was in force until ${until} only.`,
    instead: (number: string) => ` It was replaced by ${number}.`,
    otherDate: (cited: string, date: string) => `${cited} is dated ${date}, not as written.`,
    twoDates: (cited: string, one: string, other: string) =>
      `${cited} is given two dates: ${one} and ${other}.`,
    year: (written: string) => `“${written}” is no year: one digit too many?`,
    smallSum: (written: string) => `“${written}” is a very small sum: is “triệu” missing?`,
    hugeSum: (written: string) =>
      `“${written}” is tens of thousands of billions: for a decimal, use a comma.`,
    rise: (percent) => `up ${percent} %`,
    fall: (percent) => `down ${percent} %`,
    same: "unchanged",
    jump: (written: string) => `“${written}” differ very much: is one in another unit?`,
    beyond: (written: string) => `“${written}” is very large: was it typed in đồng?`,
    noShare: (written: string) =>
      `“${written}”: give the number of all workers, too; there cannot be more women than that.`,
  },
});

/** What to look at again, and why. */
export const doubtSentence = (doubt: Doubt, language: Language): string => {
  const words = describeWords[language];
  if ("written" in doubt) {
    const sentences = {
      year: words.year,
      "small-sum": words.smallSum,
      "huge-sum": words.hugeSum,
      jump: words.jump,
      beyond: words.beyond,
      "no-share": words.noShare,
    };
    return sentences[doubt.problem.kind](doubt.written);
  }
  const { cited, problem } = doubt;
  switch (problem.kind) {
    case "other-date":
      return words.otherDate(cited, shortDate(problem.date));
    case "two-dates":
      return words.twoDates(cited, shortDate(problem.dates[0]), shortDate(problem.dates[1]));
    case "not-in-force": {
      const said =
        problem.until === undefined
          ? words.notInForce(cited)
          : words.notInForceSince(cited, shortDate(problem.until));
      return said + (problem.instead === undefined ? "" : words.instead(problem.instead));
    }
  }
};

/** What is wrong with a field, and an example of right. */
export const detailErrorSentence = (error: DetailError, language: Language): string => {
  const words = describeWords[language];
  return error.kind === "missing" ? words.nameMissing : words.tooLong(error.most, error.now);
};
