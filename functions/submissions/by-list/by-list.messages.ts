import { formMessages } from "#functions/platform/forms/form.messages.ts";
import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import { type AwardCode, shortAwardName } from "#schemas/catalogue/awards.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import type { Language } from "#schemas/primitives.ts";
import { maxSubmissionEntries } from "#schemas/submissions/province-submission.ts";
import { withCount } from "#schemas/values/plural.ts";

export const maxNameChars = 120;
/** What a nominee can store of a collective's name, and of an outsider's post with her employer. */
export const maxLongNameChars = 200;

/** What a line has instead of a unit, if its nominee belongs to none in the registry. */
export const outsiderMarks = { individual: "Cá nhân ngoài danh bạ", collective: "Tập thể ngoài danh bạ" };

/** The template's texts, which are Vietnamese like the decision. */
export const listSheetText = {
  fileName: "mau-danh-sach-khen-thuong.xlsx",
  list: "Danh sách",
  guide: "Hướng dẫn",
  tab: (name: string) => `Tên trang tính: ${name}`,
  heads: { name: "Tên tập thể, cá nhân", unit: "Đơn vị", position: "Chức vụ", merit: "Thành tích" },
  notes: [
    "Mỗi hàng một tên. Tập thể: chỉ cần ghi tên đơn vị. Tổ, đội, phòng: ghi thêm đơn vị vào cột “Đơn vị”.",
    "Cá nhân: ghi họ và tên, đơn vị và chức vụ. Cột “Ông/Bà” để trống cũng được.",
    "Thành tích là một câu in trên văn bản. Nếu bỏ trống, hệ thống in câu chung.",
  ],
  examples: [
    ["HTX Nông nghiệp Hương Sen", "", "", "Dẫn đầu về liên kết tiêu thụ nông sản", ""],
    ["Lê Văn An", "HTX Nông nghiệp Hương Sen", "Giám đốc", "", "Ông"],
  ],
} as const;

const exampleLine = "Lê Văn An; HTX Nông nghiệp Hương Sen; Giám đốc; Dẫn đầu về liên kết tiêu thụ nông sản";

export const byListMessages = defineMessages({
  vi: {
    title: "Tặng giấy khen theo danh sách",
    lead: "Gõ vài dòng hoặc tải lên một bảng tính. Hệ thống soạn quyết định và các giấy khen để in, ký và đóng dấu.",
    lines: "Danh sách, mỗi dòng một tên",
    linesHint: `Tập thể: Tên đơn vị; Thành tích. Cá nhân: Họ và tên; Đơn vị; Chức vụ; Thành tích. Có thể bỏ trống thành tích. Ví dụ: “${exampleLine}”`,
    orFile: "Hoặc chọn một bảng tính",
    fileReplaces: "Tệp được dùng thay cho các dòng ở trên.",
    optionalFields: "Thành tích chung, tiền thưởng và căn cứ (không bắt buộc)",
    sharedMerit: "Thành tích chung",
    sharedMeritHint:
      "In ở Điều 1 của quyết định, và trên giấy khen của những tên không ghi thành tích riêng. Ví dụ: Đã có thành tích xuất sắc tại Hội chợ năm 2022",
    template: "Tải bảng tính mẫu",
    noList: "Xin gõ danh sách hoặc chọn một bảng tính",
    wrongLines: "Sửa ở đây theo bảng ở đầu trang, hoặc sửa tệp rồi tải lên lại",
    correctLines: "Sửa ngay trong danh sách ở dưới, rồi bấm soạn lần nữa.",
    outsiders: { ...outsiderMarks, both: "Tập thể và cá nhân ngoài danh bạ" },
    outsiderHint: "Văn bản in đúng tên, chức vụ và nơi công tác như đã ghi",
    merged: (name: string) => `${name} đã sáp nhập vào đơn vị này`,
    replaces: "Bản này thay cho bản đã soạn. Bản ký nào đã tải lên thì phải tải lên lại.",
    checkNotes: "Xin xem lưu ý ở trên và đối chiếu các dòng đã đọc được, rồi bấm soạn lần nữa.",
    dateTooEarly: (year: number) => `Ngày của văn bản không được trước năm ${year} của đợt xét`,
    line: (number: number) => `Dòng ${number}`,
    longLine: (number: number) => `Dòng ${number} dài hơn 32.767 ký tự. Xin rút gọn, và ghi mỗi tên một dòng`,
    remarks: {
      title: "Ghi chú trong bảng tính",
      hint: "Văn bản chưa được soạn. Xin trả lời từng ghi chú, rồi bấm soạn lần nữa.",
      missing: (remark: string) => `Xin trả lời ghi chú “${remark}”`,
      quote: (text: string) => `Bảng ghi: “${text}”`,
      shared: (count: number) => `${count} dòng có ghi chú cùng loại`,
      sharedHint: "Nếu chỉ bỏ vài dòng, xóa các dòng đó trong danh sách ở dưới, rồi chọn vẫn tặng.",
      general: "Ghi chú chung",
      keep: "Vẫn tặng",
      drop: "Không tặng",
      keepAll: (count: number) => `Vẫn tặng cả ${count} dòng`,
      dropAll: (count: number) => `Không tặng cả ${count} dòng`,
      footnote: "Tôi đã đối chiếu danh sách với ghi chú chung này",
    },
    unread: {
      "too-large": `Danh sách quá dài: tối đa 4 MB và ${maxSubmissionEntries} tên. Chia thành nhiều văn bản`,
      "too-many": `Danh sách có hơn ${maxSubmissionEntries} tên. Chia thành nhiều văn bản`,
      empty: "Dưới hàng tiêu đề không có tên nào",
    },
    problems: {
      "unknown-unit": "Danh bạ của tỉnh không có đơn vị này. Ghi đúng tên hoặc mã số của đơn vị",
      "no-unit": `Danh bạ của tỉnh không có đơn vị này. Nếu đây là cá nhân, ghi thêm chức vụ, và đơn vị hoặc chữ “${outsiderMarks.individual}”`,
      "no-name": "Ghi tên tập thể hoặc họ và tên cá nhân",
      "two-units": "Dòng này ghi hai đơn vị khác nhau. Chỉ giữ một đơn vị",
      "own-alliance": "Liên minh không tự tặng giấy khen cho mình. Nếu khen một phòng, ban, ghi tên phòng, ban đó",
      "not-an-outsider": "Danh bạ của tỉnh có đơn vị này. Xóa chữ “Tập thể ngoài danh bạ”",
      "collective-post":
        "Tập thể không có chức vụ. Xóa chữ này, hoặc chuyển sang phần thành tích: Tên; Đơn vị; ; Thành tích",
      "two-posts": "Dòng này ghi chức vụ ở hai chỗ. Ghi theo thứ tự: Họ và tên; Đơn vị; Chức vụ; Thành tích",
      "not-a-merit": "Đây là địa chỉ, tên riêng hoặc số tiền, không phải thành tích. Xin xóa, hoặc viết thành một câu",
      ditto: spreadsheetMessages.vi.problems.ditto,
      "ambiguous-unit":
        "Có nhiều đơn vị trùng tên này. Thay tên bằng mã số đăng ký, hoặc bằng ô “Mã” của đơn vị trong bảng tính danh bạ",
      "name-length": `Ghi họ và tên, tối đa ${maxNameChars} ký tự`,
      garbled: formMessages.vi.damagedName,
      "not-a-name": spreadsheetMessages.vi.problems["not-a-name"],
      unnumbered: spreadsheetMessages.vi.problems.unnumbered,
      "no-position": `Ghi chức vụ của cá nhân, tối đa ${maxNameChars} ký tự`,
      "long-merit": `Câu thành tích dài quá ${maxMeritChars} ký tự. Xin rút gọn`,
      unprintable: "Có ký tự không in được, như biểu tượng cảm xúc. Xin xóa",
      "which-person":
        "Đơn vị đã có người trùng họ tên này; người mới phải có chức vụ khác. Để nói rõ là ai, ghi thêm sau họ tên một trong các chữ:",
      "open-dossier":
        "Tên này có hồ sơ đề nghị giấy khen chưa thẩm định xong hoặc đang tạm dừng. Xin giải quyết hồ sơ đó trước, hoặc xóa dòng này",
      repeated: "Tên này đã có ở trên. Xin xóa một dòng",
      "not-for-collective": "Hình thức này chỉ tặng cho cá nhân",
      "not-for-individual": "Hình thức này chỉ tặng cho tập thể",
      "members-only": "Cờ thi đua này chỉ tặng cho đơn vị thành viên có trong danh bạ",
      "proposed-before": "Xin xóa dòng này",
      "same-name": "Nếu đúng là người đó, xin xóa dòng này. Nếu không, ghi thêm sau họ tên:",
      "bloc-decides": "Xin xóa dòng này, và trình theo kết quả của khối",
    },
  },
  en: {
    title: "Grant commendations by list",
    lead: "Type a few lines or upload a spreadsheet. The decision and the certificates are drawn for you to print, sign and seal.",
    lines: "The list, one name a line",
    linesHint: `A collective: Unit; Merit. A person: Full name; Unit; Position; Merit. The merit may be left out. For example: “${exampleLine}”`,
    orFile: "Or choose a spreadsheet",
    fileReplaces: "The file is used instead of the lines above.",
    optionalFields: "Shared merit, prize money and legal basis (optional)",
    sharedMerit: "Shared merit",
    sharedMeritHint:
      "Printed in the decision’s first article, and on the certificate of each name without its own. For example: Đã có thành tích xuất sắc tại Hội chợ năm 2022",
    template: "Download the template",
    noList: "Type the list or choose a spreadsheet",
    wrongLines: "Make the table’s corrections here, or correct the file and upload it again",
    correctLines: "Correct them in the list below, then draw again.",
    outsiders: {
      individual: "A person outside the registry",
      collective: "A collective outside the registry",
      both: "A collective and people outside the registry",
    },
    outsiderHint: "The papers print the name, position and employer as they are written",
    merged: (name) => `${name} has merged into this unit`,
    replaces: "This replaces the paper that you are drawing again. Its signed copy must be uploaded again.",
    checkNotes: "Read the notes above and check the lines that were read, then draw again.",
    dateTooEarly: (year) => `The paper must not be dated before ${year}, the season’s year`,
    line: (number) => `Line ${number}`,
    longLine: (number) => `Line ${number} has more than 32,767 characters. Shorten it, and give each name a line`,
    remarks: {
      title: "The sheet’s remarks",
      hint: "The paper is not drawn yet. Answer each remark, then draw again.",
      missing: (remark) => `Answer the remark “${remark}”`,
      quote: (text) => `The sheet says: “${text}”`,
      shared: (count) => `${withCount(count, "line")} with like remarks`,
      sharedHint: "To leave out only some, delete them from the list below, and commend the rest.",
      general: "A general note",
      keep: "Still commend",
      drop: "Do not commend",
      keepAll: (count) => `Still commend all ${count}`,
      dropAll: (count) => `Commend none of the ${count}`,
      footnote: "I have checked the list against this general note",
    },
    unread: {
      "too-large": `The list is too long: at most 4 MB and ${maxSubmissionEntries} names. Split it into several papers`,
      "too-many": `The list has more than ${maxSubmissionEntries} names. Split it into several papers`,
      empty: "There are no names below the header",
    },
    problems: {
      "unknown-unit": "The province’s registry has no such unit. Enter its name or number",
      "no-unit": `The province’s registry has no such unit. For a person, add the position, and the unit or “${outsiderMarks.individual}”`,
      "no-name": "Enter the collective’s or the person’s name",
      "two-units": "The line names two units. Keep one",
      "own-alliance": "The alliance does not commend itself. For one of its departments, enter that name",
      "not-an-outsider": "The province’s registry has this unit. Remove “Tập thể ngoài danh bạ”",
      "collective-post": "A collective has no position. Remove this, or make it the merit: Name; Unit; ; Merit",
      "two-posts": "The line has a position in two places. Use this order: Full name; Unit; Position; Merit",
      "not-a-merit": "This is an address, a name or an amount, not a merit. Remove it, or write a sentence",
      ditto: spreadsheetMessages.en.problems.ditto,
      "ambiguous-unit":
        "Several units have this name. Enter the registration number instead, or the unit’s “Mã” from the registry’s spreadsheet",
      "name-length": `Enter the full name, in at most ${maxNameChars} characters`,
      garbled: formMessages.en.damagedName,
      "not-a-name": spreadsheetMessages.en.problems["not-a-name"],
      unnumbered: spreadsheetMessages.en.problems.unnumbered,
      "no-position": `Enter the person’s position, in at most ${maxNameChars} characters`,
      "long-merit": `The merit line has more than ${maxMeritChars} characters. Shorten it`,
      unprintable: "A character, such as an emoji, cannot be printed. Remove it",
      "which-person":
        "The unit already has people of this name; a new one needs another position. To say who is meant, add one of these after the name:",
      "open-dossier":
        "This name has a dossier for a commendation that is being appraised or on hold. Settle that first, or remove this line",
      repeated: "This name is already listed above. Remove one line",
      "not-for-collective": "This award is only for individuals",
      "not-for-individual": "This award is only for collectives",
      "members-only": "This flag is only for member units in the registry",
      "proposed-before": "Remove this line",
      "same-name": "If it is that person, remove this line. If not, add after the name:",
      "bloc-decides": "Remove this line, and propose the bloc’s result",
    },
  },
});

/** What the same page says instead when its list is proposed to another body. */
const proposalListMessages = defineMessages({
  vi: {
    title: (award: string) => `Lập tờ trình theo danh sách: ${award}`,
    lead: "Hồ sơ của từng tên là bản giấy: ông/bà tự kiểm tra và gửi kèm tờ trình. Hệ thống chỉ soạn tờ trình và đối chiếu các tên với sổ khen thưởng.",
    optionalFields: "Thành tích chung (không bắt buộc)",
    sharedMeritHint: "In cho những tên không ghi thành tích riêng.",
    remarks: {
      sharedHint: "Nếu chỉ bỏ vài dòng, xóa các dòng đó trong danh sách ở dưới, rồi chọn vẫn trình.",
      keep: "Vẫn trình",
      drop: "Không trình",
      keepAll: (count: number) => `Vẫn trình cả ${count} dòng`,
      dropAll: (count: number) => `Không trình cả ${count} dòng`,
    },
  },
  en: {
    title: (award) => `New submission by list: ${award}`,
    lead: "The dossiers are on paper: you check them, and send them with the submission. The system only draws it, and compares the names with the register.",
    optionalFields: "Shared merit (optional)",
    sharedMeritHint: "Printed for each name without a merit of its own.",
    remarks: {
      sharedHint: "To leave out only some, delete them from the list below, and propose the rest.",
      keep: "Still propose",
      drop: "Do not propose",
      keepAll: (count) => `Still propose all ${count}`,
      dropAll: (count) => `Propose none of the ${count}`,
    },
  },
});

export type ListMessages = (typeof byListMessages)["vi"];

export function getListMessages(language: Language, award: AwardCode): ListMessages {
  const messages = byListMessages[language];
  if (award === "COMMENDATION") return messages;
  const { title, remarks, ...texts } = proposalListMessages[language];
  return {
    ...messages,
    ...texts,
    title: title(shortAwardName(award)[language]),
    remarks: { ...messages.remarks, ...remarks },
  };
}
