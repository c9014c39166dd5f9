import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of the mark that keeps a nomination where it is. */
export const freezeWords = catalogue({
  vi: {
    mark: "Tạm dừng xét",
    kinds: {
      complaint: "Đơn thư khiếu nại, tố cáo",
      inspection: "Thanh tra, kiểm tra",
      investigation: "Điều tra, xác minh",
    },
    outcomes: {
      "nothing-found": "Đã kết luận: không có vi phạm",
      remedied: "Đã kết luận: có thiếu sót, đã khắc phục xong",
      dropped: "Đã rút đơn, hoặc đã đình chỉ việc giải quyết",
      mistake: "Đánh dấu nhầm hồ sơ",
    },
    notice: {
      title: "Hồ sơ đang tạm dừng xét",
      owner: (day: string) => [
        `Từ ${day}, hồ sơ tạm dừng ở bước hiện tại, vì có một việc liên quan cần được làm rõ trước. Quy định yêu cầu như vậy với mọi đề nghị; đây không phải là kết luận về đơn vị hay cá nhân được đề nghị.`,
        "Hồ sơ và mọi kết quả đã có vẫn giữ nguyên. Ông/bà không cần làm gì; khi hồ sơ được xét tiếp, hệ thống gửi thư báo. Ông/bà vẫn có thể rút đề nghị.",
        "Cần hỏi, xin gọi Ban Tổ chức cán bộ theo số điện thoại ở cuối trang.",
      ],
      ownerReturned: "Hồ sơ đang chờ bổ sung vẫn sửa và nộp lại được; hạn nộp không bị tính quá.",
      others: (day: string) => [
        `Từ ${day}, hồ sơ tạm dừng ở bước hiện tại: chưa được đồng ý, chưa đưa vào phiên bỏ phiếu, chưa đưa vào quyết định.`,
        "Cần hỏi, hoặc biết thêm điều gì có liên quan, xin gọi Ban Tổ chức cán bộ theo số điện thoại ở cuối trang.",
      ],
      desk: (name: string, at: string) =>
        `${name} đánh dấu lúc ${at}. Chỉ Ban Tổ chức cán bộ thấy những điều sau.`,
    },
    kind: "Việc cần làm rõ",
    paper: "Văn bản làm căn cứ",
    cited: (number: string, day: string | undefined) =>
      day === undefined ? `Số ${number}` : `Số ${number}, ngày ${day}`,
    outcome: "Kết quả",
    note: { freeze: "Ghi chú vào hồ sơ", lift: "Lý do cho xét tiếp" },
    said: {
      frozen: {
        title: "Đã tạm dừng xét hồ sơ",
        next: "Đơn vị đề nghị và người đang giữ hồ sơ được gửi thư; thư không nói loại việc, văn bản hay ghi chú.",
      },
      unfrozen: {
        title: "Hồ sơ được xét tiếp",
        next: "Đơn vị đề nghị và người đang giữ hồ sơ được gửi thư.",
      },
    },
    links: { freeze: "Tạm dừng xét", lift: "Cho xét tiếp" },
  },
  en: {
    mark: "On hold",
    kinds: {
      complaint: "Complaint",
      inspection: "Inspection",
      investigation: "Investigation",
    },
    outcomes: {
      "nothing-found": "Concluded: nothing wrong was found",
      remedied: "Concluded: shortcomings, which have been remedied",
      dropped: "The complaint was withdrawn, or the proceedings were ended",
      mistake: "Marked by mistake",
    },
    notice: {
      title: "The nomination is on hold",
      owner: (day: string) => [
        `Since ${day} the nomination rests in its present stage, because something connected with it has to be cleared up first. The rules ask for this with every nomination; it is no finding about anybody.`,
        "The dossier and every result so far are kept. You need do nothing; a mail will tell you when it goes on. You may still withdraw the nomination.",
        "Questions? Please call the appraisal desk at the number at the end of this page.",
      ],
      ownerReturned:
        "A dossier that came back can still be corrected and submitted again; its due date does not run out.",
      others: (day: string) => [
        `Since ${day} the nomination rests in its present stage: it is not approved, not put to a vote and not put into a decision.`,
        "If you have questions or know more, please call the appraisal desk at the number at the end of this page.",
      ],
      desk: (name: string, at: string) =>
        `Marked by ${name} at ${at}. Only the desk sees what follows.`,
    },
    kind: "What has to be cleared up",
    paper: "The paper it rests on",
    cited: (number: string, day: string | undefined) =>
      day === undefined ? `No. ${number}` : `No. ${number} of ${day}`,
    outcome: "Outcome",
    note: { freeze: "Note for the file", lift: "Why it goes on" },
    said: {
      frozen: {
        title: "The nomination is on hold",
        next: "Whoever nominates and whoever holds it are mailed; the mails name no kind, paper or note.",
      },
      unfrozen: {
        title: "The nomination goes on",
        next: "Whoever nominates and whoever holds it are mailed.",
      },
    },
    links: { freeze: "Put on hold", lift: "Let it go on" },
  },
});
