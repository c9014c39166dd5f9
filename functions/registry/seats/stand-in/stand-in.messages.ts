import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const standInMessages = defineMessages({
  vi: {
    title: "Cử người làm thay khi vắng",
    lead: "Trong những ngày đã chọn, người làm thay nhận thư và làm được mọi việc của vai trò này. Người vắng mặt vẫn giữ vai trò. Quản trị viên cho thôi làm thay sớm được.",
    seat: "Vai trò",
    name: "Họ và tên người làm thay",
    email: "Địa chỉ thư của người làm thay",
    from: "Từ ngày",
    until: "Đến hết ngày",
    dates: "Làm thay",
    act: "Cử người làm thay",
    reason: "Làm thay khi vắng mặt",
    current: "Người đã được cử",
    waiting: "Đề nghị của ông/bà đang chờ người thứ hai đồng ý",
    approval:
      "Vai trò ở Ban Tổ chức cán bộ và vai trò ký quyết định cần người thứ hai đồng ý. Người ký thay ký với tư cách Phó Chủ tịch.",
    voting:
      "Để cử người bỏ phiếu thay, xin mở đường dẫn trong thư mời của từng phiên. Ở đó cũng có cách gửi ý kiến bằng văn bản.",
    none: "Ông/bà không có vai trò nào cử được người làm thay ở trang này.",
    named: "Đã cử người làm thay.",
    errors: {
      order: "Ngày cuối không được trước ngày đầu",
      long: (days: number) => `Mỗi lần cử được nhiều nhất ${days} ngày`,
      term: "Ngày cuối không được sau ngày ông/bà thôi vai trò này",
      self: "Người làm thay phải là một người khác, với hộp thư khác",
      held: "Người này đã giữ vai trò đó trong những ngày đã chọn",
      nobody: "Không có người thứ hai nào để đồng ý. Xin báo quản trị viên",
      named: "Địa chỉ này đã được ghi dưới một tên khác",
      judges: "Người này thẩm định hoặc bỏ phiếu, nên không làm thay ở một đơn vị được",
      votes: "Người này đã bỏ phiếu cho một đơn vị khác",
    },
  },
  en: {
    title: "Name a stand-in for an absence",
    lead: "On the chosen dates, the stand-in gets the emails of this role and can do all of its work. The absent person keeps the role. An administrator can end the stand-in’s term early.",
    seat: "Role",
    name: "Full name of the stand-in",
    email: "Email address of the stand-in",
    from: "First day",
    until: "Last day",
    dates: "Stands in",
    act: "Name the stand-in",
    reason: "Stands in during an absence",
    current: "Stand-ins already named",
    waiting: "Your proposals that await a second approval",
    approval:
      "The desk’s and the chairman’s roles need a second person’s approval. The chairman’s stand-in signs as vice chairman.",
    voting:
      "To name a deputy for a vote, open the link in that session’s invitation. It also explains how to send a written opinion.",
    none: "You have no role for which this page can name a stand-in.",
    named: "The stand-in has been named.",
    errors: {
      order: "The last day cannot be before the first",
      long: (days: number) => `A stand-in can be named for at most ${withCount(days, "day")}`,
      term: "The last day cannot be after your own term ends",
      self: "The stand-in must be another person, with another mailbox",
      held: "This person already holds the role on those dates",
      nobody: "No second person is available to approve this. Ask an administrator",
      named: "This address is registered under another name",
      judges: "This person appraises or votes, and so cannot stand in at a unit",
      votes: "This person already votes for another organisation",
    },
  },
});
