import { defineMessages } from "../../platform/messages/catalogue.ts";

export const signMessages = defineMessages({
  vi: {
    title: "Ký quyết định",
    asks: (due: string) =>
      `Ban Tổ chức cán bộ trình ông/bà ký quyết định dưới đây, hạn ${due}. Đây là nội dung sẽ được ban hành; số và ngày do hệ thống cấp khi ký.`,
    withdrawnTitle: "Danh sách đã thay đổi",
    withdrawn: (names: string) => `Đề nghị của các đối tượng sau đã được rút nên không còn trong quyết định: ${names}.`,
    nobodyTitle: "Không còn ai trong danh sách",
    nobody: "Mọi đề nghị trong quyết định này đã được rút, nên không có gì để ký. Ông/bà không cần làm gì thêm.",
    blocked: {
      frozen: {
        title: "Chưa ký được quyết định này",
        lead: (names: string) =>
          `Hồ sơ của đối tượng sau đang tạm dừng xét nên quyết định chưa ký được: ${names}. Chưa có gì được ghi.`,
        next: "Ban Tổ chức cán bộ đã được báo và lập lại dự thảo cho các đối tượng còn lại. Khi đó ông/bà nhận thư mới; bây giờ không cần làm gì thêm.",
      },
      repeated: {
        title: "Chưa ký được quyết định này",
        lead: (names: string) => `Đối tượng sau có hai hồ sơ nên được ghi hai lần: ${names}. Chưa có gì được ghi.`,
        next: "Xin báo Ban Tổ chức cán bộ để đơn vị rút hồ sơ thừa. Sau đó ông/bà mở lại đường dẫn này và ký.",
      },
      own: {
        title: "Người khác phải ký quyết định này",
        lead: (names: string) =>
          `Trong danh sách có chính ông/bà, đơn vị của ông/bà hoặc hồ sơ ông/bà đã thẩm định: ${names}. Người ký không được tự khen thưởng mình, nên ông/bà không ký được. Chưa có gì được ghi.`,
        next: "Xin báo Ban Tổ chức cán bộ để một Phó Chủ tịch ký thay. Ông/bà không cần làm gì thêm trên trang này.",
      },
    },
    changedTitle: "Dự thảo vừa thay đổi, chưa ký",
    changed: (parts: string) =>
      `Trong lúc ông/bà đọc, phần sau đã thay đổi: ${parts}. Chưa có gì được ghi. Xin đọc lại dự thảo dưới đây rồi ký.`,
    parts: {
      list: "danh sách được khen thưởng và các điều",
      bases: "các căn cứ",
      head: "phần đầu và trích yếu",
      signature: "người ký",
      recipients: "nơi nhận",
    },
    count: "Được khen thưởng",
    concerned: "Đối tượng",
    award: "Hình thức",
    draft: "Xem dự thảo như trên giấy (PDF)",
    textTitle: "Toàn văn dự thảo",
    consequence:
      "Hệ thống cấp số và ngày, đóng dấu, ký số và lưu trữ quyết định; kết quả được ghi vào từng hồ sơ và mọi người có liên quan được báo qua thư. Quyết định đã ban hành không sửa được; muốn thay đổi phải có quyết định mới.",
    choice: "Tôi đã đọc và đồng ý ký quyết định này",
    act: "Ký quyết định",
    toAnswer: "Tới phần ký",
    actTitle: "Ý kiến của ông/bà",
    legend: "Ký, hoặc trả lại",
    send: "Gửi ý kiến",
    voted: "Hội đồng đã bỏ phiếu",
    dossiers: "Hồ sơ của từng đối tượng",
    needed: (votes: number) => `cần ${votes}`,
    minutes: "Biên bản của Hội đồng (PDF)",
    sendBack: {
      choice: "Trả lại Ban Tổ chức cán bộ",
      consequence: "Dự thảo này bị hủy. Ban Tổ chức cán bộ nhận lý do và có thể trình dự thảo mới.",
      reason: "Lý do trả lại",
      error: "Ghi lý do, từ 5 đến 500 ký tự. Ví dụ: Sai tên hợp tác xã ở Điều 1.",
      act: "Trả lại dự thảo",
      doneTitle: "Đã trả lại dự thảo",
      done: "Không có gì được ban hành. Ban Tổ chức cán bộ đã nhận lý do dưới đây; khi có dự thảo mới, ông/bà nhận thư mới.",
    },
    recorded: "Việc ký được ghi nhận thế nào",
    issuingTitle: "Đang cấp số và đóng dấu",
    issuing: "Việc này thường mất vài giây. Xong, trang này tự chuyển tới quyết định.",
    issuedTitle: "Quyết định đã ban hành",
    amendedSince: "Quyết định này sau đó đã được sửa đổi hoặc hủy bỏ; xem trang kiểm tra",
    download: "Tải quyết định (PDF)",
    signedTitle: "Đã ghi nhận ý kiến đồng ý ban hành",
    signedBy: (name: string, at: string) =>
      `Ý kiến đồng ý ban hành của ${name} được ghi nhận qua liên kết lúc ${at}. Hệ thống chỉ ghi nhận một lần; mở lại trang này không làm thay đổi gì.`,
    identification: "Xác thực người ký",
    identifiedBy: {
      "mailed-link": (email: string) => `Đường dẫn riêng gửi tới ${email}`,
      passkey: (email: string) => `Đường dẫn riêng gửi tới ${email}, và khóa truy cập`,
    },
    passkey: {
      title: "Để chỉ mình ông/bà ký được",
      why: "Hiện nay ai mở được hộp thư của ông/bà thì ký được thay. Thêm khóa truy cập (vân tay, khuôn mặt hoặc mã mở máy) thì lần sau phải có cả hai. Việc này mất khoảng một phút.",
      add: "Thêm khóa truy cập",
    },
    draftDigest: "Mã của dự thảo đã đọc",
    done: "Ông/bà không cần làm gì thêm.",
  },
  en: {
    title: "Sign the decision",
    asks: (due: string) =>
      `The appraisal desk asks you to sign the decision below before ${due}. This is the text that will be issued, in Vietnamese as required by law. The number and date are assigned when you sign.`,
    withdrawnTitle: "The list has changed",
    withdrawn: (names: string) => `These nominations were withdrawn and are no longer in the decision: ${names}.`,
    nobodyTitle: "Nobody is left on the list",
    nobody: "Every nomination in this decision was withdrawn, so there is nothing to sign and nothing for you to do.",
    blocked: {
      frozen: {
        title: "This decision cannot be signed yet",
        lead: (names: string) =>
          `These nominations are on hold, so the decision cannot be signed: ${names}. Nothing was recorded.`,
        next: "The appraisal desk has been notified and will draft a new decision for the others. You will then receive a new email; there is nothing for you to do now.",
      },
      repeated: {
        title: "This decision cannot be signed yet",
        lead: (names: string) =>
          `These awardees have two dossiers, and are listed twice: ${names}. Nothing was recorded.`,
        next: "Please tell the appraisal desk, so that the unit withdraws the second dossier. Then open this link again and sign.",
      },
      own: {
        title: "Somebody else has to sign this decision",
        lead: (names: string) =>
          `The list includes you, one of your units or a dossier that you appraised: ${names}. This is a conflict of interest, so you cannot sign. Nothing was recorded.`,
        next: "Please tell the appraisal desk, so that a vice chairman signs instead. There is nothing left for you to do on this page.",
      },
    },
    changedTitle: "The draft has just changed; nothing was signed",
    changed: (parts: string) =>
      `While you were reading, this changed: ${parts}. Nothing was recorded. Please read the draft below again and sign.`,
    parts: {
      list: "the list of those honoured and the articles",
      bases: "the legal bases",
      head: "the heading and the subject",
      signature: "who signs",
      recipients: "the recipients",
    },
    count: "Honoured",
    concerned: "Concerned",
    award: "Award",
    draft: "View the draft as it will be printed (PDF)",
    textTitle: "Full text of the draft",
    consequence:
      "The system assigns the number and date, then seals, digitally signs and archives the decision. Each nomination receives its result, and everyone concerned is notified by email. An issued decision is never edited; a change requires a new decision.",
    choice: "I have read this decision and agree to sign it",
    act: "Sign the decision",
    toAnswer: "Go to your answer",
    actTitle: "Your answer",
    legend: "Sign, or send back",
    send: "Send my answer",
    voted: "The council has voted",
    dossiers: "The dossiers",
    needed: (votes: number) => `${votes} needed`,
    minutes: "The council’s minutes (PDF)",
    sendBack: {
      choice: "Send it back to the appraisal desk",
      consequence: "This draft is cancelled. The desk gets your reason and can submit a new one.",
      reason: "Why are you sending it back?",
      error: "Give a reason of 5 to 500 characters. Example: The name in Article 1 is wrong.",
      act: "Send the draft back",
      doneTitle: "The draft was sent back",
      done: "Nothing was issued. The appraisal desk has the reason below. You will get a new email when there is a new draft.",
    },
    recorded: "How your signature was recorded",
    issuingTitle: "Numbering and sealing",
    issuing: "This usually takes a few seconds. The page then moves to the decision by itself.",
    issuedTitle: "The decision is issued",
    amendedSince: "This decision has since been amended or revoked; see the verification page",
    download: "Download the decision (PDF)",
    signedTitle: "Your approval is recorded",
    signedBy: (name: string, at: string) =>
      `The approval of ${name} was recorded through the emailed link at ${at}. It is recorded once; opening this page again changes nothing.`,
    identification: "How the signer was identified",
    identifiedBy: {
      "mailed-link": (email: string) => `Personal link mailed to ${email}`,
      passkey: (email: string) => `Personal link mailed to ${email}, and a passkey`,
    },
    passkey: {
      title: "So that only you can sign",
      why: "At present, anyone with access to your mailbox can sign for you. With a passkey (fingerprint, face or screen lock), both are required. Adding one takes about a minute.",
      add: "Add a passkey",
    },
    draftDigest: "Digest of the draft that was read",
    done: "There is nothing left for you to do.",
  },
});
