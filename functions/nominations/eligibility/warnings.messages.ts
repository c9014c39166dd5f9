import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const warningMessages = defineMessages({
  vi: {
    duplicate: "Đã có hồ sơ khác cho cùng đối tượng",
    held: "Đối tượng đã được tặng hình thức khen thưởng này",
    heldNext: "Vì vậy bản nháp này không còn là việc phải làm. Ông/bà có thể bỏ hồ sơ ở cuối trang.",
    scopes: {
      life: "Hình thức khen thưởng này chỉ tặng một lần cho mỗi người, dù đề nghị ở đợt nào.",
      year: "Trong một năm, mỗi đối tượng chỉ nộp được một hồ sơ cho hình thức khen thưởng này.",
      season: "Trong một đợt, mỗi đối tượng chỉ nộp được một hồ sơ cho một hình thức khen thưởng.",
    },
    useFirst: "Hãy dùng hồ sơ đã có, hoặc rút hồ sơ đó nếu chưa có kết quả.",
    recordAnswer: "Hồ sơ đó đã được trình. Nếu không được tặng, Liên minh tỉnh phải ghi nhận văn bản trả lời trước đã.",
    ofPredecessor: (reference: string) =>
      `Đó là hồ sơ ${reference} của đơn vị trước khi sáp nhập. Cần hỏi về hồ sơ này, xin gọi số điện thoại ở cuối trang.`,
    namesake: "Nếu đây là người khác trùng tên, hãy bỏ hồ sơ này, lập đề nghị mới và đánh dấu là người trùng tên.",
    sameName: (person: string) => `Đã có hồ sơ của người cùng tên: ${person}`,
    sameNameNext: "Hai hồ sơ được tính là của hai người khác nhau. Nếu là một người, xin chỉ nộp một hồ sơ.",
    resolve: "Xử lý hồ sơ trùng",
    openAward: "Xem khen thưởng đã có",
    openFirst: "Mở hồ sơ đã có",
    noFlag: (group: string) => `${group} đã đề nghị đủ số Cờ thi đua của năm`,
    noPlace:
      "Không còn suất nào, nên hồ sơ này sẽ không được bình xét chọn, trừ khi số suất được tăng. Đơn vị có thể đề nghị hình thức khen thưởng khác.",
    onlyMerit: "Hồ sơ này chỉ còn có thể được đề nghị Bằng khen.",
  },
  en: {
    duplicate: "This nominee already has another dossier",
    held: "This nominee already holds this award",
    heldNext: "This draft is therefore no longer among your tasks. You can discard it at the end of the page.",
    scopes: {
      life: "A person receives this award only once, whichever season they are nominated in.",
      year: "A nominee can have only one submitted dossier for this award in a year.",
      season: "A nominee can have only one submitted dossier for an award in a season.",
    },
    useFirst: "Use the existing one, or withdraw it if it has no result yet.",
    recordAnswer: "That one was sent to the grantor. If it was refused, the province must first record that answer.",
    ofPredecessor: (reference) =>
      `It is dossier ${reference} of a unit that has merged into yours. To ask about it, call the number at the end of this page.`,
    namesake:
      "If this is another person of the same name, discard this dossier, start a new one and mark them as a namesake.",
    sameName: (person) => `A person of this name already has a dossier: ${person}`,
    sameNameNext: "They count as two people. If they are one person, submit only one dossier.",
    resolve: "Resolve the duplicate",
    openAward: "See the award",
    openFirst: "Open the existing dossier",
    noFlag: (group) => `${group} has proposed all its flags of the year`,
    noPlace:
      "No place is left, so this dossier cannot be chosen unless more places are allowed. The unit can nominate for another award.",
    onlyMerit: "This dossier can now be proposed only for a certificate of merit.",
  },
});
