import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const freezeMessages = defineMessages({
  vi: {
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
      violation: "Đã kết luận: có vi phạm. Vẫn tạm dừng, để xét việc không khen thưởng",
    },
    notice: {
      title: "Hồ sơ đang tạm dừng xét",
      owner: (day: string) => [
        `Từ ${day}, hồ sơ tạm dừng ở bước hiện tại, vì có một việc liên quan cần được làm rõ trước. Quy định yêu cầu như vậy với mọi đề nghị; đây không phải là kết luận về đơn vị hay cá nhân được đề nghị.`,
        "Hồ sơ và mọi kết quả đã có vẫn giữ nguyên. Ông/bà không cần làm gì, và vẫn có thể rút đề nghị.",
        "Cần hỏi, xin gọi số điện thoại ở cuối trang.",
      ],
      ownerReturned: "Hồ sơ đang chờ bổ sung vẫn sửa và nộp lại được; hạn nộp không bị tính quá.",
      others: (day: string) => [
        `Từ ${day}, hồ sơ tạm dừng ở bước hiện tại: chưa được đồng ý, chưa đưa vào phiên bỏ phiếu, chưa đưa vào quyết định.`,
        "Cần hỏi, hoặc biết thêm điều gì có liên quan, xin gọi số điện thoại ở cuối trang.",
      ],
      desk: (name: string, at: string) =>
        `${name} đánh dấu lúc ${at}. Chỉ người có quyền tạm dừng hồ sơ thấy những điều sau.`,
    },
    kind: "Việc cần làm rõ",
    paper: "Văn bản làm căn cứ",
    cited: (number: string, day: string | undefined) =>
      day === undefined ? `Số ${number}` : `Số ${number}, ngày ${day}`,
    outcome: "Kết quả",
    note: { freeze: "Ghi chú vào hồ sơ", lift: "Căn cứ của kết quả" },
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
    stillPaused: {
      title: "Đã ghi kết quả, nhưng hồ sơ chưa được xét tiếp",
      next: (pause: string) => `Hồ sơ còn chờ vì lý do khác: “${pause}”.`,
    },
    links: {
      freeze: "Tạm dừng xét",
      lift: "Cho xét tiếp",
      refuse: "Không khen thưởng",
      proposal: "Xem đề nghị không khen thưởng",
    },
  },
  en: {
    kinds: {
      complaint: "Complaint",
      inspection: "Inspection",
      investigation: "Investigation",
    },
    outcomes: {
      "nothing-found": "Concluded: nothing wrong was found",
      remedied: "Concluded: shortcomings, which have been remedied",
      dropped: "The complaint was withdrawn, or the proceedings were ended",
      mistake: "Put on hold by mistake",
      violation: "Concluded: a violation was found. Keep the hold, and go on to refuse the award",
    },
    notice: {
      title: "The nomination is on hold",
      owner: (day: string) => [
        `The nomination has been on hold at its current stage since ${day}, because a related matter has to be cleared up first. The rules require this for every nomination; it is not a finding against anyone.`,
        "The dossier and all results so far are kept. There is nothing for you to do. You may still withdraw the nomination.",
        "Questions? Please call the number at the end of this page.",
      ],
      ownerReturned: "A returned dossier can still be corrected and submitted again; it does not become overdue.",
      others: (day: string) => [
        `The nomination has been on hold at its current stage since ${day}: it cannot be approved, put to a vote or included in a decision.`,
        "If you have questions or know more, please call the number at the end of this page.",
      ],
      desk: (name: string, at: string) =>
        `Put on hold by ${name} at ${at}. Only those who may put it on hold see what follows.`,
    },
    kind: "What has to be cleared up",
    paper: "Supporting document",
    cited: (number: string, day: string | undefined) =>
      day === undefined ? `No. ${number}` : `No. ${number} of ${day}`,
    outcome: "Outcome",
    note: { freeze: "Note for the file", lift: "Grounds for the outcome" },
    said: {
      frozen: {
        title: "The nomination is on hold",
        next: "The nominating unit and the current holder are emailed; the emails do not mention the kind, document or note.",
      },
      unfrozen: {
        title: "The nomination has resumed",
        next: "The nominating unit and the current holder are emailed.",
      },
    },
    stillPaused: {
      title: "The outcome is recorded, but the nomination has not resumed",
      next: (pause) => `It still waits for another reason: “${pause}”.`,
    },
    links: { freeze: "Put on hold", lift: "Resume", refuse: "Refuse the award", proposal: "See the proposed refusal" },
  },
});
