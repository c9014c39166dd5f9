import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const reassignMessages = defineMessages({
  vi: {
    title: "Chuyển nơi khác thẩm định",
    lead: (nominee: string, holder: string) => `${nominee}. Đang ở ${holder}.`,
    then: "Nơi nhận được gửi thư kèm đường dẫn riêng. Đường dẫn đã gửi cho nơi đang giữ không còn dùng được ngay. Lý do được ghi vào nhật ký của hồ sơ.",
    noSeat: "Không có nơi nào khác nhận được hồ sơ này. Người quản trị danh bạ ghi thêm được người thẩm định.",
    act: "Chuyển hồ sơ",
    back: "Về danh sách",
  },
  en: {
    title: "Give the appraisal to somebody else",
    lead: (nominee: string, holder: string) => `${nominee}. Now with ${holder}.`,
    then: "The new holder is emailed a link. Links sent to the current holder stop working immediately. The reason is added to the nomination’s record.",
    noSeat: "Nobody else can take this appraisal. An administrator can appoint another reviewer.",
    act: "Reassign the appraisal",
    back: "Back to the list",
  },
});
