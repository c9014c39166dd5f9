import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import type { MailBlock } from "#functions/platform/mails/mail-body.ts";
import type { Mail, MailKind } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";

/** The Vietnamese registry messages, used in emails because most recipients have chosen no language. */
export const messages = {
  role: "Vai trò",
  organisation: "Đơn vị",
  from: "Người đang giữ",
  to: "Người nhận",
  reason: "Lý do",
  by: "Người đề nghị",
  until: "Hạn trả lời",
  since: "Từ ngày",
  openSite: "Vào Suy Tôn",
  proposed: {
    subject: (until: string, role: string) => `Cần ý kiến, hạn ${until}: thay người giữ vai trò ${role}`,
    proposedIntro: (by: string) =>
      `${by} đề nghị thay người giữ vai trò dưới đây. Người giữ vai trò này quyết định hoặc bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    button: "Xem và trả lời",
    ifUnanswered: (isRenewable: boolean) =>
      `Đề nghị này chỉ có hiệu lực khi có người đồng ý. Nếu không ai trả lời đến hết hạn, đề nghị ${isRenewable ? "được gửi lại một lần và hỏi thêm người" : "tự hết hiệu lực"}. Nếu thấy đề nghị này bất thường, xin chọn “Không đồng ý” và gọi ngay số điện thoại ở cuối thư.`,
  },
  added: {
    subject: (until: string, role: string) => `Cần ý kiến, hạn ${until}: thêm người giữ vai trò ${role}`,
    proposedIntro: (by: string) =>
      `${by} đề nghị giao vai trò dưới đây cho thêm một người. Đây là vai trò quyết định hoặc có quyền bỏ phiếu, nên cần thêm một người đồng ý. Ông/bà là một trong những người có quyền trả lời.`,
    refused: {
      subject: (role: string) => `Không được đồng ý: thêm người giữ vai trò ${role}`,
      intro: (by: string) =>
        `${by} không đồng ý với đề nghị dưới đây của ông/bà, nên đề nghị này không được thực hiện.`,
    },
  },
  record: {
    subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: sửa tên, địa chỉ thư của ${name}`,
    proposedIntro: (by: string) =>
      `${by} đề nghị sửa tên hoặc địa chỉ thư của người giữ vai trò dưới đây. Người này ký, quyết định hoặc bỏ phiếu bằng thư gửi đến địa chỉ đó, nên cần thêm một người đồng ý; ông/bà là một trong những người có quyền trả lời. Xin gọi điện hỏi chính người được sửa trước khi đồng ý.`,
    from: "Đang ghi",
    to: "Sửa thành",
    refused: {
      subject: (name: string) => `Không được đồng ý: sửa thông tin của ${name}`,
      intro: (by: string) =>
        `${by} không đồng ý với đề nghị dưới đây của ông/bà. Tên và địa chỉ thư trong danh bạ vẫn như cũ.`,
    },
  },
  lostPasskeys: {
    subject: (until: string, name: string) => `Cần ý kiến, hạn ${until}: gỡ khóa truy cập của ${name}`,
    proposedIntro: (name: string) =>
      `${name} báo mất khóa truy cập và xin gỡ mọi khóa đã đăng ký, để lại ký và trả lời được bằng đường dẫn trong thư. Cần một người thứ hai đồng ý; ông/bà là một trong những người có quyền trả lời. Xin gọi điện hỏi chính người đó trước khi đồng ý: người chiếm đoạt hộp thư cũng có thể gửi đề nghị này.`,
    refused: {
      subject: "Không được đồng ý: gỡ khóa truy cập của ông/bà",
      intro: (by: string) =>
        `${by} không đồng ý gỡ các khóa truy cập của ông/bà, nên các khóa vẫn còn hiệu lực. Vai trò của ông/bà không thay đổi. Nếu đúng là ông/bà mất khóa, xin gọi điện cho người đó rồi gửi đề nghị mới.`,
    },
  },
  passkeys: {
    added: {
      subject: "Đã thêm khóa truy cập cho ông/bà",
      intro: (name: string) =>
        `Khóa truy cập “${name}” vừa được thêm. Từ nay, khi ký quyết định hoặc đồng ý thay người giữ vai trò quyết định, ông/bà cần có khóa.`,
      ifUnexpected:
        "Nếu không phải ông/bà thêm khóa này, có người đang đọc thư của ông/bà. Xin gọi ngay số điện thoại ở cuối thư, rồi mở trang dưới đây và xin gỡ khóa: một người thứ hai đồng ý thì khóa được gỡ.",
      contest: "Không phải tôi: xin gỡ khóa",
    },
    first: {
      subject: (name: string) => `${name} vừa có khóa truy cập đầu tiên`,
      intro: (name: string) =>
        `Khóa truy cập đầu tiên của ${name} vừa được thêm. Xin gọi điện hỏi chính người đó trong ngày: nếu người đó không thêm, có người đang đọc thư của họ. Khi đó người đó xin gỡ khóa trên trang “Khóa truy cập của tôi”, và một người thứ hai nhận thư để đồng ý.`,
    },
    removed: {
      subject: "Đã gỡ khóa truy cập của ông/bà",
      intro: (name: string) =>
        `Khóa truy cập sau vừa được gỡ và không dùng được nữa: ${name}. Nếu không còn khóa nào, ông/bà ký và trả lời bằng đường dẫn trong thư như trước.`,
    },
  },
  refused: {
    subject: (role: string) => `Không được đồng ý: thay người giữ vai trò ${role}`,
    intro: (by: string) =>
      `${by} không đồng ý với đề nghị dưới đây của ông/bà, nên vai trò này không chuyển cho người nhận.`,
  },
  outgoing: {
    subject: (role: string) => `Ông/bà đã bàn giao vai trò ${role}`,
    intro: (day: string, next: string) =>
      `Từ ngày ${day}, ${next} giữ vai trò dưới đây thay ông/bà. Việc đang chờ đã chuyển sang người nhận; các đường dẫn đã gửi cho ông/bà về việc đó không còn dùng được.`,
    ifUnexpected: "Nếu ông/bà không biết việc này hoặc không đồng ý, xin gọi ngay số điện thoại ở cuối thư.",
  },
  incoming: {
    subject: (role: string) => `Ông/bà nhận vai trò ${role}`,
    intro: (day: string, before: string) =>
      `Từ ngày ${day}, ông/bà giữ vai trò dưới đây, thay ${before}. Ông/bà đăng nhập và nhận thư bằng chính địa chỉ này. Về từng việc đang chờ, ông/bà nhận thư riêng.`,
    ifUnexpected: "Nếu đây là nhầm lẫn, xin gọi số điện thoại ở cuối thư.",
  },
};

/**
 * Builds an email about roles, with a greeting. The recipient's id is appended to `id`, which must identify the event.
 */
export const buildRoleMail = (kind: MailKind, id: string, to: Person, subject: string, blocks: MailBlock[]): Mail =>
  buildMail(to, { id: `${id}-${to.id}`, kind, subject, blocks });
