import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

/** Only an administrator can hand a role over. */
const replaceHolder = {
  vi: (canHandOver: boolean) =>
    canHandOver ? "dùng “Bàn giao”" : "ghi người cũ thôi giữ vai trò, rồi ghi thêm người mới",
  en: (canHandOver: boolean) => (canHandOver ? "use “Hand over”" : "end the role and then appoint the successor"),
};

/** Messages for the page that corrects a person's name or email address. */
export const correctPersonMessages = defineMessages({
  vi: {
    title: "Sửa tên, địa chỉ thư",
    lead: (canHandOver: boolean) =>
      `Chỉ để sửa thông tin của cùng một người. Người khác nhận vai trò thì ${replaceHolder.vi(canHandOver)}.`,
    roles: "Đang giữ vai trò",
    name: "Họ và tên",
    nameHint: "Ví dụ: Nguyễn Thị Lan.",
    email: "Thư điện tử",
    phone: "Điện thoại",
    phoneHint: "Chỉ người được nhắc việc mới thấy số này. Số được lưu ngay, không cần ai đồng ý.",
    emailHint: "Thư, mã đăng nhập và đường dẫn đến địa chỉ này. Xin đọc lại từng chữ.",
    reason: "Lý do",
    firstName: "Ghi họ tên lần đầu",
    reasonHint: "Ví dụ: ghi sai tên miền; đổi hộp thư cơ quan. Lý do được ghi vào nhật ký.",
    consequence:
      "Có hiệu lực ngay. Đổi tên thì người đó được báo qua thư. Đổi địa chỉ thì cả địa chỉ cũ và địa chỉ mới được báo, và đường dẫn đã gửi đến địa chỉ cũ không còn dùng được; đường dẫn mới được gửi cho những việc đang chờ.",
    leaverConsequence: "Người này đã để lại hộp thư cho người kế nhiệm. Địa chỉ riêng ghi ở đây có hiệu lực ngay.",
    proposalConsequence: (approvers: string) =>
      `Người này quyết định hoặc bỏ phiếu, nên cần thêm một người đồng ý. Khi ông/bà gửi đề nghị, tên và địa chỉ thư chưa đổi, cho đến khi một trong những người sau đồng ý qua đường dẫn trong thư: ${approvers}.`,
    noSecondPerson: "Đổi địa chỉ thư thì tỉnh không còn người thứ hai để xác nhận",
    noSecondPersonNext: (days: number) =>
      `Ông/bà sẽ không được xác nhận giấy khen, khen thưởng và biên bản họp do người này ghi trong ${days} ngày tới, và hiện không có ai khác làm thay. Hãy ghi thêm một người thẩm định ở trang đơn vị, trước hoặc sau khi đổi. Sửa tên, số điện thoại thì không ảnh hưởng.`,
    act: "Lưu thay đổi",
    propose: "Gửi đề nghị",
    back: "Về trang đơn vị",
    errors: {
      name: "Ghi họ và tên, tối đa 120 ký tự",
      reason: "Ghi lý do, từ 5 đến 500 ký tự",
      taken: (canHandOver: boolean) =>
        `Địa chỉ này là của một người khác trong danh bạ. Nếu người đó nhận vai trò, hãy ${replaceHolder.vi(canHandOver)}`,
      nobody:
        "Chưa có người thứ hai nào được phép đồng ý: những người khác mới nhận vai trò chưa đủ 30 ngày. Xin thử lại sau, hoặc nhờ người vận hành hệ thống nạp tệp danh bạ",
      own: "Ông/bà không tự đổi được địa chỉ của chính mình: ghi sai một chữ thì không ai vào được nữa. Hãy ghi thêm một quản trị danh bạ và nhờ người đó sửa",
    },
  },
  en: {
    title: "Correct a name or email address",
    lead: (canHandOver) =>
      `Use this only to correct the same person’s record. If someone else takes over, ${replaceHolder.en(canHandOver)}.`,
    roles: "Holds",
    name: "Name",
    nameHint: "For example: Nguyễn Thị Lan.",
    email: "Email address",
    phone: "Phone",
    phoneHint: "Seen only by those who may remind this person. It is saved at once, without an approval.",
    emailHint: "Emails, sign-in codes and links are sent here. Please double-check it.",
    reason: "Reason",
    firstName: "Name entered for the first time",
    reasonHint: "For example: wrong domain; the office has a new mailbox. This is recorded in the log.",
    consequence:
      "The change takes effect immediately. The person is emailed about a new name. If the address changes, both the old and the new one are notified. Links sent to the old address stop working; new ones are sent for all pending work.",
    leaverConsequence: "This person left the mailbox to a successor. A personal address takes effect immediately.",
    proposalConsequence: (approvers: string) =>
      `This person decides or votes, so a second person must agree. The name and the address stay until one of the following agrees using an emailed link: ${approvers}.`,
    noSecondPerson: "A new address leaves the province without a second person",
    noSecondPersonNext: (days) =>
      `You may not confirm the commendations, awards and meeting records that this person enters in the next ${withCount(days, "day")}, and nobody else can. Appoint another reviewer on the unit’s page, before or after the change. A new name or phone number has no such effect.`,
    act: "Save the changes",
    propose: "Send the proposal",
    back: "Back to the unit",
    errors: {
      name: "Enter a name of at most 120 characters",
      reason: "Enter a reason of 5 to 500 characters",
      taken: (canHandOver) =>
        `This address belongs to another person in the registry. If that person is taking over, ${replaceHolder.en(canHandOver)}`,
      nobody:
        "No second person can agree yet: the others received their roles less than 30 days ago. Try again later, or ask the system operator to load a registry file",
      own: "You cannot change your own address alone: a single typo would lock everyone out. Add a second administrator and ask them to change it",
    },
  },
});
