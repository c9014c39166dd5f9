import type { Language } from "../../../schemas/primitives.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";
import { detailErrorSentence } from "../describe/describe.messages.ts";
import { dossierWords } from "../dossier.messages.ts";
import type { DetailField } from "../editing.rules.ts";
import { obstacleSentence, startWords } from "../start/start.messages.ts";
import type { PersonProblem } from "./check-people.rules.ts";

/** More people than that come as several lists. */
export const mostPeople = 1_000;

const { fields, nameOfIndividual } = dossierWords.vi;

/** What the file itself says. Like papers and mails it is Vietnamese, whatever the language of the page. */
export const peopleSheet = {
  fileName: "mau-danh-sach-de-nghi-khen-thuong.xlsx",
  list: "Danh sách",
  guide: "Hướng dẫn",
  heads: { ...fields, nomineeName: nameOfIndividual } satisfies Readonly<
    Record<DetailField, string>
  >,
  notes: [
    "Ghi vào trang “Danh sách”. Mỗi hàng là một người. Trang này không được đọc.",
    "Họ và tên: đúng như sẽ in trên bằng, kể cả dấu.",
    "Khen thưởng đã được nhận: để trống cũng được; khi đó hệ thống ghi những gì có trong sổ.",
    "Thêm cột khác, như số thứ tự, cũng được; các cột đó không được đọc.",
    "Ví dụ:",
  ],
  example: {
    nomineeName: "Nguyễn Thị Hoa",
    position: "Giám đốc HTX nông nghiệp Pô Kô",
    achievements: "22 năm làm việc trong hợp tác xã; doanh thu năm 2021 tăng 20 %.",
    earlierAwards: "Bằng khen của Chủ tịch, 2019, 178/QĐ-LMHTXVN ngày 08/5/2019",
  } satisfies Readonly<Record<DetailField, string>>,
};

/** Words of the pages on which many people are nominated by one spreadsheet. */
export const bySheetWords = catalogue({
  vi: {
    title: "Đề nghị cho nhiều người",
    lead: "Ghi mỗi người một hàng trong bảng Excel. Mỗi hàng thành một hồ sơ.",
    cannot: "Chưa lập được danh sách",
    download: "1. Tải mẫu",
    get: "Tải bảng mẫu",
    upload: "2. Gửi danh sách",
    uploadLead:
      "Nếu có ô cần sửa, trang sau chỉ đúng từng ô. Chưa có hồ sơ nào được lập ở bước này.",
    back: "Chọn hình thức khác",
    unread: {
      "too-large": `Danh sách quá dài: tối đa 4 MB và ${mostPeople} người. Chia thành nhiều tệp`,
      "no-heads": `Không thấy hàng tiêu đề ở trang tính đầu tiên: cần có các cột ${nameOfIndividual}; ${fields.position}; ${fields.achievements}, như trong mẫu`,
      empty: "Dưới hàng tiêu đề không có ai",
    },
    achievementsMissing: "Ghi thành tích của người này, ngắn gọn. Ví dụ: doanh thu tăng 20 %",
    nominated: "Đơn vị của ông/bà đã đề nghị cho người này trong đợt xét này; xóa hàng này",
    listedAbove: (row: number) => `Người này đã có ở hàng ${row}; xóa một hàng`,
    checked: (count: number) => `Danh sách có ${count} người`,
    checkedLead: "Không có ô nào sai. Chưa có hồ sơ nào được lập.",
    namesakes: "Có người trùng họ tên",
    namesakesNext: (names: string) =>
      `${names}. Nếu đó là một người, hãy bỏ bớt hàng trong bảng rồi gửi lại.`,
    first: (count: number) => `${count} người đầu tiên`,
    draft: (count: number) => `Lập ${count} hồ sơ`,
    draftNext: "Hồ sơ được lập và lưu lại, chưa gửi cho ai.",
    again: "Gửi bảng khác",
    staleTitle: "Có thay đổi từ lúc kiểm tra danh sách",
    staleNext: "Chưa có hồ sơ nào được lập. Hãy gửi lại tệp để xem ô nào cần sửa.",
    writing: "Đang làm hồ sơ",
    writingNext: (done: number, all: number) =>
      `Xong ${done} trên ${all} người. Trang này tự mở lại cho đến khi xong. Nếu ông/bà đóng trang, hãy mở lại để làm tiếp; không có gì bị làm hai lần.`,
    look: "Xem đã đến đâu",
    drafted: (count: number) => `Đã lập ${count} hồ sơ`,
    draftedLead: "Chưa gửi cho ai. Muốn sửa hồ sơ của ai, bấm vào tên người đó.",
    papersFirst: (papers: string) =>
      `Trước khi nộp, gửi một lần những giấy tờ dùng chung cho mọi người: ${papers}.`,
    sendPapers: "Gửi giấy tờ dùng chung",
    papers: "Xem lại giấy tờ dùng chung",
    submit: (count: number) => `Nộp cả ${count} hồ sơ`,
    submitNext:
      "Giấy tờ dùng chung được đưa vào hồ sơ của từng người; người nào đã có giấy tờ riêng thì giữ nguyên. Nộp rồi thì hồ sơ không sửa được cho tới khi có người trả lại hoặc ông/bà rút về.",
    submitted: (count: number) => `Đã nộp ${count} hồ sơ`,
    submittedLead:
      "Từ đây mỗi hồ sơ đi riêng. Khi có kết quả hoặc cần bổ sung, ông/bà nhận được thư.",
    left: (count: number) => `${count} hồ sơ chưa nộp được`,
    leftNext: "Những hồ sơ này được giữ nguyên. Bấm vào tên để xem lý do và nộp riêng.",
    people: "Những người trong danh sách",
    state: "Hồ sơ",
    mine: "Về hồ sơ của tôi",
  },
  en: {
    title: "Nominate many people",
    lead: "Give each person a row of a spreadsheet. Each row becomes a dossier.",
    cannot: "A list cannot be sent now",
    download: "1. Download the form",
    get: "Download the empty sheet",
    upload: "2. Send the list",
    uploadLead: "If cells need a correction, the next page names each. No dossier is made yet.",
    back: "Choose another award",
    unread: {
      "too-large": `The list is too long: at most 4 MB and ${mostPeople} people. Send several files`,
      "no-heads": `The first sheet has no row of headings: it needs the columns ${nameOfIndividual}; ${fields.position}; ${fields.achievements}, as the empty sheet has them`,
      empty: "There is nobody below the headings",
    },
    achievementsMissing: "Say what this person achieved, in short. For example: turnover rose 20 %",
    nominated: "Your organisation has nominated this person in this season; remove the row",
    listedAbove: (row) => `Row ${row} has this person already; remove one of them`,
    checked: (count) => `${count} people are on the list`,
    checkedLead: "No cell is wrong. No dossier has been made yet.",
    namesakes: "Some people share a name",
    namesakesNext: (names) =>
      `${names}. If it is one person, remove the row that is too many and send the sheet again.`,
    first: (count) => `The first ${count} people`,
    draft: (count) => `Make ${count} dossiers`,
    draftNext: "The dossiers are made and kept, and sent to nobody yet.",
    again: "Send another sheet",
    staleTitle: "Something has changed since the list was checked",
    staleNext: "No dossier was made. Send the file again to see which cells need a correction.",
    writing: "Working on the dossiers",
    writingNext: (done, all) =>
      `${done} of ${all} people are done. This page opens again until it is through. If you close it, open it again to go on; nothing is done twice.`,
    look: "See how far it is",
    drafted: (count) => `${count} dossiers were made`,
    draftedLead: "None was sent yet. To change somebody’s dossier, press the name.",
    papersFirst: (papers) =>
      `Before you submit, send the papers that stand for all of them, once: ${papers}.`,
    sendPapers: "Send the papers for all",
    papers: "See the papers for all",
    submit: (count) => `Submit all ${count} dossiers`,
    submitNext:
      "The papers for all are put into each dossier; whoever has own papers keeps them. After this a dossier stays as it is until it is returned or you withdraw it.",
    submitted: (count) => `${count} dossiers were submitted`,
    submittedLead:
      "From here on each goes its own way. A mail tells you the result or what is missing.",
    left: (count) => `${count} could not be submitted`,
    leftNext: "These dossiers are kept. Press a name to see why, and submit it alone.",
    people: "The people of the list",
    state: "Dossier",
    mine: "My nominations",
  },
});

/** What would be right in a cell. */
export const personProblemSentence = (problem: PersonProblem, language: Language): string => {
  const words = bySheetWords[language];
  if (problem.kind === "missing" || problem.kind === "too-long")
    return detailErrorSentence(problem, language);
  if (problem.kind === "position-missing") return startWords[language].positionMissing;
  if (problem.kind === "achievements-missing") return words.achievementsMissing;
  if (problem.kind === "nominated-already") return words.nominated;
  if (problem.kind === "listed-above") return words.listedAbove(problem.row);
  return obstacleSentence(problem, language);
};
