import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page on which the chair of a session settles a tie. */
export const chairWords = catalogue({
  vi: {
    title: "Quyết định khi bằng phiếu",
    lead: (body: string, places: number) =>
      `${body} đã bỏ phiếu ${places === 1 ? "mà vẫn còn một chỗ" : `mà vẫn còn ${places} chỗ`} cho các đối tượng bằng nhau dưới đây. Ông/bà quyết định với tư cách chủ tọa, hoặc thay chủ tọa khi chủ tọa cùng đơn vị, cùng tỉnh với một đối tượng.`,
    rounds: "Kết quả các vòng",
    columns: {
      name: "Đối tượng",
      round: "Vòng",
      agree: "Đồng ý",
      disagree: "Không đồng ý",
      returned: "Bổ sung",
      abstain: "Không ý kiến",
      absent: "Vắng",
      score: "Điểm thẩm định",
    },
    choose: (places: number) =>
      places === 1 ? "Chọn một đối tượng" : `Chọn đúng ${places} đối tượng`,
    chooseAmong: (places: number, names: string) => `Chọn ${places} trong số: ${names}.`,
    chooseHint: "Đối tượng không được chọn sẽ nhận lý do của ông/bà.",
    reason: "Lý do",
    reasonHint:
      "Ghi vào biên bản và hồ sơ của từng đối tượng. Ví dụ: Phong trào bền hơn, nhiều thành viên hơn",
    then: "Quyết định có hiệu lực ngay, được ghi tên ông/bà và không sửa được.",
    act: "Ghi quyết định",
    deadline: (at: string) => `Xin quyết định trước ${at}.`,
    doneTitle: "Đã ghi quyết định của chủ tọa",
    done: (name: string, at: string) => `${name} đã quyết định lúc ${at}.`,
    chosen: "Được chọn",
    next: "Kết quả đang được chuyển tới từng hồ sơ. Ông/bà không cần làm gì thêm.",
    already:
      "Quyết định này đã được ghi trước đó và vẫn giữ nguyên; lần gửi này không thay đổi gì.",
    overTitle: "Việc này không còn chờ quyết định",
    over: "Thời hạn quyết định đã qua hoặc phiên đã kết thúc; lần này không có gì được ghi. Các hồ sơ bằng phiếu được giữ lại cho phiên sau.",
    errors: {
      count: (places: number) =>
        places === 1 ? "Chọn một đối tượng" : `Chọn đúng ${places} đối tượng`,
      kinds: () => "Số cờ chia theo loại: xin chọn đúng số đối tượng trong từng nhóm",
      "reason-missing": () => "Cần lý do, ví dụ: Phong trào bền hơn, nhiều thành viên hơn",
      "reason-long": () => "Lý do dài hơn 1.000 ký tự",
    },
  },
  en: {
    title: "Decide between equals",
    lead: (body: string, places: number) =>
      `${body} has voted, and ${places === 1 ? "one place is" : `${places} places are`} left for the equal nominees below. You decide as the chair, or in the chair's place when the chair is of the unit or province of a nominee.`,
    rounds: "Results of the rounds",
    columns: {
      name: "Nominee",
      round: "Round",
      agree: "Agree",
      disagree: "Do not agree",
      returned: "Supplement",
      abstain: "Abstain",
      absent: "Absent",
      score: "Appraised score",
    },
    choose: (places: number) =>
      places === 1 ? "Choose one nominee" : `Choose exactly ${places} nominees`,
    chooseAmong: (places: number, names: string) => `Choose ${places} of: ${names}.`,
    chooseHint: "Whoever is not chosen is told your reason.",
    reason: "Reason",
    reasonHint:
      "Goes into the minutes and onto the record of each nominee. Example: A longer record, more members",
    then: "The decision holds at once, bears your name and cannot be changed.",
    act: "Record the decision",
    deadline: (at: string) => `Please decide before ${at}.`,
    doneTitle: "The chair's decision is recorded",
    done: (name: string, at: string) => `${name} decided at ${at}.`,
    chosen: "Chosen",
    next: "The results are on their way to the nominations. There is nothing left for you to do.",
    already: "This was recorded before and stands; sending it now changed nothing.",
    overTitle: "No decision is awaited any more",
    over: "The time to decide has passed or the session has ended; nothing was recorded now. The equal nominations are kept for a later session.",
    errors: {
      count: (places: number) =>
        places === 1 ? "Choose one nominee" : `Choose exactly ${places} nominees`,
      kinds: () => "Places are divided by kind: choose the stated number from each group",
      "reason-missing": () => "Say why, for example: A longer record, more members",
      "reason-long": () => "The reason is longer than 1,000 characters",
    },
  },
});
