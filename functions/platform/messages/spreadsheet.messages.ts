import { defineMessages } from "./catalogue.ts";

/** Messages of the pages that accept a spreadsheet and list its invalid cells. */
export const spreadsheetMessages = defineMessages({
  vi: {
    file: "Tệp Excel (.xlsx) hoặc CSV, tối đa 4\u00a0MB",
    send: "Kiểm tra bảng",
    unread: {
      none: "Chọn tệp bảng tính",
      old: "Tệp này là Excel đời cũ (.xls) hoặc có mật khẩu. Mở tệp, chọn “Lưu thành” dạng .xlsx không mật khẩu, rồi gửi lại",
      damaged: "Không đọc được tệp này. Mở bằng Excel, lưu lại dạng .xlsx, rồi gửi lại",
    },
    wrongTitle: (count: number) => `Có ${count} ô cần sửa; chưa có gì được ghi`,
    wrongNext: "Sửa các ô này trong bảng tính, lưu lại, rồi gửi lại cả tệp.",
    merged: "Ô đã gộp thì bỏ gộp trước: chỉ ô đầu tiên đọc được.",
    wrongShown: (shown: number, all: number) =>
      shown < all ? `${shown} ô đầu tiên trong số ${all} ô cần sửa` : "Các ô cần sửa",
    cell: "Ô",
    found: "Đang ghi",
    right: "Cần sửa",
    nothing: "(trống)",
  },
  en: {
    file: "Excel file (.xlsx) or CSV, at most 4 MB",
    send: "Check the sheet",
    unread: {
      none: "Choose a spreadsheet",
      old: "This is an old Excel file (.xls), or it has a password. Save it as .xlsx without a password and upload it again",
      damaged: "This file cannot be read. Open it in Excel, save it as .xlsx and upload it again",
    },
    wrongTitle: (count) =>
      `${count} ${count === 1 ? "cell needs" : "cells need"} correcting; nothing was saved`,
    wrongNext: "Correct these cells in the spreadsheet, save it and upload the whole file again.",
    merged: "Unmerge any merged cells first: only the first cell of a merged range can be read.",
    wrongShown: (shown, all) =>
      shown < all ? `The first ${shown} of ${all} cells to correct` : "Cells to correct",
    cell: "Cell",
    found: "Found",
    right: "Expected",
    nothing: "(empty)",
  },
});
