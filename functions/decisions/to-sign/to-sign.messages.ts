import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page on which a signer finds what waits for the signature. */
export const toSignWords = catalogue({
  vi: {
    title: (count: number) => `${count} quyết định chờ ông/bà ký`,
    none: "Không có quyết định nào chờ ông/bà ký",
    noneLead: "Khi có quyết định trình ký, ông/bà nhận được thư, và thấy quyết định đó ở đây.",
    lead: (email: string) =>
      `Ông/bà đọc và ký bằng đường dẫn trong thư gửi tới ${email}, không ký ngay ở trang này: nhờ vậy người khác dùng máy này không ký thay được.`,
    concerned: "Đối tượng",
    since: "Trình ký từ",
    due: "Hạn ký",
    late: "quá hạn",
    mail: "Thư có đường dẫn",
    missed: { bounced: "Bị trả lại", waiting: "Chưa gửi được" },
    ask: "Gửi lại đường dẫn ký cho tôi",
    said: {
      sent: {
        title: "Đường dẫn ký đang tới hộp thư của ông/bà",
        next: "Xin mở thư mới nhất; đường dẫn trong thư trước hết tác dụng. Trong một giờ chỉ gửi một thư. Nếu không thấy, xin xem cả mục thư rác.",
      },
      nobody: {
        title: "Chưa gửi đường dẫn, vì ông/bà không ký được quyết định này",
        next: "Trong danh sách có chính ông/bà, đơn vị của ông/bà hoặc hồ sơ ông/bà đã thẩm định. Ban Tổ chức cán bộ thu xếp người khác ký; ông/bà không cần làm gì thêm.",
      },
      gone: {
        title: "Quyết định này không còn chờ ký",
        next: "Quyết định đã được ký hoặc đã hủy. Những gì còn chờ được nêu dưới đây.",
      },
    },
  },
  en: {
    title: (count) =>
      `${count} ${count === 1 ? "decision waits" : "decisions wait"} for your signature`,
    none: "Nothing waits for your signature",
    noneLead: "You get a mail when a decision is ready to be signed, and find it here.",
    lead: (email) =>
      `You read and sign by the link in the mail to ${email}, not on this page, so that nobody else at this device can sign for you.`,
    concerned: "Concerned",
    since: "Sent for signature on",
    due: "Sign before",
    late: "overdue",
    mail: "Mail with the link",
    missed: { bounced: "It came back", waiting: "It has not left yet" },
    ask: "Mail me the link again",
    said: {
      sent: {
        title: "The link is on its way to your mailbox",
        next: "Please open the newest mail; the link in the earlier one stops working. There is one mail an hour at most. If you do not see it, look among the spam.",
      },
      nobody: {
        title: "No link was sent, because you cannot sign this decision",
        next: "Its list has yourself, a unit of yours, or somebody whom you have reviewed. The appraisal desk finds somebody else; there is nothing left for you to do.",
      },
      gone: {
        title: "This decision no longer waits",
        next: "It was signed or cancelled. What still waits is below.",
      },
    },
  },
});
