import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages that say what kind of document a visitor's file is. */
export const recognisedFileMessages = defineMessages({
  vi: {
    kinds: {
      decision: "quyết định",
      certificates: "bằng, giấy chứng nhận khen thưởng",
      draft: "dự thảo quyết định, chưa ký và chưa có hiệu lực",
      minutes: "biên bản bình xét",
      report: "báo cáo thành tích",
      submission: "tờ trình đề nghị khen thưởng",
      notice: "thông báo",
      letter: "văn bản",
      word: "văn bản Word",
      sheet: "danh sách, bảng tính",
    },
    onRecord: (kind: string) => `Đúng là tệp do hệ thống lập: ${kind}`,
    unchanged: "Tệp giống hệt bản hệ thống đã lập, không sửa một chữ.",
    private:
      "Tệp này không phải quyết định khen thưởng của Liên minh Hợp tác xã Việt Nam. Trang này không hiện nội dung của tệp, và không xác nhận chữ ký tay hay con dấu trên bản in.",
    claimed: (kind: string) => `Tệp tự ghi là ${kind}; chưa xác nhận được từng chữ`,
    notOnRecord:
      "Hệ thống không lưu mã của đúng tệp này. Tệp có thể đã được ký số sau khi tải về, được tải về trước khi hệ thống lưu mã, được lưu lại bằng chương trình khác, hoặc đã bị sửa. Nếu tệp có chữ ký số, hãy kiểm tra bằng phần mềm ký số hoặc hỏi cơ quan đã ký. Nếu không, hãy xin người gửi tải lại tệp từ hệ thống rồi kiểm tra lần nữa.",
    count: (count: number, number: string) => `Tệp gồm ${count} bản, theo Quyết định số ${number}.`,
    statuses: {
      current: "Hình thức khen thưởng và tên ghi trong dữ liệu của tệp khớp với quyết định đã ký.",
      corrected: "Có tên, chức vụ hoặc đơn vị đã được đính chính hoặc sửa đổi. Xin đối chiếu tệp với quyết định.",
      revoked: "Có khen thưởng trong tệp này đã bị thu hồi.",
      unlisted: "Có tên hoặc hình thức khen thưởng trong tệp không khớp với quyết định đã ký.",
      unconfirmed: "Hệ thống chưa đối chiếu được tệp với quyết định này.",
    },
    see: (number: string) => `Xem Quyết định số ${number}`,
  },
  en: {
    kinds: {
      decision: "a decision",
      certificates: "an award certificate",
      draft: "a draft decision, unsigned and without effect",
      minutes: "the minutes of a vote",
      report: "an achievement report",
      submission: "a submission",
      notice: "a notice",
      letter: "an official document",
      word: "a Word document",
      sheet: "a list or spreadsheet",
    },
    onRecord: (kind) => `The system produced this file: ${kind}`,
    unchanged: "Your file equals the one that the system produced, byte for byte.",
    private:
      "It is not an award decision of the Vietnam Cooperative Alliance. This page does not show its content, and does not confirm a handwritten signature or seal on a printout.",
    claimed: (kind) => `The file says that it is ${kind}; its exact content is not confirmed`,
    notOnRecord:
      "The system has no record of this exact file. It may have been signed digitally after its download, downloaded before such records began, saved again by another program, or edited. If it has a digital signature, check that in signing software or ask the office that signed. Otherwise ask the sender to download it again, then check that file.",
    count: (count, number) => `Certificates in the file: ${count}, under decision ${number}.`,
    statuses: {
      current: "The award and the names in the file's data match the signed decision.",
      corrected: "A name, position or unit was corrected or changed. Compare the file with the decision.",
      revoked: "An award in this file has been revoked.",
      unlisted: "A name or the award in this file does not match the signed decision.",
      unconfirmed: "The system cannot compare the file with that decision.",
    },
    see: (number) => `See decision ${number}`,
  },
});
