import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const editMeritMessages = defineMessages({
  vi: {
    title: "Sửa câu thành tích",
    lead: "Chỉ sửa được khi quyết định chưa ký. Người ký thấy cả hai câu; hồ sơ vẫn giữ nguyên câu do đơn vị viết.",
    save: "Lưu vào dự thảo",
    back: "Quay lại quyết định",
    stored: (merit: string) => `Câu đang ghi: “${merit}”.`,
    storedNone: "Quyết định đang ghi câu chung.",
    closed: "Quyết định đã ký hoặc đã hủy nên không sửa được nữa",
  },
  en: {
    title: "Edit the merit line",
    lead: "It can be edited until the decision is signed. The signer sees both sentences, and the dossier retains the nominating unit's text.",
    save: "Save to the draft",
    back: "Back to the decision",
    stored: (merit: string) => `The current line is “${merit}”.`,
    storedNone: "The decision has the standard citation.",
    closed: "The decision was signed or cancelled and can no longer be edited",
  },
});
