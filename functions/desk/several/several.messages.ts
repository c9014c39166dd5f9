import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of helping several nominations at once. */
export const severalWords = catalogue({
  vi: {
    title: (count: number) => `Xử lý ${count} hồ sơ cùng lúc`,
    lead: "Xem mỗi nơi sẽ nhận gì, rồi chọn một việc. Chưa có gì được gửi.",
    caption: "Các hồ sơ đã chọn, theo nơi đang giữ",
    columns: { holder: "Nơi đang giữ", nominees: "Hồ sơ", gets: "Nếu nhắc" },
    gets: (count: number, people: string) =>
      count === 0
        ? "Không nhắc được lúc này"
        : people === ""
          ? `Ban Tổ chức cán bộ được báo về ${count} hồ sơ`
          : `${people} nhận thư nhắc về ${count} hồ sơ, kèm đường dẫn`,
    act: "Việc cần làm",
    acts: {
      remind: (count: number) => `Nhắc ${count} hồ sơ`,
      reassign: (count: number) => `Giao ${count} hồ sơ cho nơi khác thẩm định`,
      run: (count: number) => `Cho ${count} hồ sơ chạy tiếp từ bước đang đứng`,
    },
    hints: {
      remind:
        "Mỗi người nhận một thư, kèm đường dẫn mới tới tất cả việc đang chờ. Nơi được hỏi mà chưa trả lời cũng được nhắc.",
      reassign:
        "Bước sau hỏi giao cho ai và vì sao. Đường dẫn của nơi đang giữ khi đó hết dùng được.",
      run: "Câu trả lời đã ghi vẫn nguyên; không ai phải làm lại việc gì.",
    },
    noSeat: "Không có nơi nào nhận được tất cả. Hãy chọn ít hồ sơ hơn.",
    go: "Làm việc đã chọn",
    back: "Về danh sách, không làm gì",
    idle: "Không có việc nào làm chung được cho các hồ sơ này lúc này.",
    errors: { act: "Chọn một việc" },
  },
  en: {
    title: (count) => `Help ${count} ${count === 1 ? "nomination" : "nominations"} at once`,
    lead: "See what everybody will get, then choose one act. Nothing has been sent yet.",
    caption: "Those chosen, by who has them",
    columns: { holder: "Now with", nominees: "Nominations", gets: "If reminded" },
    gets: (count, people) =>
      count === 0
        ? "Cannot be reminded now"
        : people === ""
          ? `The appraisal desk is told of ${count}`
          : `${people}: reminded of ${count} by mail, with a link`,
    act: "What to do",
    acts: {
      remind: (count) => `Remind of ${count}`,
      reassign: (count) => `Give ${count} to somebody else to review`,
      run: (count) => `Let ${count} go on from where the record stands`,
    },
    hints: {
      remind:
        "Each person gets one mail, with a new link to all that waits there. Whoever was asked and has not answered is reminded, too.",
      reassign: "To whom and why is asked next. Links of the present holder then stop working.",
      run: "Recorded answers stay; nobody has to do anything again.",
    },
    noSeat: "Nobody may take all of them. Choose fewer.",
    go: "Do what was chosen",
    back: "Back to the list, do nothing",
    idle: "There is nothing that can be done about all of these at once now.",
    errors: { act: "Choose what to do" },
  },
});
