import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const bulkActionMessages = defineMessages({
  vi: {
    title: (count: number) => `Xử lý ${count} hồ sơ cùng lúc`,
    lead: "Xem mỗi nơi sẽ nhận gì, rồi chọn một việc. Chưa có gì được gửi.",
    more: "Còn hồ sơ khác chưa có ở đây",
    moreNext: (count: number) =>
      `Mỗi lần xử lý được tối đa ${count} hồ sơ. Xong lần này, hãy quay lại danh sách để làm tiếp.`,
    caption: "Các hồ sơ đã chọn, theo nơi đang giữ",
    columns: { holder: "Nơi đang giữ", nominees: "Hồ sơ", gets: "Nếu nhắc" },
    gets: (count: number, people: string): string => {
      if (count === 0) return "Không nhắc được lúc này";
      return people === "" ? "Không có ai để nhắc" : `${people} nhận thư nhắc về ${count} hồ sơ, kèm đường dẫn`;
    },
    act: "Việc cần làm",
    acts: {
      remind: (count: number) => `Nhắc ${count} hồ sơ`,
      reassign: (count: number) => `Chuyển ${count} hồ sơ cho nơi khác thẩm định`,
      run: (count: number) => `Tiếp tục xử lý ${count} hồ sơ`,
    },
    hints: {
      remind:
        "Mỗi người nhận một thư, kèm đường dẫn mới tới tất cả việc đang chờ. Nơi được hỏi mà chưa trả lời cũng được nhắc.",
      reassign: "Ở bước sau, ông/bà chọn nơi nhận và ghi lý do. Đường dẫn của nơi đang giữ khi đó không còn dùng được.",
      run: "Câu trả lời đã ghi vẫn nguyên; không ai phải làm lại việc gì.",
    },
    noSeat: "Không có nơi nào nhận được tất cả. Hãy chọn ít hồ sơ hơn.",
    go: "Làm việc đã chọn",
    back: "Quay lại danh sách",
    idle: "Không có việc nào làm chung được cho các hồ sơ này lúc này.",
    errors: { act: "Chọn một việc" },
  },
  en: {
    title: (count) => `Help ${withCount(count, "nomination")} at once`,
    lead: "Review what each person will receive, then choose one action. Nothing has been sent yet.",
    more: "More nominations wait than are listed here",
    moreNext: (count) => `One action takes at most ${count}. Afterwards, go back to the list for the rest.`,
    caption: "Selected nominations, by holder",
    columns: { holder: "Now with", nominees: "Nominations", gets: "If reminded" },
    gets: (count, people) => {
      if (count === 0) return "Cannot be reminded now";
      return people === "" ? "There is nobody to remind" : `${people}: an email reminder about ${count}, with a link`;
    },
    act: "What to do",
    acts: {
      remind: (count) => `Remind of ${count}`,
      reassign: (count) => `Reassign ${count} to another reviewer`,
      run: (count) => `Restart ${count} from the recorded state`,
    },
    hints: {
      remind:
        "Each person receives one email, with a new link to everything that awaits them. Anyone who was consulted and has not answered is reminded too.",
      reassign: "You choose the reviewer and give the reason next. The current holder’s links then stop working.",
      run: "Recorded answers stay; nobody has to do anything again.",
    },
    noSeat: "No reviewer can take all of them. Select fewer.",
    go: "Apply",
    back: "Back to the list, do nothing",
    idle: "No bulk action is currently available for these nominations.",
    errors: { act: "Choose what to do" },
  },
});
