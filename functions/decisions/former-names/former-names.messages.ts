import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const formerNameMessages = defineMessages({
  vi: {
    title: "Tên trước khi sửa",
    lead: "Tùy tên cũ là của ai, khen thưởng ghi hai tên được tính chung hay riêng khi xét điều kiện và tính tiền thưởng. Văn bản đã ký không thay đổi.",
    individual: {
      question: (name: string) => `“${name}” có phải tên của một người khác trong đơn vị không?`,
      own: "Không, vẫn là người này",
      another: "Có, đó là một người khác",
    },
    collective: {
      question: (name: string) => `“${name}” có phải tên của một tập thể khác trong đơn vị không?`,
      own: "Không, vẫn là tập thể này",
      another: "Có, đó là một tập thể khác",
    },
    hints: {
      own: "Khen thưởng ghi tên cũ và tên mới được tính chung.",
      another: "Khen thưởng ghi tên cũ được tính riêng. Khen thưởng nào cũng ghi nhầm tên thì cần đính chính riêng.",
    },
    ifRenamed: "Chỉ trả lời khi sửa tên.",
    awards: (list: string) => `Khen thưởng khác của tên cũ: ${list}.`,
    newNameAwards: (name: string, list: string) =>
      `Tên mới “${name}” đã có khen thưởng: ${list}. Nếu đó là của người hoặc tập thể khác, bấm “Sửa lại” để kiểm tra tên mới.`,
    newName: {
      question: (name: string, position: string) =>
        `Người này có chức vụ ${position}. Tên mới “${name}” đã có khen thưởng hoặc hồ sơ với chức vụ khác. Đó có phải một người khác trùng tên không?`,
      awards: (list: string) => `Khen thưởng và hồ sơ mang tên này: ${list}.`,
      noMoney: "Câu trả lời này không làm thay đổi tiền thưởng.",
      awaited: "đang đề nghị",
      own: "Không, chỉ là một người",
      another: "Có, là hai người trùng tên",
      hints: {
        own: "Các khen thưởng này được tính chung khi xét điều kiện.",
        another: "Khen thưởng của mỗi người được tính riêng khi xét điều kiện.",
      },
      unchosen: (name: string) => `Chọn câu trả lời: “${name}” ở hai chức vụ là một người hay hai người`,
      states: {
        own: (name: string) => `“${name}” ở chức vụ khác vẫn là người này`,
        another: (name: string) => `“${name}” ở chức vụ khác là một người trùng tên`,
      },
    },
    noAwards: "Tên cũ chưa có khen thưởng nào khác.",
    nowNamed: (name: string) => `nay ghi “${name}”`,
    unchosen: (name: string) => `Chọn câu trả lời: “${name}” có phải tên của người hoặc tập thể khác không`,
    renamed: (former: string, present: string) => `“${former}” đã sửa thành “${present}”`,
    states: { own: "Tính chung với tên mới", another: "Là tên của người hoặc tập thể khác", open: "Chưa trả lời" },
    openTitle: "Cần trả lời tên cũ là của ai",
    openWhy: "Khi chưa trả lời, khen thưởng ghi hai tên được tính riêng, nên có thể bị tặng hoặc chi thưởng hai lần.",
    lastAnswer: (name: string, at: string) => `Trả lời lần cuối: ${name}, ${at}.`,
    tooLate: "Khen thưởng này vừa được đính chính hoặc rút, nên câu trả lời chưa được lưu. Xin quay lại để xem",
    save: "Lưu câu trả lời",
    back: "Quay lại",
  },
  en: {
    title: "Names before a correction",
    lead: "Whose the old name is decides which awards count together for eligibility and prize money. No signed paper changes.",
    individual: {
      question: (name) => `Is “${name}” the name of another person in the unit?`,
      own: "No, it is the same person",
      another: "Yes, it is another person",
    },
    collective: {
      question: (name) => `Is “${name}” the name of another team in the unit?`,
      own: "No, it is the same team",
      another: "Yes, it is another team",
    },
    hints: {
      own: "Awards under the old and the new name count together.",
      another: "Awards under the old name count apart. Any that has the same mistake needs its own correction.",
    },
    ifRenamed: "Answer only if you change the name.",
    awards: (list) => `Other awards of the old name: ${list}.`,
    newNameAwards: (name, list) =>
      `The new name “${name}” already has awards: ${list}. If they are somebody else’s, go back and check the new name.`,
    newName: {
      question: (name, position) =>
        `This awardee’s post is ${position}. The new name “${name}” has awards or dossiers under another post. Is that another person of the same name?`,
      awards: (list) => `Awards and dossiers in that name: ${list}.`,
      noMoney: "This answer changes no prize money.",
      awaited: "not yet decided",
      own: "No, it is one person",
      another: "Yes, two people have this name",
      hints: {
        own: "These awards count together for eligibility.",
        another: "Each person’s awards count apart for eligibility.",
      },
      unchosen: (name) => `Say whether “${name}” in the two posts is one person or two`,
      states: {
        own: (name) => `“${name}” in the other post is the same person`,
        another: (name) => `“${name}” in the other post is a namesake`,
      },
    },
    noAwards: "The old name has no other award.",
    nowNamed: (name) => `now “${name}”`,
    unchosen: (name) => `Say whether “${name}” is the name of another person or team`,
    renamed: (former, present) => `“${former}” was changed to “${present}”`,
    states: { own: "Counts with the new name", another: "Another person’s or team’s name", open: "Not answered" },
    openTitle: "Say whose the old name is",
    openWhy: "Until then, awards under the two names count apart, so one may be granted or paid twice.",
    lastAnswer: (name, at) => `Last answered by ${name}, ${at}.`,
    tooLate: "This award was just corrected or withdrawn, so your answer was not saved. Go back to see it",
    save: "Save the answer",
    back: "Back",
  },
});
