import type { Language } from "../../../schemas/primitives.ts";
import type { Candidate } from "../../../schemas/session.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the ballot: answering, reviewing, casting, the receipt. */
export const ballotWords = catalogue({
  vi: {
    title: "Phiếu bầu",
    round: (round: number) => `Vòng ${round}`,
    lead: (due: string) =>
      `Xin trả lời cho từng đối tượng, xem lại rồi bỏ phiếu. Hạn: ${due}. Chưa bấm “Bỏ phiếu” ở trang sau thì chưa có gì được ghi.`,
    secret:
      "Phiếu kín: phiếu được niêm phong, không ai biết ông/bà chọn gì và không ai xem được kết quả trước khi đóng phiên.",
    note: "Ghi chú chuẩn bị",
    places: (places: number) =>
      `Được chọn “Đồng ý” cho nhiều nhất ${places} đối tượng nhận Cờ thi đua.`,
    opinion: (name: string) => `Ý kiến của ông/bà về ${name}`,
    reason: "Cần bổ sung điều gì?",
    reasonHint:
      "Chỉ điền khi chọn “Đề nghị bổ sung hồ sơ”. Lý do được gửi cho đơn vị đề nghị, không ghi tên ông/bà. Ví dụ: thiếu xác nhận thuế năm 2021.",
    asksForMore:
      "Khi từ một phần ba số thành viên chọn “Đề nghị bổ sung hồ sơ”, hồ sơ được trả lại để bổ sung.",
    dossier: "Xem hồ sơ (mở trang mới)",
    score: (score: number) => `Điểm thẩm định: ${score}/100`,
    own: (score: number) => `Tự chấm: ${score}/100`,
    against: (offices: number) =>
      `${offices} cơ quan được hỏi có điều không tán thành; xin đọc trong hồ sơ.`,
    checked: (score: number | undefined) => `Kiểm tra chéo: ${score ?? "chưa có"}`,
    recused: "Ông/bà không bỏ phiếu cho đối tượng này, vì cùng đơn vị hoặc cùng tỉnh.",
    review: "Xem lại phiếu",
    reviewTitle: "Xem lại trước khi bỏ phiếu",
    reviewLead:
      "Sau khi bỏ, phiếu được niêm phong và không sửa được nữa. Xin kiểm tra lại từng ý kiến.",
    cast: "Bỏ phiếu",
    edit: "Sửa lại",
    notOffered: "Phiếu này có điều mà mẫu phiếu không cho chọn, nên chưa có gì được ghi.",
    notOfferedNext: "Các ý kiến hợp lệ còn giữ ở dưới. Xin kiểm tra rồi gửi lại.",
    errors: {
      unanswered: (name: string) => `Chưa có ý kiến về ${name}`,
      "reason-missing": (name: string) =>
        `Cần ghi điều phải bổ sung cho ${name}, ví dụ: thiếu xác nhận thuế năm 2021`,
      "reason-long": (name: string) => `Lý do về ${name} dài hơn 500 ký tự; xin viết ngắn lại`,
      "reasons-long": (name: string) =>
        `Tổng các lý do quá dài cho một lá phiếu; xin rút ngắn từ ${name}`,
      "too-many-flags": (name: string) =>
        `Đã chọn đồng ý quá số cờ; xin đổi ý kiến về ${name} hoặc một đối tượng khác`,
    },
    receiptTitle: "Đã nhận phiếu của ông/bà",
    receiptLead: "Phiếu đã được niêm phong và bỏ vào hòm. Không ai, kể cả quản trị viên, xem được.",
    mailed: (email: string) =>
      `Mã biên nhận đã được gửi tới ${email}, không kèm lựa chọn. Xin giữ thư ấy: khi công bố kết quả, ông/bà dùng mã để tự kiểm tra phiếu của mình. Không đưa mã cho ai.`,
    receiptMailed:
      "Mã biên nhận ở trong thư “Đã nhận phiếu của ông/bà”, không hiện ở đây: ai có mã sẽ biết ông/bà đã chọn gì.",
    mailReceipt: "Gửi lại mã vào hộp thư của tôi",
    receiptSent: "Đã gửi mã biên nhận vào hộp thư của ông/bà",
    receiptFailed: "Chưa gửi được thư có mã biên nhận. Xin thử lại sau ít phút.",
    standings: {
      "already-cast": {
        title: "Ông/bà đã bỏ phiếu trong phiên này",
        tell: () =>
          "Một lá phiếu đã được nhận và niêm phong; phiếu đó có hiệu lực. Mở lại hay gửi lại trang này không thay đổi gì.",
      },
      written: {
        title: "Đường dẫn này không còn dùng được: ý kiến bằng văn bản của ông/bà đã được nhập",
        tell: () =>
          "Bộ phận tổ chức phiên đã nhập ý kiến bằng văn bản của ông/bà, kèm bản quét; phiếu đó đã được niêm phong và có hiệu lực. Lần mở này không ghi gì. Mã biên nhận ở trong thư đã gửi cho ông/bà.",
      },
      compared: {
        title: "Ý kiến bằng văn bản của ông/bà đã vào hòm",
        tell: () =>
          "Hai người đã đọc tờ ý kiến giống nhau, và ông/bà không tự bỏ phiếu trước khi phiên đóng, nên ý kiến đó là lá phiếu của ông/bà. Lần mở này không ghi gì.",
      },
      "by-deputy": {
        title: "Người thay ông/bà đã bỏ phiếu",
        tell: (_at: string, deputy: string) =>
          `${deputy} đã bỏ phiếu thay ông/bà; phiếu đó đã được niêm phong và có hiệu lực. Lần mở này không ghi gì.`,
      },
      deputed: {
        title: "Ông/bà đã cử người thay",
        tell: (_at: string, deputy: string) =>
          `${deputy === "" ? "Người được cử" : deputy} bỏ phiếu thay ông/bà, nên đường dẫn này không bỏ phiếu được. Lần mở này không ghi gì. Khi người thay chưa bỏ phiếu, ông/bà có thể tự bỏ phiếu trở lại.`,
      },
      "not-yet": {
        title: "Phiên chưa đến giờ mở",
        tell: (at: string) =>
          `Phiên nhận phiếu từ ${at}. Lần này chưa ghi gì; xin mở lại đường dẫn này từ lúc đó.`,
      },
      closed: {
        title: "Phiên đã đóng",
        tell: (at: string) => `Phiên nhận phiếu đến ${at}. Lần mở này không ghi gì.`,
      },
    },
    hasOpinion: "Có một ý kiến bằng văn bản được nhập cho ông/bà",
    opinionNext:
      "Ý kiến đó chỉ được tính nếu ông/bà không tự bỏ phiếu. Lá phiếu ông/bà bỏ ở đây luôn được ưu tiên.",
    checkOpinion: "Xem điều đã nhập, và xác nhận nếu đúng",
    seeOpinion: "Xem ý kiến đã được tính và mã biên nhận",
    seeDeputy: "Xem người thay, hoặc tự bỏ phiếu trở lại",
    whenWrong: "Nếu điều này không đúng, xin báo ngay trước khi phiên đóng.",
    nameDeputy: "Tôi không dự được: cử người thay",
    standsInFor: (member: string) =>
      `Ông/bà bỏ phiếu thay ${member}. Đây là lá phiếu của thành viên đó, không phải lá phiếu thêm.`,
    result: "Kết quả được công bố trên trang của phiên, khi đã kiểm phiếu.",
    seeSession: "Xem phiên (cần đăng nhập)",
    until: (at: string) =>
      `Phiên đóng khi mọi thành viên đã bỏ phiếu, chậm nhất ${at}; sau đó kết quả được công bố.`,
    back: "Về phiếu bầu: đóng trang này",
    candidate: {
      award: "Đề nghị tặng",
      unit: "Đơn vị",
      province: "Tỉnh, thành phố",
      achievements: "Thành tích",
      earlier: "Khen thưởng đã khai",
      history: "Khen thưởng trong sổ",
      score: "Điểm thẩm định",
      files: "Tài liệu trong hồ sơ",
      noFiles: "Hồ sơ không có tệp.",
      empty: "Không khai",
    },
  },
  en: {
    title: "Ballot",
    round: (round: number) => `Round ${round}`,
    lead: (due: string) =>
      `Answer for each nominee, check, then cast. Deadline: ${due}. Nothing is recorded before you press “Cast the ballot” on the next page.`,
    secret:
      "Secret ballot: it is sealed, nobody learns what you chose, and nobody sees a count before closing.",
    note: "Preparatory note",
    places: (places: number) => `You may agree to at most ${places} nominees for the flag.`,
    opinion: (name: string) => `Your answer on ${name}`,
    reason: "What has to be supplemented?",
    reasonHint:
      "Only with “Ask for a supplement”. The reason goes to the nominating unit without your name. Example: the tax confirmation of 2021 is missing.",
    asksForMore:
      "A dossier goes back to be completed when a third of the members choose “Ask for a supplement”.",
    dossier: "See the dossier (opens a new page)",
    score: (score: number) => `Appraised score: ${score}/100`,
    own: (score) => `By the unit: ${score}/100`,
    against: (offices) =>
      `${offices} ${offices === 1 ? "office that was asked has" : "offices that were asked have"} something against it: see the dossier.`,
    checked: (score) => `Checked by another alliance: ${score ?? "not yet"}`,
    recused: "You do not vote on this nominee: same unit or province.",
    review: "Check the ballot",
    reviewTitle: "Check before casting",
    reviewLead: "Once cast, the ballot is sealed and cannot be changed. Please check every answer.",
    cast: "Cast the ballot",
    edit: "Change",
    notOffered:
      "This ballot holds something that the form does not offer, so nothing was recorded.",
    notOfferedNext: "Valid answers are kept below. Please check and send again.",
    errors: {
      unanswered: (name: string) => `There is no answer on ${name} yet`,
      "reason-missing": (name: string) =>
        `Say what ${name} has to supplement, for example: the tax confirmation of 2021`,
      "reason-long": (name: string) => `The reason on ${name} is longer than 500 characters`,
      "reasons-long": (name: string) =>
        `All reasons together are too long for one ballot; please shorten from ${name} on`,
      "too-many-flags": (name: string) =>
        `More agreeing answers than flags; change the answer on ${name} or another`,
    },
    receiptTitle: "Your ballot was received",
    receiptLead: "It is sealed and in the box. Nobody, administrators included, can read it.",
    mailed: (email) =>
      `The receipt was mailed to ${email}, without the choices. Please keep that mail: once the result is announced, you check your own ballot by it. Give it to nobody.`,
    receiptMailed:
      "The receipt is in the mail “Đã nhận phiếu của ông/bà”, not here: whoever has it learns what you chose.",
    mailReceipt: "Mail me the receipt again",
    receiptSent: "The receipt is on its way to your mailbox",
    receiptFailed: "The mail with the receipt could not be sent. Please try again in some minutes.",
    standings: {
      "already-cast": {
        title: "You have voted in this session",
        tell: () =>
          "One ballot was received and sealed, and it stands. This attempt changed nothing.",
      },
      written: {
        title: "This link is void: your written opinion was entered",
        tell: () =>
          "The session organiser entered your written opinion with its scan. It is sealed and counts. Opening this link changed nothing. Your receipt is in the email we sent you.",
      },
      compared: {
        title: "Your written opinion is in the box",
        tell: () =>
          "Two people read the same on your paper, and you had not voted when the session closed, so it is your ballot. This attempt changed nothing.",
      },
      "by-deputy": {
        title: "Your deputy has voted",
        tell: (_at: string, deputy: string) =>
          `${deputy} voted for you; that ballot is sealed and stands. This attempt changed nothing.`,
      },
      deputed: {
        title: "You have named a deputy",
        tell: (_at: string, deputy: string) =>
          `${deputy === "" ? "Your deputy" : deputy} votes for you, so this link takes no ballot. This attempt changed nothing. As long as the deputy has not voted you may take it back.`,
      },
      "not-yet": {
        title: "The session is not open yet",
        tell: (at: string) =>
          `Ballots are taken from ${at}. Nothing was recorded now; please open this link again then.`,
      },
      closed: {
        title: "The session is closed",
        tell: (at: string) => `Ballots were taken until ${at}. Nothing was recorded now.`,
      },
    },
    hasOpinion: "A written opinion was entered for you",
    opinionNext:
      "It counts only if you do not vote in person. A ballot that you cast here always goes before it.",
    checkOpinion: "See what was entered, and confirm it if it is right",
    seeOpinion: "See the opinion that counted, and its receipt",
    seeDeputy: "See the deputy, or vote in person again",
    whenWrong: "If this is wrong, say so at once, before the session closes.",
    nameDeputy: "I cannot take part: name a deputy",
    standsInFor: (member: string) =>
      `You vote for ${member}. This is that member’s one ballot, not one more.`,
    result: "The result is published on the page of the session once it is counted.",
    seeSession: "See the session (signing in is needed)",
    until: (at: string) =>
      `The session closes once everybody has voted, at the latest ${at}; then the result is published.`,
    back: "Back to the ballot: close this page",
    candidate: {
      award: "Proposed for",
      unit: "Organisation",
      province: "Province",
      achievements: "Achievements",
      earlier: "Awards as declared",
      history: "Awards on record",
      score: "Appraised score",
      files: "Files of the dossier",
      noFiles: "The dossier has no files.",
      empty: "Not declared",
    },
  },
});

/** What a nominee was given, by whom; empty where nobody gave anything. */
export const scoresInWords = (
  { ownScore, checkedScore, appraisedScore }: Candidate,
  language: Language,
): string => {
  const words = ballotWords[language];
  return [
    ...(ownScore === undefined ? [] : [words.own(ownScore), words.checked(checkedScore)]),
    ...(appraisedScore === undefined ? [] : [words.score(appraisedScore)]),
  ].join(" · ");
};
