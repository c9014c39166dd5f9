import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { noApproverMessages } from "#functions/registry/second-approval/no-approver.messages.ts";

/** Messages for the page that assigns a role without replacing a current holder. */
export const appointMessages = defineMessages({
  vi: {
    title: "Ghi thêm người giữ vai trò",
    lead: "Người này đăng nhập và nhận thư bằng địa chỉ được ghi ở đây, kể từ hôm nay.",
    role: "Vai trò",
    roleHint: "Một người giữ được nhiều vai trò: chọn tất cả những vai trò của người này.",
    name: "Họ và tên",
    nameHint: "Ví dụ: Nguyễn Thị Lan.",
    email: "Thư điện tử",
    emailHint: "Địa chỉ mà người đó đọc hằng ngày, ví dụ: lan@lienminhhtx.vn.",
    phone: "Điện thoại",
    phoneHint: "Để gọi khi thư không được trả lời. Nếu danh bạ đã có số của người này, số đó được giữ nguyên.",
    reason: "Lý do",
    reasonHint:
      "Ví dụ: theo quyết định phân công ngày 12/10/2026. Bắt buộc với vai trò quyết định hoặc bỏ phiếu, để người thứ hai đọc trước khi đồng ý.",
    consequence: "Người đó được báo ngay qua thư, và việc này được ghi vào nhật ký vai trò.",
    approvalNote: "Vai trò quyết định hoặc bỏ phiếu chỉ có hiệu lực khi người thứ hai đồng ý.",
    act: "Ghi vai trò",
    back: "Về trang đơn vị",
    errors: {
      role: "Chọn ít nhất một vai trò",
      name: "Ghi họ và tên, tối đa 120 ký tự",
      reason: "Ghi lý do, tối đa 500 ký tự: vai trò này cần một người thứ hai đồng ý, và người đó đọc lý do",
      held: "Mỗi Liên minh có một phiếu trong cụm, và đã có người giữ. Hãy mở “Thiết lập”, tìm người đó và bấm “Bàn giao”",
      isAdministrator: "Người này đã là quản trị",
      nobody: `Chưa có người thứ hai nào được phép đồng ý: người nhận không tự đồng ý được, và ai mới nhận vai trò thì sau 30 ngày mới được. Hãy chọn người khác hoặc thử lại sau. ${noApproverMessages.vi.askOperator}`,
    },
  },
  en: {
    title: "Assign a role",
    lead: "From today, this person signs in and receives emails at the address entered here.",
    role: "Role",
    roleHint: "One person may hold several roles: choose all that apply.",
    name: "Name",
    nameHint: "For example: Nguyễn Thị Lan.",
    email: "Email address",
    emailHint: "An address that is checked daily, for example lan@lienminhhtx.vn.",
    phone: "Phone",
    phoneHint: "For a call when emails go unanswered. If the registry already has this person’s number, it is kept.",
    reason: "Reason",
    reasonHint:
      "For example: assigned by decision of 12/10/2026. Required for decision-making and voting roles: a second person reads it before agreeing.",
    consequence: "The person is notified by email immediately, and the change is recorded in the log of roles.",
    approvalNote: "A decision-making or voting role takes effect only after a second person agrees.",
    act: "Assign the role",
    back: "Back to the unit",
    errors: {
      role: "Choose one or more roles",
      name: "Enter a name of at most 120 characters",
      reason: "Enter a reason of at most 500 characters: a second person must agree to this role and will read it",
      held: "An alliance has one vote in its cluster, and that role is already held. Open “Settings”, find the holder and press “Hand over”",
      isAdministrator: "This person is already an administrator",
      nobody: `No second person can agree yet: the appointee cannot, and new role holders can only after 30 days. Choose someone else, or try again later. ${noApproverMessages.en.askOperator}`,
    },
  },
});
