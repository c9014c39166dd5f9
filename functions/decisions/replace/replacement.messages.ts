import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const replacementMessages = defineMessages({
  vi: {
    title: "Thay bản đã ký",
    lead: "Dùng khi đã lưu nhầm tệp, chẳng hạn bản in chưa ký. Số, ngày và nội dung không đổi. Cần người thứ hai xác nhận, và Chủ tịch được báo.",
    uploadTitle: "1. Tải lên tệp đúng",
    uploadHint: (name: string) => `Một tệp PDF đã ký số, hoặc bản quét đủ các trang có chữ ký của ${name} và con dấu.`,
    sendTitle: "2. Gửi người thứ hai xác nhận",
    reason: "Lý do thay tệp",
    reasonHint: "Lý do này được công bố ở trang tra cứu.",
    drop: "Bỏ tệp này, không thay nữa",
    noUpload: (drop: string) =>
      `Trong lúc chờ xác nhận, không tải lên tệp khác được. Muốn đổi tệp, xin nhờ người xác nhận trả lại, hoặc bấm “${drop}”.`,
    openWaiting: "Mở tệp đang chờ",
    confirmTitle: "Tệp này thay bản đã ký của một quyết định đã công bố",
    current: "Mở tệp đang công bố",
    consequence:
      "Ghi số và ngày ông/bà đọc được trên tệp mới. Xác nhận xong, trang tra cứu dùng tệp này, ghi ngày và lý do thay. Tệp cũ vẫn được lưu trữ.",
    listTitle: "Các lần thay tệp đã ký",
    replacedOn: (day: string) => `Thay ngày ${day}. Lý do:`,
    replacedDigest: "Mã SHA-256 của tệp cũ",
    openReplaced: "Mở tệp cũ",
  },
  en: {
    title: "Replace the signed copy",
    lead: "Use this if the wrong file was filed, such as an unsigned printout. The number, date and text stay. A second person must confirm, and the chairman is told.",
    uploadTitle: "1. Upload the right file",
    uploadHint: (name) =>
      `One PDF: signed digitally, or a scan of all pages with the signature of ${name} and the seal.`,
    sendTitle: "2. Send it to a second person",
    reason: "Why the file is replaced",
    reasonHint: "The public verification page shows this reason.",
    drop: "Drop this file, and replace nothing",
    noUpload: (drop) =>
      `No other file can be uploaded while this one waits. To change it, ask the confirmer to send it back, or press “${drop}”.`,
    openWaiting: "Open the waiting file",
    confirmTitle: "This file replaces the signed copy of a published decision",
    current: "Open the file that is public now",
    consequence:
      "Type the number and date that you read on the new file. The verification page then serves it, with the day and reason of the replacement. The earlier file stays in the archive.",
    listTitle: "Replacements of the signed copy",
    replacedOn: (day) => `Replaced on ${day}. Reason:`,
    replacedDigest: "SHA-256 of the earlier file",
    openReplaced: "Open the earlier file",
  },
});
