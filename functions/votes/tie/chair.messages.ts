import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

/** Messages for the page on which a session's chair breaks a tie. */
export const chairMessages = defineMessages({
  vi: {
    title: "Quyết định khi xếp ngang nhau",
    lead: (body: string, places: number) =>
      `${body} đã bỏ phiếu ${places === 1 ? "mà vẫn còn một suất" : `mà vẫn còn ${places} suất`} cho các đối tượng bằng nhau dưới đây. Ông/bà quyết định với tư cách chủ tọa, hoặc thay chủ tọa khi chủ tọa không trả lời hoặc có liên quan đến một đối tượng.`,
    rounds: "Kết quả các vòng",
    columns: {
      name: "Đối tượng",
      round: "Vòng",
      agree: "Đồng ý",
      disagree: "Không đồng ý",
      returned: "Trả lại",
      abstain: "Không ý kiến",
      absent: "Vắng",
      score: "Điểm thẩm định",
    },
    choose: (places: number) => (places === 1 ? "Chọn một đối tượng" : `Chọn đúng ${places} đối tượng`),
    chooseAmong: (places: number, names: string) => `Chọn ${places} trong số: ${names}.`,
    chooseHint: "Đối tượng không được chọn đọc được lý do trong hồ sơ của mình.",
    hold: {
      title: (names: string) => `Đang tạm dừng xét: ${names}`,
      consequence:
        "Ông/bà vẫn chọn được hồ sơ đang tạm dừng. Kết quả được công bố ngay sau quyết định này; nếu khi đó hồ sơ được chọn còn tạm dừng, suất của hồ sơ ấy được để lại cho một phiên bỏ phiếu khác.",
      heldBack: (names: string) =>
        `Còn tạm dừng khi công bố kết quả, nên suất được để lại cho một phiên bỏ phiếu khác: ${names}.`,
    },
    reason: "Lý do",
    reasonHint: "Ghi vào biên bản và hồ sơ của từng đối tượng. Ví dụ: Phong trào bền hơn, nhiều thành viên hơn",
    consequence: "Quyết định có hiệu lực ngay, được ghi tên ông/bà và không sửa được.",
    act: "Ghi quyết định",
    deadline: (at: string) => `Xin quyết định trước ${at}.`,
    doneTitle: "Đã ghi quyết định",
    done: (name: string, at: string) => `${name} đã quyết định lúc ${at}.`,
    chosen: "Được chọn",
    next: "Kết quả đang được chuyển tới từng hồ sơ. Ông/bà không cần làm gì thêm.",
    overTitle: "Việc này không còn chờ quyết định",
    over: "Thời hạn quyết định đã qua hoặc phiên đã kết thúc; lần này không có gì được ghi. Các hồ sơ xếp ngang nhau được giữ lại cho phiên sau.",
    errors: {
      count: (places: number) => (places === 1 ? "Chọn một đối tượng" : `Chọn đúng ${places} đối tượng`),
      kinds: () => "Số cờ chia theo loại: xin chọn đúng số đối tượng trong từng nhóm",
      "reason-missing": () => "Cần lý do, ví dụ: Phong trào bền hơn, nhiều thành viên hơn",
    },
  },
  en: {
    title: "Break the tie",
    lead: (body: string, places: number) =>
      `${body} has voted, and ${withCount(places, "place is", "places are")} left for the tied nominees below. You decide as the chair, or in the chair's place if the chair has not answered or is connected with a nominee.`,
    rounds: "Results of the rounds",
    columns: {
      name: "Nominee",
      round: "Round",
      agree: "Agree",
      disagree: "Do not agree",
      returned: "Return",
      abstain: "Abstain",
      absent: "Absent",
      score: "Appraised score",
    },
    choose: (places: number) => `Choose exactly ${withCount(places, "nominee")}`,
    chooseAmong: (places: number, names: string) => `Choose ${places} of: ${names}.`,
    chooseHint: "Nominees who are not chosen can read your reason in their dossiers.",
    hold: {
      title: (names) => `On hold: ${names}`,
      consequence:
        "You may still choose a nominee who is on hold. The result is announced right after your decision. If a chosen nominee is still on hold then, that place goes to another vote.",
      heldBack: (names) => `Still on hold when the result was announced, so the place goes to another vote: ${names}.`,
    },
    reason: "Reason",
    reasonHint: "Included in the minutes and in each nominee's record. Example: A longer record, more members",
    consequence: "The decision takes effect immediately, is recorded under your name and cannot be changed.",
    act: "Record the decision",
    deadline: (at: string) => `Please decide before ${at}.`,
    doneTitle: "The decision has been recorded",
    done: (name: string, at: string) => `${name} decided at ${at}.`,
    chosen: "Chosen",
    next: "The results are being applied to the nominations. You do not need to do anything else.",
    overTitle: "A decision is no longer needed",
    over: "The deadline has passed or the session has ended, so nothing was recorded. The tied nominations are kept for a later session.",
    errors: {
      count: (places: number) => `Choose exactly ${withCount(places, "nominee")}`,
      kinds: () => "Places are divided by kind: choose the stated number from each group",
      "reason-missing": () => "Enter a reason, for example: A longer record, more members",
    },
  },
});
