import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page that gives somebody a role which nobody has to leave for it. */
export const appointWords = catalogue({
  vi: {
    title: "Ghi thêm người giữ vai trò",
    lead: "Người này đăng nhập và nhận thư bằng địa chỉ được ghi ở đây, kể từ hôm nay.",
    role: "Vai trò",
    roleHint: "Một người giữ được nhiều vai trò: chọn tất cả những vai trò của người này.",
    name: "Họ và tên",
    nameHint: "Ví dụ: Nguyễn Thị Lan.",
    email: "Thư điện tử",
    emailHint: "Địa chỉ mà người đó đọc hằng ngày, ví dụ: lan@lienminhhtx.vn.",
    reason: "Lý do",
    reasonHint:
      "Ví dụ: theo quyết định phân công ngày 12/10/2026. Bắt buộc với vai trò quyết định hoặc bỏ phiếu, để người thứ hai đọc trước khi đồng ý.",
    then: "Người đó được báo ngay qua thư, và việc này được ghi vào nhật ký vai trò.",
    thenAsked: "Vai trò quyết định hoặc bỏ phiếu chỉ có hiệu lực khi người thứ hai đồng ý.",
    act: "Ghi vai trò",
    back: "Về trang đơn vị",
    errors: {
      role: "Chọn ít nhất một vai trò",
      name: "Ghi họ và tên, tối đa 120 ký tự",
      email: "Ghi địa chỉ thư đúng dạng, ví dụ: lan@lienminhhtx.vn",
      reason:
        "Ghi lý do, tối đa 500 ký tự: vai trò này cần một người thứ hai đồng ý, và người đó đọc lý do",
      held: "Mỗi Liên minh có một phiếu trong cụm, và đã có người giữ. Hãy mở “Danh bạ và vai trò”, tìm người đó và bấm “Bàn giao”",
      nobody:
        "Chưa có người thứ hai nào được phép đồng ý: người nhận không tự đồng ý được, và ai mới nhận vai trò thì sau 30 ngày mới được. Hãy chọn người khác hoặc thử lại sau",
    },
  },
  en: {
    title: "Record somebody in a role",
    lead: "This person signs in and gets mails by the address given here, from today.",
    role: "Role",
    roleHint: "One person may hold several: choose all of this person’s.",
    name: "Name",
    nameHint: "For example: Nguyễn Thị Lan.",
    email: "Mail address",
    emailHint: "One that is read daily, for example lan@lienminhhtx.vn.",
    reason: "Reason",
    reasonHint:
      "For example: assigned by decision of 12/10/2026. Needed for roles that decide or vote: a second person reads it before agreeing.",
    then: "The person is told by mail at once, and it goes into the log of roles.",
    thenAsked: "A role that decides or votes counts only once a second person has agreed.",
    act: "Record the role",
    back: "Back to the unit",
    errors: {
      role: "Choose a role, or several",
      name: "Give the name, at most 120 characters",
      email: "Give a mail address, for example lan@lienminhhtx.vn",
      reason:
        "Give the reason, at most 500 characters: a second person has to agree to this role, and reads it",
      held: "An alliance has one vote in its cluster, and somebody holds it. Open “People and roles”, find that person and press “Hand over”",
      nobody:
        "There is no second person yet who may agree: not the one who gets the role, and those who are new in theirs only after 30 days. Choose somebody else, or try again later",
    },
  },
});
