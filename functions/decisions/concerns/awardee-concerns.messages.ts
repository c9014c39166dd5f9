import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const awardeeConcernMessages = defineMessages({
  vi: {
    correctAddress: "Sửa địa chỉ trong danh bạ",
    approved: "Nội dung đã được chốt. Nếu cần sửa, xin hủy và lập lại dự thảo trước khi trình ký.",
    blockedTitle: "Dự thảo này chưa ký được",
    blocked: (names: string) => `Chưa đủ điều kiện ký: ${names}. Lý do ghi ở dưới.`,
    redraftNext: (count: number) =>
      `Nếu lập lại, dự thảo này sẽ bị hủy, và Chủ tịch nhận dự thảo mới cho ${count} đối tượng còn lại. Các đối tượng bị để lại vẫn giữ kết quả bỏ phiếu và chờ quyết định sau.`,
    redraft: "Lập lại, bỏ các tên này",
  },
  en: {
    correctAddress: "Correct the address in the registry",
    approved: "The text is fixed. To correct it, cancel and draft again before it is signed.",
    blockedTitle: "This draft cannot be signed yet",
    blocked: (names) => `The signature is blocked by: ${names}. The reasons are below.`,
    redraftNext: (count) =>
      `If you draft again, this draft will be cancelled, and the chairman gets a new one for the other ${count}. Those left out keep their votes and wait for a later decision.`,
    redraft: "Draft again without these names",
  },
});
