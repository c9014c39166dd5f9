import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

const { leastSecret } = sessionRules;

/** Words of the page on which somebody leaves a role that nobody takes over. */
export const endRoleWords = catalogue({
  vi: {
    title: "Thôi giữ vai trò",
    lead: "Dùng khi một người rời đi mà chưa có ai thay. Nếu đã có người thay, hãy bàn giao: việc đang chờ chuyển ngay sang người đó.",
    handOver: "Bàn giao cho người khác",
    from: "Người thôi giữ vai trò",
    until: "Ngày cuối cùng giữ vai trò",
    untilHint: "Nếu người đó thôi ngay bây giờ, ghi ngày hôm qua.",
    reason: "Lý do",
    reasonHint: "Ví dụ: chuyển công tác từ 01/11. Lý do được ghi vào nhật ký.",
    then: "Từ hôm sau, người đó không đăng nhập bằng vai trò này được nữa, và các đường dẫn đã gửi cho họ hết dùng được. Người đó được báo qua thư.",
    voting: "Trong phiên đang mở, người đó bỏ phiếu được đến hết ngày cuối cùng ghi ở trên.",
    proposed: (voices: string) =>
      `Không ai kết thúc vai trò này một mình. Khi ông/bà gửi đề nghị, chưa có gì thay đổi, cho đến khi một trong những người sau đồng ý qua đường dẫn trong thư: ${voices}.`,
    act: "Ghi thôi giữ vai trò",
    propose: "Gửi đề nghị",
    back: "Quay lại",
    nobody: "Chưa có ai giữ vai trò này",
    nobodyNext: "Không có gì để kết thúc.",
    alone: "Không còn ai có thể đồng ý",
    aloneNext: `Cần một người thứ hai đồng ý, mà ngoài ông/bà chưa ai có quyền đó. Người do ông/bà ghi vào vai trò thì sau ${seatRules.daysOfBeingNew} ngày mới trả lời được; khi đó xin gửi lại. Chưa có gì thay đổi.`,
    last: "Đây là quản trị cuối cùng",
    lastNext:
      "Nếu thôi, sẽ không còn ai quản trị được hệ thống, tính cả những người đã có ngày thôi hoặc đang được đề nghị thôi. Xin ghi thêm một quản trị, hoặc bàn giao.",
    lackingTitle: "Sẽ thiếu người",
    lacking: {
      officer: "Không còn ai lập hồ sơ cho đơn vị này, cho đến khi ông/bà ghi thêm người.",
      reviewer:
        "Liên minh này không còn người thẩm định: hồ sơ của tỉnh chờ cho đến khi ông/bà ghi thêm người.",
      "cluster-voter":
        "Liên minh này không còn phiếu trong cụm, cho đến khi ông/bà ghi thêm người.",
      desk: "Không còn ai ở Ban Tổ chức cán bộ xử lý hồ sơ và mở phiên của Hội đồng.",
      "council-member": "Hội đồng không còn ủy viên nào ngoài Chủ tịch Hội đồng.",
      "council-chair":
        "Hội đồng không còn Chủ tịch: khi số phiếu bằng nhau, không ai quyết định được.",
      chairman: "Không còn ai ký quyết định, cho đến khi ông/bà ghi thêm người.",
      administrator: "Không còn ai quản trị hệ thống.",
      council: `Hội đồng còn dưới ${leastSecret} người: không bỏ phiếu kín được, cho đến khi ông/bà ghi thêm ủy viên.`,
    },
    errors: {
      from: "Chọn người thôi giữ vai trò",
      until: "Ghi ngày đúng dạng, từ hôm qua trở đi và trong vòng một năm tới",
      reason: "Ghi lý do, từ 5 đến 500 ký tự",
    },
  },
  en: {
    title: "End a role",
    lead: "For somebody who leaves while nobody follows yet. Where somebody does, hand the role over: all that waits then goes there at once.",
    handOver: "Hand over to somebody",
    from: "Who leaves the role",
    until: "Last day in the role",
    untilHint: "Give yesterday for somebody who leaves at once.",
    reason: "Reason",
    reasonHint: "For example: moves to another post on 01/11. It goes into the log.",
    then: "From the next day this person cannot sign in by the role, and mailed links for it do nothing. The person is told by mail.",
    voting: "In a session that is open, this person can vote until the end of that last day.",
    proposed: (voices: string) =>
      `Nobody ends this role alone. Once you have sent the proposal nothing changes until one of these agrees by a mailed link: ${voices}.`,
    act: "End the role",
    propose: "Send the proposal",
    back: "Back",
    nobody: "Nobody holds this role",
    nobodyNext: "There is nothing to end.",
    alone: "Nobody is left who could agree",
    aloneNext: `A second person has to agree, and nobody but you may yet. Whom you brought into a role may answer after ${seatRules.daysOfBeingNew} days; send it again then. Nothing has changed.`,
    last: "This is the last administrator",
    lastNext:
      "Nobody could run the system afterwards, counting endings that are scheduled or await approval. Record another administrator, or hand over.",
    lackingTitle: "Somebody will be missing",
    lacking: {
      officer: "Nobody will nominate for this unit until you record somebody.",
      reviewer:
        "This alliance will have no reviewer: nominations of the province wait until you record somebody.",
      "cluster-voter": "This alliance will have no vote in its cluster until you record somebody.",
      desk: "Nobody will be at the desk to handle nominations and open the council’s sessions.",
      "council-member": "The council will have no member but its chair.",
      "council-chair": "The council will have no chair: nobody can settle a tie.",
      chairman: "Nobody will sign decisions until you record somebody.",
      administrator: "Nobody will run the system.",
      council: `The council will have fewer than ${leastSecret} people: no vote is secret until you record more.`,
    },
    errors: {
      from: "Choose who leaves",
      until: "Give a day, from yesterday on and at most a year ahead",
      reason: "Give the reason, 5 to 500 characters",
    },
  },
});
