import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the form on which the desk freezes a nomination or lifts its freeze. */
export const freezeFormMessages = defineMessages({
  vi: {
    pages: {
      freeze: {
        title: "Tạm dừng xét hồ sơ",
        lead: "Dùng khi có đơn thư khiếu nại, tố cáo, hoặc đang thanh tra, kiểm tra, điều tra mà chưa có kết luận.",
        then: "Hồ sơ ở nguyên bước và nơi đang giữ: không được đồng ý, không vào danh sách bỏ phiếu, không vào quyết định. Phiên đang mở vẫn bỏ phiếu kín, nhưng hồ sơ này được giữ lại cho phiên sau. Đơn vị đề nghị và người đang giữ hồ sơ nhận thư báo.",
        act: "Tạm dừng xét",
      },
      lift: {
        title: "Kết thúc việc tạm dừng",
        lead: "Dùng khi việc cần làm rõ đã có kết luận hoặc đã kết thúc.",
        then: "Trừ khi có vi phạm hoặc còn phải chờ việc khác, hồ sơ được xét tiếp ở đúng bước đang dừng. Người đang giữ hồ sơ được bù số ngày làm việc đã tạm dừng. Đơn vị đề nghị và người đang giữ hồ sơ nhận thư báo.",
        act: "Ghi kết quả",
      },
    },
    paperHint: "Số, ngày và nơi ban hành. Ví dụ: Công văn số 21/BC-LM ngày 05/8/2022; hoặc: Đơn đề ngày 12/9/2022.",
    noteHint: {
      freeze: "Ví dụ: chờ kết luận của Thanh tra tỉnh, dự kiến trong tháng 11.",
      lift: "Ví dụ: Thanh tra tỉnh kết luận không có vi phạm, Thông báo ngày 03/11/2022.",
    },
    secret:
      "Loại việc, văn bản và ghi chú chỉ người có quyền tạm dừng hồ sơ đọc được. Đơn vị đề nghị, người thẩm định và thành viên bỏ phiếu chỉ biết hồ sơ đang tạm dừng, từ ngày nào.",
    errors: {
      kind: "Chọn việc cần làm rõ",
      paper: "Ghi văn bản làm căn cứ, ví dụ: Công văn số 21/BC-LM ngày 05/8/2022",
      future: "Ngày của văn bản chưa tới; xin xem lại, ví dụ: 05/8/2022",
      outcome: "Chọn kết quả",
      note: "Ghi một câu để người đọc sau hiểu vì sao",
    },
    stale: {
      frozen: {
        title: "Hồ sơ này đang tạm dừng xét; thao tác vừa rồi không có tác dụng",
        next: "Tình trạng đã đổi từ khi ông/bà mở trang. Dưới đây là điều đang được ghi.",
      },
      free: {
        title: "Hồ sơ này đang được xét; thao tác vừa rồi không có tác dụng",
        next: "Tình trạng đã đổi từ khi ông/bà mở trang: việc tạm dừng đã được bỏ.",
      },
      closed: {
        title: "Hồ sơ này đã kết thúc",
        next: "Không còn gì để tạm dừng hay cho xét tiếp. Nếu đã có quyết định, có thể lập quyết định thu hồi.",
      },
      draft: {
        title: "Hồ sơ này chưa nộp",
        next: "Chỉ tạm dừng được hồ sơ đã nộp. Khi hồ sơ được nộp, xin đánh dấu ở trang của hồ sơ.",
      },
    },
    back: "Về hồ sơ",
  },
  en: {
    pages: {
      freeze: {
        title: "Put the nomination on hold",
        lead: "For a complaint, an inspection or an investigation that has no conclusion yet.",
        then: "It stays in its current stage with its holder, but cannot be approved, listed for a vote or included in a decision. An open session continues in secret and leaves this nomination to a later one. The nominating unit and the holder are notified by email.",
        act: "Put on hold",
      },
      lift: {
        title: "Lift the hold",
        lead: "For when the matter has been concluded or dropped.",
        then: "Unless a violation was found or it waits for something else, it resumes at its current stage. The holder gets the held working days back. The nominating unit and the holder are notified by email.",
        act: "Record the outcome",
      },
    },
    paperHint:
      "Number, date and who issued it. For example: Công văn số 21/BC-LM ngày 05/8/2022; or: complaint of 12/9/2022.",
    noteHint: {
      freeze: "For example: awaiting the provincial inspectorate, expected in November.",
      lift: "For example: the inspectorate found nothing wrong, notice of 03/11/2022.",
    },
    secret:
      "Only those who may put a dossier on hold can see the kind, the document and the note. The nominating unit, reviewers and voters see only that the nomination is on hold, and since when.",
    errors: {
      kind: "Choose what has to be cleared up",
      paper: "Enter the document, for example: Công văn số 21/BC-LM ngày 05/8/2022",
      future: "The document’s date is in the future. Please check it, for example: 05/8/2022",
      outcome: "Choose the outcome",
      note: "Enter a short note for later readers",
    },
    stale: {
      frozen: {
        title: "This nomination is on hold; nothing was done this time",
        next: "It has changed since you opened the page. Its current state is shown below.",
      },
      free: {
        title: "This nomination is not on hold; nothing was done this time",
        next: "It has changed since you opened the page: it is no longer on hold.",
      },
      closed: {
        title: "This nomination has ended",
        next: "It can no longer be put on hold or resumed. An issued decision can be revoked by another decision.",
      },
      draft: {
        title: "This nomination has not been submitted yet",
        next: "Only a submitted nomination can be put on hold. You can do so from its page once it is submitted.",
      },
    },
    back: "Back to the nomination",
  },
});
