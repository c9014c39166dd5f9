import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { agreeWith, withCount } from "#schemas/values/plural.ts";

/** Messages for the page on which a dossier's documents are uploaded. */
export const filesMessages = defineMessages({
  vi: {
    title: "Giấy tờ của hồ sơ",
    dropHint: "Ông/bà cũng có thể kéo tệp thả vào dòng của một giấy tờ, để thêm tệp vào đó.",
    send: "Gửi tệp",
    replace: "Gửi tệp khác thay tệp này",
    replaceOne: "Thay",
    replaceAll: "Thay toàn bộ bằng bản mới",
    replaceAllHint: (count: number) =>
      `Bản mới sẽ thay ${count} tệp ở trên. Nếu chỉ thiếu trang, hãy chọn “Gửi thêm trang”.`,
    chooseReplacement: "Chọn tệp thay thế",
    addPage: "Gửi thêm trang",
    pageOf: (number: number, count: number) => `Trang ${number}/${count}`,
    fileOf: (number: number, count: number) => `Tệp ${number}/${count}`,
    moveUp: "Lên",
    moveDown: "Xuống",
    turn: "Xoay",
    tooMany: (room: number) =>
      `Mục này chỉ nhận thêm được ${room} tệp nên chưa tệp nào được gửi. Hãy chọn ít tệp hơn, hoặc gộp các trang thành một tệp PDF.`,
    dossierFull: (count: number) =>
      `Hồ sơ đã đủ ${count} tệp. Hãy bỏ bớt tệp, hoặc gộp các trang của một giấy thành một tệp PDF.`,
    receivedNext: "Nếu giấy này còn trang khác, hãy gửi thêm; các trang đã gửi vẫn còn.",
    more: "Gửi thêm một tệp",
    signedByHand: "Gửi bản đã ký tay, đóng dấu",
    full: (count: number) => `Đã đủ ${count} tệp. Muốn gửi tệp khác, hãy bỏ bớt một tệp.`,
    remove: "Bỏ tệp này",
    restore: "Lấy lại tệp này",
    dismiss: "Đã hiểu, ẩn thông báo này",
    refused: (name: string) => `Không nhận được tệp “${name}”`,
    checking: "Đang kiểm tra tệp vừa gửi",
    waitForCheck: "Chưa gửi được, vì còn tệp đang kiểm tra",
    checkingNext:
      "Tệp đã tới nơi. Việc kiểm tra có thể mất vài phút; chưa xong thì chưa có gì được gửi đi. Nếu không cần tệp hoặc chờ quá lâu, hãy bỏ tệp.",
    unfinished: {
      upload: "Bản đã tải lên",
      title: (paper: string, missing: number) => `${paper}: còn thiếu ${missing} tệp`,
      count: (arrived: number, missing: number) =>
        `Mới nhận ${arrived} trong ${arrived + missing} tệp đã chọn. Hãy gửi thêm ${missing} tệp còn thiếu.`,
      arrived: (names: string) => `Đã nhận: ${names}.`,
      oldStays: "Bản cũ vẫn được giữ cho đến khi bản mới đủ trang.",
      next: "Các tệp khác chưa tới nơi hoặc không được nhận. Hãy gửi thêm các tệp đó; nếu không cần nữa, hãy chọn dưới đây.",
      accept: (count: number) => `Giấy này chỉ có ${count} tệp đã nhận`,
      replaceWith: (count: number) => `Thay bản cũ bằng ${count} tệp đã nhận`,
      keepOld: "Giữ bản cũ, bỏ bản mới",
    },
    lookAgain: "Xem đã kiểm tra xong chưa",
    tryAgain: "Quay lại để thử lần nữa",
    late: "Tệp tới muộn nên không được nhận",
    lateNext:
      "Lúc tệp tới nơi, mục này đã được gửi đi hoặc đã đóng. Nếu vẫn cần tệp, hãy báo cho nơi nhận và gửi lại khi được bổ sung.",
    received: "Đã nhận tệp",
    removed: "Đã bỏ tệp khỏi hồ sơ",
    complete: "Đã đủ giấy tờ bắt buộc",
    stillMissing: (count: number) => `Còn thiếu ${count} giấy tờ bắt buộc`,
    stillToFix: (count: number) => `Còn ${count} giấy tờ cần sửa`,
    forAll: (people: number) => `Dùng chung cho ${people} người`,
    leadForAll:
      "Mỗi tờ gửi một lần, có tên mọi người trong danh sách, và được đưa vào hồ sơ của từng người. Ảnh chụp rõ, PDF hoặc Word (.docx, .doc) đều được, mỗi tệp tối đa 20 MB. Giấy có nhiều trang thì gửi đủ các trang, tối đa 20 tệp.",
    backToList: "Về danh sách để nộp",
  },
  en: {
    title: "Documents in the dossier",
    dropHint: "You can also drop files onto a document’s row, to add them to it.",
    send: "Send the file",
    replace: "Send another file in its place",
    replaceOne: "Replace",
    replaceAll: "Replace the whole document",
    replaceAllHint: (count) =>
      `The new version replaces ${count === 1 ? "the file" : `the ${count} files`} above. If only a page is missing, choose “Add pages”.`,
    chooseReplacement: "Choose a replacement",
    addPage: "Add pages",
    pageOf: (number, count) => `Page ${number} of ${count}`,
    fileOf: (number, count) => `File ${number} of ${count}`,
    moveUp: "Up",
    moveDown: "Down",
    turn: "Turn",
    tooMany: (room) =>
      `There is room for only ${room} more, so nothing was sent. Choose fewer files, or combine the pages into one PDF.`,
    dossierFull: (count) =>
      `The dossier has reached its limit of ${withCount(count, "file")}. Remove one, or combine the pages of a document into one PDF.`,
    receivedNext: "If the document has more pages, add them; the pages you have sent are kept.",
    more: "Send one more file",
    signedByHand: "Send a copy signed by hand",
    full: (count: number) =>
      `There ${agreeWith(count, "is", "are")} already ${withCount(count, "file")}. To send another, remove one.`,
    remove: "Remove this file",
    restore: "Put this file back",
    dismiss: "Understood, hide this",
    refused: (name: string) => `The file “${name}” was not accepted`,
    checking: "Checking the file you sent",
    waitForCheck: "Not sent yet, because a file is still being checked",
    checkingNext:
      "The file has arrived. Its check can take a few minutes, and nothing is sent on before it ends. If you do not need the file or it takes too long, remove it.",
    unfinished: {
      upload: "The uploaded copy",
      title: (paper, missing) => `${paper}: ${withCount(missing, "file is", "files are")} missing`,
      count: (arrived, missing) =>
        `Only ${arrived} of the ${arrived + missing} chosen files ${agreeWith(arrived, "is", "are")} here. Add the missing ${withCount(missing, "file")}.`,
      arrived: (names) => `Accepted: ${names}.`,
      oldStays: "The old version is kept until the new one is whole.",
      next: "The other files did not arrive, or were not accepted. Add them, or choose below if they are not needed.",
      accept: (count) => `The document is complete with ${withCount(count, "file")}`,
      replaceWith: (count) => `Replace the old version with ${withCount(count, "file")}`,
      keepOld: "Keep the old version, and drop the new one",
    },
    lookAgain: "See whether the check has finished",
    tryAgain: "Go back to try again",
    late: "A file came too late and was not accepted",
    lateNext:
      "This had already been sent or closed when the file arrived. If the file is still needed, tell the recipient, and send it again when you may add to it.",
    received: "The file was accepted",
    removed: "The file was removed from the dossier",
    complete: "All required documents are present",
    stillMissing: (count: number) => `${withCount(count, "required document is", "required documents are")} missing`,
    stillToFix: (count) => `${withCount(count, "document has", "documents have")} to be corrected`,
    forAll: (people) => `For the list’s ${withCount(people, "person", "people")}`,
    leadForAll:
      "Send each document once, with the names of everyone on the list; it is added to each person’s dossier. A clear photograph, PDF or Word file (.docx, .doc) will do, up to 20 MB each. If a document has several pages, send them all, in up to 20 files.",
    backToList: "Back to the list, to submit it",
  },
});
