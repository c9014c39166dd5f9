import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

/** Messages for the pages on which written opinions are entered, checked, and viewed by their member. */
export const opinionMessages = defineMessages({
  vi: {
    title: "Ý kiến bằng văn bản",
    lead: "Thành viên vắng mặt có thể gửi giấy ý kiến có chữ ký. Ý kiến chỉ được tính là phiếu khi có hai người đối chiếu: một người nhập, một người khác đọc lại bản quét, thành viên được báo ngay và luôn có thể tự bỏ phiếu.",
    notCounted: "Theo quy định của phiên này, ý kiến bằng văn bản không được tính là phiếu",
    closed: "Phiên không còn nhận phiếu, nên không nhập thêm ý kiến được",
    choose: { enters: "Thành viên", compares: "Chờ ông/bà đọc lại" },
    chooseHint:
      "Trang này như nhau dù thành viên đã bỏ phiếu hay chưa. Ai đã tự bỏ phiếu thì phiếu đó có hiệu lực, ý kiến nhập ở đây không được tính.",
    nothing: "Hiện không có ý kiến nào cần đọc lại.",
    deputed: (name: string) => `Đã cử người thay: ${name}. Ý kiến bằng văn bản không được tính.`,
    of: (name: string) => `Ý kiến bằng văn bản của ${name}`,
    secrecy: {
      enters: "Ông/bà sẽ biết ý kiến này vì tự tay nhập. Xin không nói lại với ai.",
      compares:
        "Xin đọc bản quét và nhập lại từng ý kiến. Ông/bà không được xem bản đã nhập trước: chỉ khi hai người đọc giống nhau thì ý kiến mới được tính. Nếu chữ ký hay tờ giấy có gì lạ, xin hỏi thành viên trước khi gửi. Xin không nói lại với ai.",
    },
    second: {
      label: "Người đọc lại",
      hint: "Chỉ ông/bà và người này mở được bản quét. Nếu người này vắng, ông/bà đổi được sang người khác.",
      nobody: "Hiện không có ai độc lập với ông/bà để đọc lại. Xin nhắc thành viên tự bỏ phiếu.",
      replace: "Đổi người đọc lại",
      named: (namer: string, name: string, at: string) => `${namer} mời ${name} đọc lại lúc ${at}.`,
    },
    seeScan: "Xem bản quét",
    scanTitle: "1. Bản quét tờ ý kiến đã ký",
    scanHint:
      "PDF hoặc ảnh chụp (JPG, PNG), tối đa 20 MB mỗi tệp. Ý kiến có nhiều trang thì gửi trang đầu, rồi chọn “Gửi thêm trang” (tối đa 10 tệp). Bản quét được lưu cùng phiên.",
    scanFile: "Chọn bản quét",
    send: "Gửi bản quét",
    replace: "Gửi bản quét khác thay bản này",
    received: "Đã nhận bản quét",
    refused: (name: string) => `Không nhận được tệp “${name}”`,
    answersTitle: "2. Ý kiến cho từng đối tượng",
    answersLead: "Nhập đúng như trên giấy. Đối tượng nào trên giấy không ghi, chọn “Không có ý kiến”.",
    scanFirst: "Gửi bản quét trước, rồi nhập ý kiến ở đây.",
    opinion: (name: string) => `Ý kiến về ${name}`,
    recused: "Không bỏ phiếu cho đối tượng này, vì có liên quan. Ý kiến trên giấy về đối tượng này không được nhập.",
    record: { enters: "Ghi ý kiến và báo thành viên", compares: "Gửi kết quả đối chiếu" },
    back: "Về danh sách ý kiến bằng văn bản",
    backToSession: "Về phiên",
    hints: {
      entered: "Đã nhập; chờ người thứ hai đọc lại",
      differs: "Hai người đọc khác nhau; cần xem lại bản quét",
      agreed: "Hai người đọc giống nhau; vào hòm khi phiên đóng",
    },
    statuses: {
      entered: "Đã ghi; chờ người thứ hai đọc lại bản quét",
      enteredNext:
        "Thành viên và người đọc lại được báo qua thư. Ý kiến chưa được tính cho đến khi người đó đọc giống như vậy. Nếu nhập nhầm, ông/bà sửa dưới đây rồi gửi lại.",
      colleague: "Một người khác đã nhập ý kiến này",
      colleagueNext:
        "Chỉ người đó và người đọc lại mở được bản quét. Nếu phải làm thay, ông/bà gửi bản quét mới và nhập lại; bản đã nhập sẽ được thay.",
      replaced: "Một người khác đã được mời đọc lại thay ông/bà",
      replacedNext: "Ông/bà không cần làm gì. Điều ông/bà đã nhập, nếu có, không được tính.",
      differs: (names: string) => `Hai người đọc khác nhau ở: ${names}`,
      differsNext:
        "Cả hai người đều được báo. Điều ông/bà đã nhập vẫn còn. Xin xem lại bản quét; nếu có chỗ nhầm, sửa rồi gửi lại.",
      agreed: "Hai người đã đọc giống nhau",
      agreedNext: (name: string) =>
        `Ý kiến vào hòm khi phiên đóng, trừ khi ${name} tự bỏ phiếu. Không ai sửa được nữa, kể cả người nhập.`,
      yourself: "Ông/bà đã tự nhập ý kiến này",
      yourselfNext: "Cần một người khác đọc lại bản quét. Thao tác vừa rồi không được ghi nhận.",
      late: "Phiên sắp đóng, nên không nhập ý kiến được nữa",
      lateNext: (hours: number) =>
        `Thành viên phải có ít nhất ${hours} giờ để biết có ý kiến được nhập cho mình và tự bỏ phiếu nếu muốn. Xin gia hạn phiên rồi nhập, hoặc nhắc thành viên tự bỏ phiếu. Thao tác vừa rồi không được ghi nhận; bản quét đã gửi vẫn được lưu.`,
      closed: "Phiên đã đóng",
      closedNext:
        "Phiên không còn nhận phiếu. Thao tác vừa rồi không được ghi nhận. Trang phiên cho biết bao nhiêu ý kiến được tính.",
    },
    errors: {
      choice: (name: string) => `Người kia đọc ý kiến về ${name} khác; xin xem lại bản quét`,
      reason: (name: string, other: string) =>
        `Người kia đọc điều phải bổ sung của ${name} là “${other}”; xin xem lại bản quét, nếu đúng thì ghi như vậy`,
    },
    notOffered: "Có điều mà mẫu không cho chọn, nên chưa có gì được ghi.",
    notOfferedNext: "Các ý kiến hợp lệ còn giữ ở dưới. Xin kiểm tra rồi gửi lại.",
    scanMissing: "Bản quét không còn là bản đã xem; xin xem lại bản quét rồi gửi lại",
    own: {
      title: "Ý kiến bằng văn bản được nhập cho ông/bà",
      lead: "Để giữ kín, trang này không hiện nội dung ý kiến hay bản quét.",
      enteredBy: "Người nhập",
      comparedBy: "Người đọc lại, đọc giống như vậy",
      nobody: "Chưa có; ý kiến chưa được tính",
      replace:
        "Nếu ông/bà không gửi tờ ý kiến nào, hoặc muốn chắc chắn về lựa chọn của mình, xin tự bỏ phiếu. Lá phiếu đó thay cho ý kiến này.",
      vote: "Tự bỏ phiếu",
      back: "Về phiếu bầu",
    },
    summary: {
      label: "Ý kiến bằng văn bản",
      entered: (count: number, names: string) => `${count} được nhập, người nhập: ${names}`,
      compared: (count: number, names: string) => `${count} được người thứ hai đọc giống như vậy: ${names}`,
      waiting: (count: number) => `${count} chưa được đọc giống nhau, nên chưa được tính`,
      counted: (count: number) => `${count} được tính`,
      replaced: (count: number) => `${count} không được tính vì thành viên đã có phiếu riêng`,
      lapsed: (count: number) => `${count} hết hiệu lực, không được tính`,
    },
  },
  en: {
    title: "Written opinions",
    lead: "An absent member may send a signed written opinion. No one can turn it into a ballot alone: one person enters it and another checks it against the scan. The member is notified immediately and can always vote instead.",
    notCounted: "Under this session’s rules, a written opinion does not count as a ballot",
    closed: "Voting has ended, so no more opinions can be entered",
    choose: { enters: "Member", compares: "Waiting for your check" },
    chooseHint:
      "This page looks the same whether or not a member has voted. If a member votes, their own ballot counts and an opinion entered here does not.",
    nothing: "There are no opinions to check at the moment.",
    deputed: (name: string) => `Has named a deputy: ${name}. A written opinion does not count.`,
    of: (name: string) => `Written opinion of ${name}`,
    secrecy: {
      enters: "You will see this opinion because you enter it. Please keep it confidential.",
      compares:
        "Please read the scan and enter every answer again. You are not shown the first entry, because the opinion counts only if two people enter the same answers. If the signature or the document looks suspicious, ask the member before you submit. Please keep the opinion confidential.",
    },
    second: {
      label: "Second reader",
      hint: "Only you and this person can open the scan. If this person is away, you can name another.",
      nobody: "Nobody who could read it second is independent of you. Please ask the member to vote.",
      replace: "Change the second reader",
      named: (namer, name, at) => `${namer} named ${name} as the second reader at ${at}.`,
    },
    seeScan: "See the scan",
    scanTitle: "1. Scan of the signed opinion",
    scanHint:
      "A PDF or an image (JPG, PNG), up to 20 MB each. If the opinion has several pages, upload the first, then choose “Add pages” (up to 10 files). The scan is stored with the session.",
    scanFile: "Choose the scan",
    send: "Upload the scan",
    replace: "Upload a different scan",
    received: "The scan was received",
    refused: (name: string) => `The file “${name}” was not accepted`,
    answersTitle: "2. Answer for each nominee",
    answersLead: "Enter what the document says. Where it gives no answer, choose “Abstain”.",
    scanFirst: "Upload the scan first, then enter the answers here.",
    opinion: (name: string) => `Answer for ${name}`,
    recused:
      "The member does not vote on this nominee, being connected with it. Any answer in the document is not entered.",
    record: { enters: "Save and notify the member", compares: "Submit my reading" },
    back: "Back to the written opinions",
    backToSession: "Back to the session",
    hints: {
      entered: "Entered; waiting for a second reader",
      differs: "The two readings differ; the scan needs another look",
      agreed: "Both readings match; will be cast when the session closes",
    },
    statuses: {
      entered: "Saved. A second person must now check the scan",
      enteredNext:
        "The member and the second reader are notified by email. The opinion does not count until that reader has entered the same answers. If you made a mistake, correct it below and submit again.",
      colleague: "Somebody else has entered this opinion",
      colleagueNext:
        "Only that person and the second reader can open its scan. To take over, upload a new scan and enter it. That replaces the earlier entry.",
      replaced: "Somebody else was named as the second reader in your place",
      replacedNext: "You need not do anything. Whatever you entered does not count.",
      differs: (names: string) => `The two readings differ on: ${names}`,
      differsNext:
        "Both readers are notified, and your entries are saved. Please look at the scan again. If you made a mistake, correct it and submit again.",
      agreed: "Both readings match",
      agreedNext: (name: string) =>
        `The opinion will be cast as a ballot when the session closes, unless ${name} votes first. It can no longer be changed, even by the person who entered it.`,
      yourself: "You entered this opinion yourself",
      yourselfNext: "Someone else must check the scan. Nothing was recorded.",
      late: "The session closes soon, so no more opinions can be entered",
      lateNext: (hours: number) =>
        `A member needs at least ${withCount(hours, "hour")} to learn that an opinion was entered, and to vote instead. Please extend the session first, or ask the member to vote. Nothing was recorded, but the scan has been kept.`,
      closed: "The session is closed",
      closedNext: "Voting has ended, so nothing was recorded. The session page shows how many opinions were counted.",
    },
    errors: {
      choice: (name: string) =>
        `The other reader entered a different answer for ${name}. Please look at the scan again`,
      reason: (name: string, other: string) =>
        `The other reader entered “${other}” as what ${name} needs to add. Please look at the scan again, and enter the same text if it is correct`,
    },
    notOffered: "An answer is not one that the form offers, so nothing was recorded.",
    notOfferedNext: "Your valid answers are shown below. Please check them and submit again.",
    scanMissing: "The scan has changed since you opened this page. Please look at it and submit again",
    own: {
      title: "The written opinion that was entered for you",
      lead: "To keep it secret, this page shows neither its answers nor its scan.",
      enteredBy: "Entered by",
      comparedBy: "Checked and confirmed by",
      nobody: "No one yet, so the opinion does not count",
      replace:
        "If you sent no written opinion, or want to be sure of your answers, vote yourself. Your ballot replaces the opinion.",
      vote: "Vote myself",
      back: "Back to the ballot",
    },
    summary: {
      label: "Written opinions",
      entered: (count: number, names: string) => `${count} entered, by ${names}`,
      compared: (count: number, names: string) => `${count} confirmed by a second reader: ${names}`,
      waiting: (count: number) => `${count} not yet confirmed, so not counted`,
      counted: (count: number) => `${count} counted`,
      replaced: (count: number) => `${count} not counted, because the member had already voted`,
      lapsed: (count: number) => `${count} lapsed, not counted`,
    },
  },
});
