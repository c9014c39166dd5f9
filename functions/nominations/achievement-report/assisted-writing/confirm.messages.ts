import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the page on which a cooperative confirms a dossier written on its behalf. */
export const confirmMessages = defineMessages({
  vi: {
    title: "Hồ sơ này có đúng không?",
    lead: (writer: string, unit: string) =>
      `${writer} lập giúp hồ sơ khen thưởng này cho ${unit}. Xin đọc từng mục rồi chọn. Hồ sơ chỉ được nộp khi ông/bà xác nhận đủ bốn mục.`,
    none: "Chưa có gì",
    choose: (fact: string) => `${fact}: đúng hay chưa?`,
    right: "Đúng",
    wrong: "Chưa đúng",
    what: "Sai ở đâu?",
    whatHint: "Vài chữ là đủ, ví dụ: doanh thu là 3 tỷ.",
    confirmed: "Đơn vị đã xác nhận",
    said: (wrong: string) => `Đơn vị đã báo: ${wrong}`,
    send: "Gửi trả lời",
    changedTitle: "Hồ sơ vừa được sửa",
    changed: "Mục vừa sửa chưa được ghi; xin đọc lại mục đó. Các mục khác đã được ghi.",
    allTitle: "Đơn vị đã xác nhận tất cả",
    all: (writer: string) => `${writer} được báo và sẽ nộp hồ sơ. Nếu sau này có mục nào bị sửa, ông/bà được hỏi lại.`,
    declaredTitle: "Liên minh đã nhập hồ sơ này theo hồ sơ giấy",
    declared: "Ông/bà không phải xác nhận. Nếu có mục chưa đúng, xin báo ở dưới trước khi hồ sơ được nộp.",
    toldTitle: "Đã ghi trả lời của ông/bà",
    told: (writer: string) => `${writer} được báo chỗ chưa đúng, và sẽ hỏi lại khi sửa xong.`,
    partTitle: "Đã ghi trả lời của ông/bà",
    part: "Còn mục chưa chọn ở dưới.",
    notEditableTitle: "Hồ sơ đã được nộp",
    notEditable: "Ông/bà không cần làm gì thêm.",
    errors: {
      choose: "Chọn “Đúng” hoặc “Chưa đúng” ở ít nhất một mục",
      wrong: "Ghi vài chữ sai ở đâu, tối đa 300 ký tự",
    },
  },
  en: {
    title: "Is this nomination correct?",
    lead: (writer: string, unit: string) =>
      `${writer} wrote this nomination for ${unit}. Read each part and choose. It can be submitted only when you have confirmed all four.`,
    none: "Nothing yet",
    choose: (fact: string) => `${fact}: right or not?`,
    right: "Right",
    wrong: "Not right",
    what: "What is wrong?",
    whatHint: "A few words will do, for example: the turnover is 3 billion.",
    confirmed: "Your unit confirmed this",
    said: (wrong: string) => `Your unit said: ${wrong}`,
    send: "Send the answer",
    changedTitle: "The nomination has just been changed",
    changed:
      "Your answer on the changed part was not recorded; please read it again. Your other answers were recorded.",
    allTitle: "Your unit has confirmed everything",
    all: (writer: string) =>
      `${writer} is notified and will submit it. If any part is changed later, you will be asked again.`,
    declaredTitle: "The alliance entered this nomination from your papers",
    declared: "You need not confirm it. If a part is not right, say so below before it is submitted.",
    toldTitle: "Your answer was recorded",
    told: (writer: string) => `${writer} is told what is wrong, and will ask you again once it is corrected.`,
    partTitle: "Your answer was recorded",
    part: "Some parts below still need your answer.",
    notEditableTitle: "The nomination was submitted",
    notEditable: "There is nothing more for you to do.",
    errors: {
      choose: "Choose “Right” or “Not right” for at least one part",
      wrong: "Say in a few words what is wrong, at most 300 characters",
    },
  },
});
