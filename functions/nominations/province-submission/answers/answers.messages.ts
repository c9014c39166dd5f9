import type { LegalWarning } from "../../../../schemas/submissions/province-submission.ts";
import { defineMessages } from "../../../platform/messages/catalogue.ts";

/** Messages about what follows a sent proposal: its bundle and the grantor's answers. */
export const answerMessages = defineMessages({
  vi: {
    sent: (at: string, addressee: string) =>
      `Hệ thống ghi nhận lúc ${at}. Hệ thống không tự chuyển văn bản: xin gửi bộ hồ sơ dưới đây tới ${addressee}.`,
    bundle: "Bộ hồ sơ",
    bundleLead:
      "Tệp ZIP gồm tờ trình, biên bản và hồ sơ của từng tập thể, cá nhân. Bộ hồ sơ lớn được chia thành nhiều phần.",
    unsignedTitle: "Chưa có biên bản đã ký của khối",
    unsigned:
      "Khối trưởng hoặc ông/bà cần gửi bản đã ký trước khi đóng gói. Nếu không, bộ hồ sơ chỉ có biên bản chưa ký, và không đóng gói lại được.",
    pack: "Đóng gói bộ hồ sơ",
    packNext: (part: number) => `Đóng gói phần ${part}`,
    part: (part: number) => `Bộ hồ sơ, phần ${part} (ZIP)`,
    whole: "Bộ hồ sơ (ZIP)",
    incomplete: "Bộ hồ sơ còn phần chưa đóng gói.",
    answer: (number: string, date: string) => `Văn bản số ${number} ngày ${date}`,
    summary: (granted: number, refused: number) =>
      `${granted} được khen thưởng, ${refused} không được khen thưởng`,
    notGranted: "không được khen thưởng",
    recordedBy: (issuer: string, name: string) => `Của ${issuer}. Người ghi nhận: ${name}.`,
    secondPerson:
      "Khen thưởng đã vào lịch sử của từng đơn vị, và được tính khi xét điều kiện sau khi người thứ hai xác nhận.",
    answers: "Trả lời đã ghi nhận",
    record: "Ghi nhận trả lời",
    left: (count: number) => `Còn ${count} tên chưa có trả lời. Mỗi văn bản trả lời ghi một lần.`,
    scan: "1. Tải lên văn bản trả lời",
    scanLead: "Tệp PDF, hoặc ảnh chụp tất cả các trang.",
    scanAct: "Tải lên văn bản",
    noScan: "Chưa có văn bản trả lời. Xin tải lên tệp PDF hoặc ảnh chụp trước khi ghi nhận",
    notAScan: "Tệp Word không phải bản đã ký. Xin bỏ tệp này, rồi tải lên PDF hoặc ảnh",
    facts: "2. Ghi theo văn bản",
    number: "Số văn bản",
    numberHint: "Ghi đủ số và ký hiệu, ví dụ: 614/QĐ-UBND",
    numberError: "Ghi số văn bản, ví dụ: 614/QĐ-UBND",
    numberTaken: "Văn bản mang số này đã được ghi nhận cho tờ trình. Xin xem lại số",
    date: "Ngày của văn bản",
    issuer: "Cơ quan hoặc người ban hành",
    granted: "Được khen thưởng",
    grantedHint:
      "Tên không được đánh dấu vẫn chờ văn bản khác. Nếu văn bản có tên ngoài tờ trình, xin khai ở trang “Khen thưởng trước đây” của đơn vị đó.",
    refused: "Không được khen thưởng",
    otherAward: "Được tặng hình thức khác với đề nghị",
    nobody: "Xin đánh dấu ít nhất một tên được hoặc không được khen thưởng",
    notProposed: "Có tên không thuộc tờ trình này. Chỉ ghi nhận được những tên đã trình",
    answered: (name: string) => `“${name}” đã có trả lời ở một văn bản khác`,
    both: (name: string) => `“${name}” được đánh dấu ở cả hai danh sách. Xin bỏ một`,
    proposedFor: (name: string, award: string) => `${name}, được trình ${award}`,
    notTicked: (name: string) => `Xin đánh dấu “${name}” là được khen thưởng, hoặc bỏ chọn ở đây`,
    consequence: "Xin đối chiếu kỹ: hệ thống báo kết quả cho từng đơn vị.",
    act: "Ghi nhận trả lời",
    repeated: {
      title: "Có tên trùng với một quyết định giấy khen khác cùng năm",
      line: (name: string, number: string, date: string) =>
        `${name}: đã có tên trong quyết định số ${number} ngày ${date}.`,
      next: "Nếu là cùng một thành tích, xin soạn lại và bỏ tên đó trước khi trình ký. Nếu là thành tích khác hoặc người khác, ông/bà vẫn gửi được quyết định.",
    },
    warningsTitle: "Xin kiểm tra điều kiện trước khi trình",
    warningsLead:
      "Hệ thống chỉ biết những khen thưởng đã được ghi nhận, và Luật còn có căn cứ khác. Ông/bà vẫn gửi được tờ trình.",
    warnings: {
      "not-bloc-leader": "chưa được khối thi đua bình xét là đơn vị dẫn đầu (Điều 26)",
      "no-leading-flag": "chưa thấy cờ dẫn đầu cụm, khối thi đua của cùng năm (Điều 25)",
      "no-previous-award": "chưa thấy khen thưởng ở mức liền kề trước đó (Điều 42–44, 73)",
      "too-soon": "chưa đủ 5 năm kể từ khen thưởng ở mức liền kề (Điều 42–44, 73)",
      "too-young": "theo danh bạ, đơn vị chưa đủ 10 năm hoạt động (Điều 44)",
    } satisfies Record<LegalWarning, string>,
    wrongAddressee:
      "Liên minh HTX tỉnh không trực tiếp trình Thủ tướng Chính phủ hoặc Chủ tịch nước, mà qua Chủ tịch Ủy ban nhân dân tỉnh (Điều 83).",
    nationalAddressee:
      "Xin kiểm tra Liên minh còn được trình trực tiếp hay phải qua cơ quan khác (Điều 83).",
    noMinutes: "Hồ sơ cần biên bản xét khen thưởng; xin tải lên ở mục 3 (Điều 84).",
    opinion:
      "Khen thưởng cấp Nhà nước còn cần ý kiến của cơ quan trung ương hoặc của tỉnh có liên quan (Điều 84).",
  },
  en: {
    sent: (at, addressee) =>
      `Recorded at ${at}. The system does not deliver it: send the bundle below to ${addressee}.`,
    bundle: "Bundle",
    bundleLead:
      "A ZIP file with the submission, the minutes and every dossier. A large bundle comes in parts.",
    unsignedTitle: "A bloc’s signed minutes are missing",
    unsigned:
      "The bloc’s leader or you should upload them before the bundle is packed. Otherwise it has only the unsigned minutes, and cannot be packed again.",
    pack: "Pack the bundle",
    packNext: (part) => `Pack part ${part}`,
    part: (part) => `Bundle, part ${part} (ZIP)`,
    whole: "Bundle (ZIP)",
    incomplete: "Part of the bundle is not packed yet.",
    answer: (number, date) => `Document ${number} of ${date}`,
    summary: (granted, refused) => `${granted} granted, ${refused} not granted`,
    notGranted: "not granted",
    recordedBy: (issuer, name) => `Issued by ${issuer}. Recorded by ${name}.`,
    secondPerson:
      "The awards are in each unit’s history, and count for eligibility once a second person has confirmed them.",
    answers: "Recorded answers",
    record: "Record an answer",
    left: (count) => `Names without an answer: ${count}. Record each answering document once.`,
    scan: "1. Upload the answer",
    scanLead: "A PDF, or photographs of every page.",
    scanAct: "Upload the document",
    noScan: "Upload the answer as a PDF or photos before recording it",
    notAScan: "A Word file is not a signed document. Remove it, and upload a PDF or photos",
    facts: "2. Enter what it says",
    number: "Number",
    numberHint: "With its code, for example: 614/QĐ-UBND",
    numberError: "Enter the document’s number, for example: 614/QĐ-UBND",
    numberTaken: "A document with this number is already recorded for this submission",
    date: "Date of the document",
    issuer: "Issued by",
    granted: "Granted",
    grantedHint:
      "Unticked names wait for another document. Enter a name that is not in the submission on its unit’s page of earlier awards.",
    refused: "Not granted",
    otherAward: "Granted another award than proposed",
    nobody: "Tick at least one name as granted or not granted",
    notProposed: "A name is not in this submission. Only those who were proposed can be recorded",
    answered: (name) => `“${name}” already has an answer in another document`,
    both: (name) => `“${name}” is ticked in both lists. Untick one`,
    proposedFor: (name, award) => `${name}, proposed for: ${award}`,
    notTicked: (name) => `Tick “${name}” as granted, or clear this choice`,
    consequence: "Compare carefully: each unit is told its result.",
    act: "Record the answer",
    repeated: {
      title: "Another commendation decision of this year has the same names",
      line: (name, number, date) => `${name}: also in decision ${number} of ${date}.`,
      next: "If it is the same merit, draw the decision again without the name before it is signed. If it is another merit or another person, you can still send it.",
    },
    warningsTitle: "Check the conditions before sending",
    warningsLead:
      "The system knows only the recorded awards, and the Law has other grounds too. You can still send the submission.",
    warnings: {
      "not-bloc-leader": "no bloc has ranked it as its leader (Article 26)",
      "no-leading-flag": "no flag for leading a cluster or bloc in the same year (Article 25)",
      "no-previous-award": "the preceding award is not on record (Articles 42–44, 73)",
      "too-soon": "less than five years since the preceding award (Articles 42–44, 73)",
      "too-young": "by the registry, the unit is less than ten years old (Article 44)",
    },
    wrongAddressee:
      "A provincial alliance reaches the Prime Minister or the President only through the chairman of its People’s Committee (Article 83).",
    nationalAddressee:
      "Check whether the Alliance may still submit directly, or must go through another body (Article 83).",
    noMinutes: "The dossier needs the council’s minutes. Upload them in step 3 (Article 84).",
    opinion:
      "A State award also needs the opinion of the central body or province concerned (Article 84).",
  },
});
