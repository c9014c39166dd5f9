import { catalogue } from "../../platform/messages/catalogue.ts";

/** Who can do what alone, and who cannot; and the changes of deciding roles that wait for a second person. */
export const powerWords = catalogue({
  vi: {
    title: "Ai làm được gì một mình",
    deciding:
      "Vai trò quyết định hoặc bỏ phiếu (Chủ tịch ký quyết định, Ban Tổ chức cán bộ, Quản trị danh bạ, Hội đồng, người bỏ phiếu của cụm): không ai giao hay chuyển được một mình. Quản trị danh bạ đề nghị; người đang giữ vai trò, một người khác cùng vai trò hoặc một quản trị khác phải đồng ý. Người đề nghị và người nhận không trả lời được.",
    others:
      "Vai trò khác (cán bộ lập hồ sơ, người thẩm định của tỉnh): quản trị danh bạ bàn giao một mình. Thành viên của cụm thi đua do Ban Tổ chức cán bộ ghi, và giữ nguyên từ phiên bình xét đầu tiên trong năm.",
    rules:
      "Quy tắc bỏ phiếu (tỷ lệ đồng ý, số người phải bỏ phiếu, cách xử lý khi bằng phiếu): không ai đổi được một mình. Quản trị danh bạ hoặc Ban Tổ chức cán bộ ghi quy định mới; một người khác trong số đó phải đồng ý. Trước ngày có hiệu lực, một người rút lại được.",
    told: "Lần nào người bàn giao và người nhận cũng được báo qua thư, và việc đó được ghi vào nhật ký; nhật ký bị sửa thì phát hiện được.",
    operator:
      "Người vận hành máy chủ nạp được tệp danh bạ, nên ghi được ai giữ bất kỳ vai trò nào; lần nạp nào cũng có trong nhật ký.",
    reviews:
      "Thẩm định: không ai thẩm định hồ sơ của đơn vị mình, hồ sơ mình đã lập hoặc đã cho ý kiến ở bước trước. Người khác cùng vai trò được hỏi thay; nếu không có ai, Ban Tổ chức cán bộ giao nơi khác.",
    signatures:
      "Ký quyết định: chỉ người giữ vai trò Chủ tịch ký quyết định. Nếu danh sách có chính mình hoặc đơn vị mình, người khác phải ký thay.",
    passkeys:
      "Ai đã thêm khóa truy cập thì ký quyết định và đồng ý thay người giữ vai trò quyết định phải có khóa đó. Khóa bị mất chỉ được gỡ bằng một khóa khác của mình, hoặc khi một người thứ hai đồng ý.",
    log: "Xem nhật ký vai trò",
    proposals: "Đề nghị đang chờ người thứ hai đồng ý",
    proposed: "Đã gửi đề nghị",
    proposedNext: (names: string) =>
      `Chưa có gì thay đổi. Những người sau đã được gửi thư để trả lời: ${names}.`,
    change: "Thay đổi",
    by: "Người đề nghị",
    until: "Trả lời trước",
    ending: (name: string, until: string) => `${name} thôi giữ sau ngày ${until}`,
    fromTo: (from: string | undefined, to: string) =>
      from === undefined ? `thêm ${to}` : `từ ${from} sang ${to}`,
  },
  en: {
    title: "Who can do what alone",
    deciding:
      "Roles that decide or vote (chairman who signs, appraisal desk, administrator, the council, who votes in a cluster): nobody can give or pass them on alone. An administrator proposes; the present holder, another holder of the role or another administrator has to agree. Neither the proposer nor the next person can.",
    others:
      "Other roles (officers who nominate, provincial reviewers): an administrator hands them over alone. The desk records who belongs to a cluster, which stays from its first vote of the year on.",
    rules:
      "Rules of votes (the share that must agree, the quorum, how ties are decided): nobody changes them alone. An administrator or the desk enters a new regulation; another one of them has to agree. Until it is in force, one person may withdraw it.",
    told: "Each time both who leaves and who comes are told by mail, and it stands in a log in which a change is noticed.",
    operator:
      "Whoever runs the server can load a registry file, and so record who holds any role; every loading is in the log.",
    reviews:
      "Reviews: nobody reviews a nomination of the own unit, one that he or she wrote, or one judged at an earlier stage. Another holder of the role is asked; where there is none, the desk gives it to somebody else.",
    signatures:
      "Decisions: only the chairman’s seat signs. Where the list has the signer or a unit of the signer, somebody else has to sign.",
    passkeys:
      "Whoever has added a passkey signs decisions, and agrees to another holder of a deciding role, only with it. A lost one is removed with another one of the same person, or when a second person agrees.",
    log: "See the log of roles",
    proposals: "Proposals that wait for a second person",
    proposed: "The proposal was sent",
    proposedNext: (names: string) =>
      `Nothing has changed yet. These people were mailed and may answer: ${names}.`,
    change: "Change",
    by: "Proposed by",
    until: "Answer before",
    ending: (name: string, until: string) => `${name} leaves after ${until}`,
    fromTo: (from: string | undefined, to: string) =>
      from === undefined ? `one more: ${to}` : `from ${from} to ${to}`,
  },
});
