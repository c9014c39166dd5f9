import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the form on which the desk corrects, changes or revokes an issued decision. */
export const amendMessages = defineMessages({
  vi: {
    titles: {
      correct: (number: string) => `Đính chính Quyết định số ${number}`,
      change: (number: string) => `Sửa đổi, bổ sung Quyết định số ${number}`,
      revoke: (number: string) => `Thu hồi khen thưởng tại Quyết định số ${number}`,
    },
    leads: {
      correct:
        "Dùng khi quyết định ghi sai nội dung, như tên, chức vụ, đơn vị. Hệ thống soạn một quyết định đính chính để Chủ tịch ký; bản cũ được giữ nguyên và ghi rõ đã được đính chính. Lỗi chỉ về trình bày thì đính chính bằng công văn, không lập ở đây.",
      change:
        "Dùng khi nội dung đúng lúc ký nhưng nay phải ghi khác. Hệ thống soạn một quyết định sửa đổi, bổ sung để Chủ tịch ký.",
      revoke:
        "Hệ thống soạn một quyết định hủy bỏ khen thưởng, thu hồi hiện vật và tiền thưởng để Chủ tịch ký. Khi đã ký, khen thưởng bị thu hồi không còn được tính.",
    },
    one: {
      title: "Sửa khen thưởng này",
      correct: { title: "Đính chính", hint: "Quyết định ghi sai tên, chức vụ hoặc đơn vị." },
      revoke: { title: "Thu hồi khen thưởng", hint: "Các đối tượng khác trong quyết định giữ nguyên." },
      consequence: "Mỗi lần sửa là một quyết định mới do Chủ tịch ký.",
      back: "Quay lại hồ sơ",
      several: "Làm cho nhiều đối tượng của quyết định này",
    },
    change: (number: number) => `Chỗ cần sửa ${number}`,
    nominee: "Đối tượng",
    part: "Phần cần sửa",
    parts: { name: "Tên", kind: "Chức vụ", place: "Đơn vị, địa phương" },
    to: "Ghi lại là",
    toHint: "Viết đầy đủ như sẽ in, ví dụ: HTX Nông nghiệp Công bằng Pô Kô.",
    more: "Thêm một chỗ sửa",
    scope: "Thu hồi của ai?",
    whole: (count: string) => `Toàn bộ quyết định: ${count}`,
    named: "Một số đối tượng",
    who: "Đối tượng bị thu hồi",
    reason: "Lý do",
    reasonHint: {
      correct: "Ví dụ: đánh máy nhầm tên hợp tác xã.",
      change: "Ví dụ: hợp tác xã đã đổi tên từ ngày 01/9/2022.",
      revoke: "Ví dụ: kê khai gian dối thành tích, theo Kết luận thanh tra số 15/KL-TTr.",
    },
    basis: "Căn cứ pháp lý",
    basisHint: (provision: string) =>
      provision === ""
        ? "Điều khoản cho phép, ghi cả tên văn bản."
        : `Điều khoản cho phép, ghi cả tên văn bản. Ví dụ: ${provision}.`,
    askedBy: "Ai đề nghị?",
    askedByHint: "Ví dụ: Liên minh Hợp tác xã tỉnh Lâm Đồng tại Công văn số 12/CV-LMHTX.",
    preview: "Xem dự thảo",
    previewTitle: "Xem lại dự thảo",
    previewLead: "Đây là nội dung Chủ tịch sẽ đọc và ký. Chưa có gì được gửi đi; số và ngày được cấp khi ký.",
    sendTitle: "Khi trình ký",
    send: "Trình Chủ tịch ký",
    consequence:
      "Chủ tịch nhận thư có đường dẫn ký. Cho tới khi ký xong, quyết định cũ không thay đổi gì; trong lúc chờ, không lập được quyết định sửa thứ hai. Có thể hủy dự thảo khi chưa ký.",
    edit: "Sửa lại",
    back: "Về quyết định",
    errors: {
      nothing: "Cần ít nhất một chỗ sửa: chọn đối tượng và ghi nội dung mới.",
      nominee: "Chọn đối tượng trong danh sách.",
      to: "Cần ghi nội dung mới, không quá 300 ký tự.",
      same: "Nội dung mới giống nội dung đang ghi, nên không có gì để sửa.",
      otherUnit: (name: string) =>
        `“${name}” là một đơn vị khác trong danh bạ. Quyết định sửa không chuyển được khen thưởng sang đơn vị khác: nếu đã khen nhầm, hãy thu hồi khen thưởng này và để đơn vị đúng lập hồ sơ.`,
      twice: "Chỗ này đã được sửa ở trên; mỗi chỗ chỉ ghi một lần.",
      scope: "Chọn thu hồi toàn bộ hay một số đối tượng.",
      who: "Chọn ít nhất một đối tượng.",
      reason: "Cần ghi lý do, từ 10 đến 1.000 ký tự.",
      basis: "Cần ghi căn cứ pháp lý, không quá 300 ký tự.",
      askedBy: "Cần ghi ai đề nghị, không quá 300 ký tự.",
    },
  },
  en: {
    titles: {
      correct: (number: string) => `Correct decision ${number}`,
      change: (number: string) => `Change decision ${number}`,
      revoke: (number: string) => `Revoke awards of decision ${number}`,
    },
    leads: {
      correct:
        "Use this for an error in the decision, such as a wrong name, position or unit. The system drafts a correcting decision for the chairman to sign. The original is kept and marked as corrected. Layout errors are corrected by official letter, not here.",
      change:
        "Use this for details that were correct at signing but have since changed. The system drafts a decision for the chairman to sign.",
      revoke:
        "The system drafts a decision that revokes awards, for the chairman to sign. Once it is signed, the revoked awards no longer count.",
    },
    one: {
      title: "Change this award",
      correct: { title: "Correct", hint: "The decision has a wrong name, position or unit." },
      revoke: { title: "Revoke the award", hint: "The decision’s other awardees keep theirs." },
      consequence: "Each change is a new decision that the chairman signs.",
      back: "Back to the dossier",
      several: "Do this for several awardees of the decision",
    },
    change: (number: number) => `Change ${number}`,
    nominee: "Nominee",
    part: "What to change",
    parts: { name: "Name", kind: "Position", place: "Unit, place" },
    to: "New wording",
    toHint: "In full, as it will be printed, in Vietnamese.",
    more: "Add another change",
    scope: "Whose award is revoked?",
    whole: (count: string) => `The whole decision: ${count}`,
    named: "Selected awardees only",
    who: "Revoked from",
    reason: "Reason",
    reasonHint: {
      correct: "In Vietnamese, as it will be printed.",
      change: "In Vietnamese, as it will be printed.",
      revoke: "In Vietnamese, as it will be printed.",
    },
    basis: "Legal basis",
    basisHint: (provision: string) =>
      provision === ""
        ? "The provision that allows it, in Vietnamese, as it will be printed."
        : `The provision that allows it, in Vietnamese, as it will be printed: ${provision}.`,
    askedBy: "Who requested it?",
    askedByHint: "In Vietnamese, with the letter’s number if there is one.",
    preview: "Preview the draft",
    previewTitle: "Check the draft",
    previewLead:
      "This is what the chairman will read and sign. Nothing has been sent yet. The number and date are assigned on signing.",
    sendTitle: "When you send it",
    send: "Send to the chairman",
    consequence:
      "The chairman receives an email with a link. The original decision does not change until the amendment is signed, and no other amendment can be drafted in the meantime. The draft can be cancelled until it is signed.",
    edit: "Change it",
    back: "Back to the decision",
    errors: {
      nothing: "Enter at least one change: choose a nominee and enter the new wording.",
      nominee: "Choose a nominee from the list.",
      to: "Enter the new wording, in up to 300 characters.",
      same: "The new wording is the same as the current wording.",
      otherUnit: (name) =>
        `“${name}” is another unit in the registry. An amendment cannot move an award: if the wrong unit got it, revoke it and let the right unit submit a dossier.`,
      twice: "This change is already listed above. Enter each change once.",
      scope: "Choose the whole decision or selected awardees.",
      who: "Choose at least one.",
      reason: "Give the reason in 10 to 1,000 characters.",
      basis: "Enter the legal basis, in up to 300 characters.",
      askedBy: "Enter who requested it, in up to 300 characters.",
    },
  },
});
