import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const correctionMessages = defineMessages({
  vi: {
    title: "Đính chính khen thưởng đã ghi nhận",
    lead: "Sửa mục đã ghi sai. Mỗi tên được đính chính riêng. Kết quả chỉ thay đổi sau khi người thứ hai xác nhận.",
    paper: "Văn bản",
    before: "Trước khi đính chính",
    after: "Đính chính thành",
    notGranted: "không được khen thưởng",
    name: "Tên đúng",
    award: "Hình thức khen thưởng đúng",
    reason: "Lý do đính chính",
    unchanged: "Nội dung chưa khác với kết quả đã ghi nhận. Xin sửa ít nhất một mục",
    alreadyOpen: "Tên này đã có một đính chính chưa xử lý xong, nên nội dung vừa ghi chưa được lưu",
    openIt: "Xem đính chính đó",
    act: "Tiếp tục",
    start: "Đính chính nội dung đã ghi nhận",
    withdrawHint:
      "Chỉ rút khi tên này không được khen thưởng. Nếu ghi sai tên, hình thức, số hoặc ngày, xin đính chính.",
    replaced: "Đã được thay bằng bản đính chính",
  },
  en: {
    title: "Correct a recorded award",
    lead: "Change what was recorded wrongly. Each name is corrected separately. Nothing changes until a second person confirms it.",
    paper: "Paper",
    before: "Before the correction",
    after: "Corrected to",
    notGranted: "not granted",
    name: "Right name",
    award: "Right award",
    reason: "Reason for the correction",
    unchanged: "Everything is as recorded. Change at least one field",
    alreadyOpen: "This name already has an open correction, so yours was not saved",
    openIt: "Open that correction",
    act: "Continue",
    start: "Correct what was recorded",
    withdrawHint:
      "Withdraw it only if the award was not granted. If the name, award, number or date is wrong, correct it instead.",
    replaced: "Replaced by a correction",
  },
});
