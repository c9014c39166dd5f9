import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the form by which the desk freezes a nomination, or lets it go on. */
export const freezeFormWords = catalogue({
  vi: {
    pages: {
      freeze: {
        title: "Tạm dừng xét hồ sơ",
        lead: "Dùng khi có đơn thư khiếu nại, tố cáo, hoặc đang thanh tra, kiểm tra, điều tra mà chưa có kết luận.",
        then: "Hồ sơ ở nguyên bước và nơi đang giữ: không được đồng ý, không vào danh sách bỏ phiếu, không vào quyết định. Phiên đang mở vẫn bỏ phiếu kín, nhưng hồ sơ này được giữ lại cho phiên sau. Đơn vị đề nghị và người đang giữ hồ sơ nhận thư báo.",
        act: "Tạm dừng xét",
      },
      lift: {
        title: "Cho xét tiếp hồ sơ",
        lead: "Dùng khi việc cần làm rõ đã có kết luận hoặc đã kết thúc.",
        then: "Hồ sơ được xét tiếp ở đúng bước đang dừng. Người đang giữ hồ sơ có thêm ít nhất 5 ngày làm việc. Đơn vị đề nghị và người đang giữ hồ sơ nhận thư báo.",
        act: "Cho xét tiếp",
      },
    },
    paperHint:
      "Số, ngày và nơi ban hành. Ví dụ: Công văn số 21/BC-LM ngày 05/8/2022; hoặc: Đơn đề ngày 12/9/2022.",
    noteHint: {
      freeze: "Ví dụ: chờ kết luận của Thanh tra tỉnh, dự kiến trong tháng 11.",
      lift: "Ví dụ: Thanh tra tỉnh kết luận không có vi phạm, Thông báo ngày 03/11/2022.",
    },
    secret:
      "Loại việc, văn bản và ghi chú chỉ Ban Tổ chức cán bộ đọc được. Đơn vị đề nghị, người thẩm định và thành viên bỏ phiếu chỉ biết hồ sơ đang tạm dừng, từ ngày nào.",
    errors: {
      kind: { missing: "Chọn việc cần làm rõ" },
      paper: {
        missing: "Ghi văn bản làm căn cứ, ví dụ: Công văn số 21/BC-LM ngày 05/8/2022",
        long: "Văn bản làm căn cứ dài hơn 200 ký tự",
        future: "Ngày của văn bản chưa tới; xin xem lại, ví dụ: 05/8/2022",
      },
      outcome: { missing: "Chọn kết quả" },
      note: {
        missing: "Ghi một câu để người đọc sau hiểu vì sao",
        long: "Ghi chú dài hơn 2.000 ký tự",
      },
    },
    stale: {
      frozen: {
        title: "Hồ sơ này đang tạm dừng xét; lần bấm vừa rồi không làm gì",
        next: "Tình trạng đã đổi từ khi ông/bà mở trang. Dưới đây là điều đang được ghi.",
      },
      free: {
        title: "Hồ sơ này đang được xét; lần bấm vừa rồi không làm gì",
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
    typed: "Điều ông/bà vừa ghi",
    back: "Về hồ sơ",
  },
  en: {
    pages: {
      freeze: {
        title: "Put the nomination on hold",
        lead: "For a complaint, an inspection or an investigation that has no conclusion yet.",
        then: "It stays in its stage and with its holder: it is not approved, not put on the list of a vote, not put into a decision. A session that is open goes on in secret, and leaves this nomination to a later one. Whoever nominates and whoever holds it are told by mail.",
        act: "Put on hold",
      },
      lift: {
        title: "Let the nomination go on",
        lead: "For when what had to be cleared up is concluded or over.",
        then: "It goes on in the stage where it rests. Its holder has at least 5 more working days. Whoever nominates and whoever holds it are told by mail.",
        act: "Let it go on",
      },
    },
    paperHint:
      "Number, date and who issued it. For example: Công văn số 21/BC-LM ngày 05/8/2022; or: complaint of 12/9/2022.",
    noteHint: {
      freeze: "For example: waits for the provincial inspectorate, expected in November.",
      lift: "For example: the inspectorate found nothing wrong, notice of 03/11/2022.",
    },
    secret:
      "Only the desk reads the kind, the paper and the note. Whoever nominates, reviews or votes learns only that the nomination is on hold, and since when.",
    errors: {
      kind: { missing: "Choose what has to be cleared up" },
      paper: {
        missing: "Name the paper, for example: Công văn số 21/BC-LM ngày 05/8/2022",
        long: "The paper is longer than 200 characters",
        future: "The date of the paper is not yet there; please check, for example: 05/8/2022",
      },
      outcome: { missing: "Choose the outcome" },
      note: {
        missing: "Write a sentence for whoever reads this later",
        long: "The note is longer than 2,000 characters",
      },
    },
    stale: {
      frozen: {
        title: "This nomination is on hold; nothing was done this time",
        next: "It has changed since you opened the page. What stands now is below.",
      },
      free: {
        title: "This nomination goes on; nothing was done this time",
        next: "It has changed since you opened the page: it is no longer on hold.",
      },
      closed: {
        title: "This nomination has ended",
        next: "There is nothing left to hold or let go on. An issued decision can be revoked by another.",
      },
      draft: {
        title: "This nomination was not submitted yet",
        next: "Only a submitted one can be put on hold. Mark it on its page once it is submitted.",
      },
    },
    typed: "What you had typed",
    back: "Back to the nomination",
  },
});
