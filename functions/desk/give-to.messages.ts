import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of choosing who reviews from now on. */
export const giveToWords = catalogue({
  vi: {
    to: "Giao cho",
    toHint: "Chỉ có nơi đang có người giữ vai trò; đơn vị đề nghị không tự thẩm định.",
    choose: "Chọn một nơi",
    reason: "Lý do",
    reasonHint: "Ví dụ: người phụ trách đi công tác đến hết tháng.",
    seat: (organisation: string, people: string) => `${organisation} – ${people}`,
    errors: {
      to: "Chọn một nơi trong danh sách",
      reason: "Ghi lý do giao, tối đa 500 ký tự",
    },
  },
  en: {
    to: "Give to",
    toHint: "Only where somebody holds the role; whoever nominates does not review itself.",
    choose: "Choose a place",
    reason: "Reason",
    reasonHint: "For example: the reviewer is away until the end of the month.",
    seat: (organisation: string, people: string) => `${organisation} – ${people}`,
    errors: {
      to: "Choose a place from the list",
      reason: "Give the reason, at most 500 characters",
    },
  },
});
