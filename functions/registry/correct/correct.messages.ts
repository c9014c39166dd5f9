import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page that corrects somebody's name or mail address. */
export const correctWords = catalogue({
  vi: {
    title: "Sửa tên, địa chỉ thư",
    lead: "Chỉ để sửa thông tin của cùng một người. Người khác nhận vai trò thì dùng “Bàn giao”.",
    roles: "Đang giữ vai trò",
    name: "Họ và tên",
    nameHint: "Ví dụ: Nguyễn Thị Lan.",
    email: "Thư điện tử",
    emailHint: "Thư, mã đăng nhập và đường dẫn đến địa chỉ này. Xin đọc lại từng chữ.",
    reason: "Lý do",
    firstName: "Ghi họ tên lần đầu",
    reasonHint: "Ví dụ: ghi sai tên miền; đổi hộp thư cơ quan. Lý do được ghi vào nhật ký.",
    then: "Có hiệu lực ngay. Cả địa chỉ cũ và địa chỉ mới được báo. Đường dẫn đã gửi đến địa chỉ cũ hết dùng được; đường dẫn mới được gửi cho những việc đang chờ.",
    thenProposed: (voices: string) =>
      `Người này quyết định hoặc bỏ phiếu, nên cần thêm một người đồng ý. Khi ông/bà gửi đề nghị, chưa có gì thay đổi cho đến khi một trong những người sau đồng ý qua đường dẫn trong thư: ${voices}.`,
    act: "Lưu thay đổi",
    propose: "Gửi đề nghị",
    back: "Về trang đơn vị",
    errors: {
      name: "Ghi họ và tên, tối đa 120 ký tự",
      email: "Ghi địa chỉ thư đúng dạng, ví dụ: lan@lienminhhtx.vn",
      reason: "Ghi lý do, từ 5 đến 500 ký tự",
      taken:
        "Địa chỉ này là của một người khác trong danh bạ. Nếu người đó nhận vai trò, hãy dùng “Bàn giao”",
      nobody:
        "Chưa có người thứ hai nào được phép đồng ý: những người khác mới nhận vai trò chưa đủ 30 ngày. Xin thử lại sau, hoặc nhờ người vận hành hệ thống nạp tệp danh bạ",
      own: "Một mình ông/bà không đổi được địa chỉ của chính mình: ghi sai một chữ thì không ai vào được nữa. Hãy ghi thêm một quản trị danh bạ và nhờ người đó sửa",
    },
  },
  en: {
    title: "Correct a name or mail address",
    lead: "Only for the record of one and the same person. When somebody else takes over, use “Hand over”.",
    roles: "Holds",
    name: "Name",
    nameHint: "For example: Nguyễn Thị Lan.",
    email: "Mail address",
    emailHint: "Mails, codes to sign in and links go there. Please read it once more.",
    reason: "Reason",
    firstName: "First time that the name is given",
    reasonHint: "For example: wrong domain; the office has a new mailbox. It goes into the log.",
    then: "It counts at once. Both the old address and the new one are told. Links sent to the old address stop working; new ones are sent for all that waits.",
    thenProposed: (voices: string) =>
      `This person decides or votes, so a second person has to agree. Sending the proposal changes nothing yet, until one of these agrees by the link in a mail: ${voices}.`,
    act: "Save the changes",
    propose: "Send the proposal",
    back: "Back to the unit",
    errors: {
      name: "Give the name, at most 120 characters",
      email: "Give a mail address, for example lan@lienminhhtx.vn",
      reason: "Give the reason, 5 to 500 characters",
      taken:
        "This address is somebody else’s in the registry. If that person takes over, use “Hand over”",
      nobody:
        "There is no second person yet who may agree: the others got their roles less than 30 days ago. Try again later, or ask whoever runs the system to load a registry file",
      own: "You cannot change your own address alone: with one slip nobody could come in any more. Record a second administrator, and have it changed there",
    },
  },
});
