import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const duplicateMessages = defineMessages({
  vi: {
    title: "Xử lý hồ sơ trùng",
    none: "Hồ sơ này không trùng với hồ sơ nào khác, hoặc đã kết thúc. Nếu hồ sơ còn bị đánh dấu trùng, hệ thống tự bỏ dấu trong vòng một giờ.",
    changed: "Hồ sơ để đối chiếu vừa thay đổi. Chưa có gì được ghi; xin xem lại rồi gửi.",
    dossier: "Hồ sơ khác đề nghị cùng hình thức khen thưởng:",
    recorded: (year: number) => `Một người cùng họ tên ở đơn vị này đã được tặng năm ${year}.`,
    act: "Kết luận",
    close: "Cùng một đối tượng: đóng hồ sơ này, không mở lại được",
    anotherPerson: "Là người khác trùng họ tên: xét tiếp hồ sơ này",
    reason: "Căn cứ",
    reasonHint: "Đơn vị và những người xét hồ sơ đọc được nội dung này.",
    secondPerson: "Hồ sơ này chỉ đóng được khi người thứ hai đồng ý. Trong lúc chờ, hồ sơ tạm dừng.",
    send: "Ghi kết luận",
    standing: {
      toldApart: (name: string, at: string) => `${name} đã kết luận là người khác trùng họ tên, lúc ${at}.`,
      closed: (name: string, at: string) => `${name} đã đóng hồ sơ này lúc ${at}.`,
      somebody: "Một người khác",
      unsaved: "Kết luận đó giữ nguyên; căn cứ của ông/bà chưa được ghi.",
    },
  },
  en: {
    title: "Resolve a duplicate",
    none: "This dossier duplicates no other, or has ended. If it is still marked as a duplicate, the system clears the mark within an hour.",
    changed: "The dossier to compare with has just changed. Nothing was recorded; please look again and send.",
    dossier: "Another dossier proposes the same award:",
    recorded: (year) => `A person of this name in this unit received the award in ${year}.`,
    act: "Your finding",
    close: "The same nominee: close this dossier for good",
    anotherPerson: "Another person of the same name: let this dossier continue",
    reason: "Grounds",
    reasonHint: "The unit and those who decide on the dossier can read this.",
    secondPerson: "This dossier closes only if a second person agrees. It is on hold meanwhile.",
    send: "Record the finding",
    standing: {
      toldApart: (name, at) => `${name} found that this is another person of the same name, ${at}.`,
      closed: (name, at) => `${name} closed this dossier, ${at}.`,
      somebody: "Somebody else",
      unsaved: "That stands, and your grounds were not recorded.",
    },
  },
});
