import { withCount } from "#schemas/values/plural.ts";
import { defineMessages } from "../messages/catalogue.ts";

/** Messages that all forms share. A field can replace those about missing and invalid input. */
export const formMessages = defineMessages({
  vi: {
    missing: (label: string) => `Chưa điền “${label}”`,
    unchosen: (label: string) => `Chưa chọn “${label}”`,
    notOffered: (label: string) => `Có lựa chọn không còn trong danh sách “${label}”. Xin chọn lại`,
    invalid: (label: string) => `“${label}” chưa đúng`,
    tooLong: (label: string, max: number, length: number) =>
      `“${label}” dài quá: tối đa ${max} ký tự, hiện có ${length}. Hãy rút gọn`,
    tooShort: (label: string, min: number) => `“${label}” ngắn quá: cần ít nhất ${min} ký tự`,
    damagedName: "Có dấu hỏi (? hoặc ¿), mã HTML (như &#7877;) hoặc chữ bị hỏng do bảng mã. Xin gõ lại cho đủ dấu",
    year: "Ghi năm bằng bốn chữ số, ví dụ: 2027",
    number: (label: string) => `Ghi “${label}” bằng số, ví dụ: 12`,
    atLeast: (label: string, min: string) => `“${label}” phải từ ${min} trở lên`,
    atMost: (label: string, max: string) => `“${label}” không được quá ${max}`,
    notBefore: (label: string, day: string) => `“${label}” không được trước ${day}`,
    notAfter: (label: string, day: string) => `“${label}” không được sau ${day}`,
    dateHint: "Ngày/tháng/năm, ví dụ: 16/10/2022",
    date: (label: string) => `Ghi “${label}” là một ngày có thật, ví dụ: 16/10/2022`,
    time: (label: string) => `Ghi “${label}” là một giờ trong ngày, ví dụ: 17:00`,
    email: "Ghi một địa chỉ thư, không có dấu tiếng Việt, ví dụ: hoa@htx.vn",
    phone: "Ghi một số điện thoại, kèm mã vùng nếu là máy bàn, ví dụ: 0912 345 678",
    phoneExtension: "Bỏ số máy lẻ, chỉ ghi số điện thoại",
    didYouMean: (text: string, readings: readonly string[]) =>
      `“${text}” chưa rõ. Có phải ${readings.map((one) => `“${one}”`).join(" hay ")}? Xin ghi lại cho đúng`,
    conflictTitle: "Phần này vừa được sửa ở nơi khác",
    conflict:
      "Chưa có gì được lưu từ lần gửi này. Các ô bên dưới giữ những gì ông/bà vừa ghi, và đã nhận phần sửa ở những ô ông/bà không đổi. Xin so hai bản, sửa nếu cần, rồi bấm nút lần nữa.",
    saved: "Bản đang lưu",
    yours: "Bản của ông/bà",
    unchanged: "Ông/bà không sửa ô này, nên bản đang lưu được giữ.",
    empty: "(để trống)",
    tooLateTitle: "Nội dung vừa gửi không được ghi",
    tooLate: "Việc này đã được trả lời hoặc đã khép lại trước đó. Trang này cho thấy điều đang có hiệu lực.",
    notRecorded: {
      changed: "Sau khi ông/bà mở trang, việc này đã được trả lời, đã thay đổi hoặc đã khép lại.",
      answered: (name: string, at: string) => `${name} đã xử lý việc này trước, lúc ${at}.`,
      open: "Xem điều đang có hiệu lực",
    },
    typed: "Nội dung ông/bà đã ghi",
    sessionEnded:
      "Nội dung vừa gửi chưa được ghi, nhưng trang này vẫn giữ. Đăng nhập lại ngay dưới đây rồi gửi tiếp, không phải gõ lại.",
    oldSignIn: {
      title: "Việc này cần đăng nhập lại",
      lead: "Trình duyệt này được giữ đăng nhập chỉ để làm hồ sơ của đơn vị. Với việc khác, xin đăng nhập lại.",
    },
    otherTab: "Đã đăng nhập ở thẻ khác? Quay lại trang này và bấm nút trên, không cần điền gì.",
    resendTitle: "Nội dung của ông/bà vẫn còn, chưa được gửi",
    resendLead:
      "Trang được mở từ lần đăng nhập trước, nên chưa có gì được ghi. Bấm “Gửi lại” để làm tiếp đúng việc ông/bà vừa bấm.",
    resend: "Gửi lại",
    dontResend: "Không gửi, về trang đầu",
    draft: {
      restored: "Đã điền lại phần ông/bà ghi dở ở trình duyệt này. Phần đó chưa được gửi.",
      savedSince: "Ô này đã được sửa ở nơi khác. Bản đang lưu:",
      discard: "Bỏ phần ghi dở",
    },
  },
  en: {
    missing: (label) => `Fill in “${label}”`,
    unchosen: (label) => `Choose an answer for “${label}”`,
    notOffered: (label) => `A choice for “${label}” is not on the list. Choose again`,
    invalid: (label) => `“${label}” is not valid`,
    tooLong: (label, max, length) =>
      `“${label}” is too long: at most ${withCount(max, "character")}, now ${length}. Shorten it`,
    tooShort: (label, min) => `“${label}” is too short: at least ${withCount(min, "character")}`,
    damagedName:
      "This has a question mark (? or ¿), an HTML code such as &#7877;, or letters that a wrong encoding damaged. Enter it again with its accents",
    year: "Enter a four-digit year, for example 2027",
    number: (label) => `Enter “${label}” as a number, for example: 12`,
    atLeast: (label, min) => `“${label}” must be at least ${min}`,
    atMost: (label, max) => `“${label}” must be at most ${max}`,
    notBefore: (label, day) => `“${label}” cannot be before ${day}`,
    notAfter: (label, day) => `“${label}” cannot be after ${day}`,
    dateHint: "Day/month/year, for example: 16/10/2022",
    date: (label) => `Enter “${label}” as a real date, for example: 16/10/2022`,
    time: (label) => `Enter “${label}” as a time of day, for example: 17:00`,
    email: "Enter one email address, without accents, for example: hoa@htx.vn",
    phone: "Enter one phone number, with the area code of a landline, for example: 0912 345 678",
    phoneExtension: "Leave out the extension, and enter only the phone number",
    didYouMean: (text, readings) =>
      `“${text}” is unclear. Did you mean ${readings.map((one) => `“${one}”`).join(" or ")}? Please enter it that way`,
    conflictTitle: "This part has just been changed elsewhere",
    conflict:
      "Nothing was saved from this attempt. The fields below keep what you typed, and those you left alone have the other changes. Compare both versions, edit if needed, then press the button again.",
    saved: "Saved version",
    yours: "Your version",
    unchanged: "You did not edit this field, so the saved version is kept.",
    empty: "(empty)",
    tooLateTitle: "Your form was not recorded",
    tooLate: "This had already been answered or closed. The page shows what is on record.",
    notRecorded: {
      changed: "This was answered, changed or closed after you opened the page.",
      answered: (name, at) => `${name} dealt with this first, at ${at}.`,
      open: "See what is on record",
    },
    typed: "What you typed",
    sessionEnded:
      "Your form was not recorded, but this page keeps it. Sign in again below and send it, without typing it again.",
    oldSignIn: {
      title: "This needs a new sign-in",
      lead: "This browser stays signed in only for work on your unit’s dossiers. For anything else, sign in again.",
    },
    otherTab: "Signed in on another tab? Return to this page and press the button above, leaving the field empty.",
    resendTitle: "Your input is still here, and has not been sent",
    resendLead:
      "The form was opened during an earlier sign-in, so nothing was recorded. Press “Send again” to do what you had asked for.",
    resend: "Send again",
    dontResend: "Do not send, go to the home page",
    draft: {
      restored: "What you had typed in this browser is back in the form. It has not been sent.",
      savedSince: "This field was changed elsewhere. The saved version:",
      discard: "Discard the draft",
    },
  },
});
