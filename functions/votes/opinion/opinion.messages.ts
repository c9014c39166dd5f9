import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the pages where absent members' papers are typed in, compared, and seen by the member. */
export const opinionWords = catalogue({
  vi: {
    title: "Ý kiến bằng văn bản",
    lead: "Thành viên vắng mặt có thể gửi giấy ý kiến có chữ ký. Không ai một mình biến tờ giấy đó thành phiếu được: một người nhập, một người khác đọc lại bản quét, thành viên được báo ngay và luôn có thể tự bỏ phiếu.",
    notCounted: "Theo quy định của phiên này, ý kiến bằng văn bản không được tính là phiếu",
    closed: "Phiên không còn nhận phiếu, nên không nhập thêm ý kiến được",
    choose: { enters: "Thành viên", compares: "Chờ ông/bà đọc lại" },
    chooseHint:
      "Trang này như nhau dù thành viên đã bỏ phiếu hay chưa. Ai đã tự bỏ phiếu thì phiếu đó có hiệu lực, ý kiến nhập ở đây không được tính.",
    nothing: "Hiện không có ý kiến nào cần đọc lại.",
    deputed: (name: string) => `Đã cử người thay: ${name}. Ý kiến bằng văn bản không được tính.`,
    of: (name: string) => `Ý kiến bằng văn bản của ${name}`,
    secrecy: {
      enters:
        "Ông/bà sẽ biết ý kiến này vì tự tay nhập; người đọc lại cũng biết. Ngoài hai người, chỉ thành viên xem được. Xin không nói lại với ai.",
      compares:
        "Xin đọc bản quét và nhập lại từng ý kiến. Ông/bà không được xem bản đã nhập trước: chỉ khi hai người đọc giống nhau thì ý kiến mới được tính. Nếu chữ ký hay tờ giấy có gì lạ, xin hỏi thành viên trước khi gửi. Xin không nói lại với ai.",
    },
    seeScan: "Xem bản quét",
    scanTitle: "1. Bản quét tờ ý kiến đã ký",
    scanHint:
      "PDF hoặc ảnh chụp (JPG, PNG), tối đa 20 MB mỗi tệp. Ý kiến có nhiều trang thì gửi trang đầu, rồi chọn “Gửi thêm trang” (tối đa 10 tệp). Bản quét được lưu cùng phiên.",
    scanFile: "Chọn bản quét",
    send: "Gửi bản quét",
    replace: "Gửi bản quét khác thay bản này",
    checking: "Đang kiểm tra bản quét vừa gửi",
    checkingNext: "Chỉ mất vài giây. Trang này tự cập nhật.",
    slow: "Việc kiểm tra lâu hơn bình thường",
    slowNext: "Tệp đã tới nơi và sẽ được kiểm tra. Hãy tải lại trang này sau một phút.",
    received: "Đã nhận bản quét",
    refused: (name: string) => `Không nhận được tệp “${name}”`,
    answersTitle: "2. Ý kiến cho từng đối tượng",
    answersLead:
      "Nhập đúng như trên giấy. Đối tượng nào trên giấy không ghi, chọn “Không có ý kiến”.",
    scanFirst: "Gửi bản quét trước, rồi nhập ý kiến ở đây.",
    opinion: (name: string) => `Ý kiến về ${name}`,
    recused:
      "Không bỏ phiếu cho đối tượng này, vì cùng đơn vị hoặc cùng tỉnh. Ý kiến trên giấy về đối tượng này không được nhập.",
    record: { enters: "Ghi ý kiến và báo thành viên", compares: "Gửi điều tôi đọc được" },
    back: "Về danh sách ý kiến bằng văn bản",
    backToSession: "Về phiên",
    hints: {
      entered: "Đã nhập; chờ người thứ hai đọc lại",
      differs: "Hai người đọc khác nhau; cần xem lại bản quét",
      agreed: "Hai người đọc giống nhau; vào hòm khi phiên đóng",
    },
    stands: {
      entered: "Đã ghi; chờ người thứ hai đọc lại bản quét",
      enteredNext: {
        cluster:
          "Thành viên và Ban Tổ chức cán bộ đã được báo qua thư. Ý kiến chưa được tính cho đến khi Ban đọc bản quét và đọc giống như vậy. Nếu nhập nhầm, ông/bà sửa dưới đây rồi gửi lại.",
        council:
          "Thành viên đã được báo qua thư, và một thành viên khác của Hội đồng được mời đọc lại. Ý kiến chưa được tính cho đến khi người đó đọc giống như vậy. Nếu nhập nhầm, ông/bà sửa dưới đây rồi gửi lại.",
      },
      differs: (names: string) => `Hai người đọc khác nhau ở: ${names}`,
      differsNext:
        "Cả hai người đều được báo. Điều ông/bà đã nhập vẫn còn. Xin xem lại bản quét; nếu có chỗ nhầm, sửa rồi gửi lại.",
      agreed: "Hai người đã đọc giống nhau",
      agreedNext: (name: string) =>
        `Ý kiến vào hòm khi phiên đóng, trừ khi ${name} tự bỏ phiếu. Không ai sửa được nữa, kể cả người nhập.`,
      yourself: "Ông/bà đã tự nhập ý kiến này",
      yourselfNext: "Cần một người khác đọc lại bản quét. Lần này không ghi gì.",
      late: "Phiên sắp đóng, nên không nhập ý kiến được nữa",
      lateNext: (hours: number) =>
        `Thành viên phải có ít nhất ${hours} giờ để xem ý kiến được nhập cho mình và tự bỏ phiếu nếu không đúng. Xin gia hạn phiên rồi nhập, hoặc nhắc thành viên tự bỏ phiếu. Lần này không ghi gì; bản quét đã gửi vẫn được lưu.`,
      closed: "Phiên đã đóng",
      closedNext:
        "Phiên không còn nhận phiếu. Lần này không ghi gì. Trang phiên cho biết bao nhiêu ý kiến được tính.",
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
      lead: "Xin so với điều ông/bà đã ghi trên giấy.",
      enteredBy: "Người nhập",
      comparedBy: "Người đọc lại, đọc giống như vậy",
      nobody: "Chưa có; ý kiến chưa được tính",
      scan: "Bản quét",
      receipt: "Mã biên nhận",
      receiptUse:
        "Dùng mã này để tự kiểm tra rằng ý kiến của mình được đếm đúng. Không đưa mã cho ai.",
      choice:
        "Nếu đúng, ông/bà xác nhận để bỏ phiếu này ngay. Phiếu được niêm phong và không sửa được nữa.",
      checked: "Tôi đã so với giấy và xác nhận là đúng",
      confirm: "Đúng, bỏ phiếu này",
      otherwise: "Không đúng, hoặc muốn chọn khác: tự bỏ phiếu",
      back: "Về phiếu bầu",
    },
    story: {
      label: "Ý kiến bằng văn bản",
      entered: (count: number, names: string) => `${count} được nhập, người nhập: ${names}`,
      compared: (count: number, names: string) =>
        `${count} được người thứ hai đọc giống như vậy: ${names}`,
      waiting: (count: number) => `${count} chưa được đọc giống nhau, nên chưa được tính`,
      counted: (count: number) => `${count} được tính`,
      replaced: (count: number) => `${count} không được tính vì thành viên đã có phiếu riêng`,
      lapsed: (count: number) => `${count} hết hiệu lực, không được tính`,
    },
  },
  en: {
    title: "Written opinions",
    lead: "An absent member may send a signed paper. Nobody alone can make a ballot of it: one person types it in, another reads the scan again, and the member is told at once and may always vote in person.",
    notCounted: "By the rules of this session a written opinion does not count as a ballot",
    closed: "The session takes no ballots any more, so no opinion can be entered",
    choose: { enters: "Member", compares: "Waits for your reading" },
    chooseHint:
      "This page is the same whether or not a member has voted. Whoever has voted in person has voted; an opinion that is entered here does not count then.",
    nothing: "There is no paper to be read again now.",
    deputed: (name: string) => `Has named a deputy: ${name}. A written opinion does not count.`,
    of: (name: string) => `Written opinion of ${name}`,
    secrecy: {
      enters:
        "You will know this opinion because you type it, and so will whoever reads it again. Besides you two only the member can see it. Please tell nobody.",
      compares:
        "Please read the scan and type every answer again. You are not shown what was typed before: the opinion counts only if two people read the same. If the signature or the paper looks odd, please ask the member before you send anything. Please tell nobody.",
    },
    seeScan: "See the scan",
    scanTitle: "1. Scan of the signed opinion",
    scanHint:
      "PDF or a picture (JPG, PNG), 20 MB each at most. If the opinion has several pages, send the first, then choose “Add pages” (up to 10 files). It is kept with the session.",
    scanFile: "Choose the scan",
    send: "Send the scan",
    replace: "Send another scan instead",
    checking: "The scan is being checked",
    checkingNext: "It takes a few seconds. This page renews itself.",
    slow: "The check takes longer than usual",
    slowNext: "The file has arrived and will be checked. Load this page again in a minute.",
    received: "The scan was received",
    refused: (name: string) => `The file “${name}” was not taken`,
    answersTitle: "2. Answer for each nominee",
    answersLead: "Enter what the paper says. Where it says nothing, choose “Abstain”.",
    scanFirst: "Send the scan first, then enter the answers here.",
    opinion: (name: string) => `Answer on ${name}`,
    recused:
      "Does not vote on this nominee: same unit or province. What the paper says about it is not entered.",
    record: { enters: "Record it and tell the member", compares: "Send what I read" },
    back: "Back to the written opinions",
    backToSession: "Back to the session",
    hints: {
      entered: "Entered; a second person has to read it",
      differs: "Two people read it differently; the scan has to be looked at again",
      agreed: "Two people read the same; goes into the box at the closing",
    },
    stands: {
      entered: "Recorded; a second person has to read the scan",
      enteredNext: {
        cluster:
          "The member and the appraisal desk were told by mail. The opinion does not count before the desk has read the same on the scan. If you mistyped something, correct it below and send it again.",
        council:
          "The member was told by mail, and another member of the council was asked to read it. The opinion does not count before that person has read the same. If you mistyped something, correct it below and send it again.",
      },
      differs: (names: string) => `Two people read it differently on: ${names}`,
      differsNext:
        "Both are told. What you typed is kept. Please look at the scan again; if something was mistyped, correct it and send it again.",
      agreed: "Two people have read the same",
      agreedNext: (name: string) =>
        `The opinion goes into the box when the session closes, unless ${name} votes in person. Nobody can change it any more, not even whoever entered it.`,
      yourself: "You entered this opinion yourself",
      yourselfNext: "Somebody else has to read the scan. Nothing was recorded now.",
      late: "The session closes soon, so no opinion can be entered any more",
      lateNext: (hours: number) =>
        `A member needs at least ${hours} hours to see what was entered and to vote in person if it is wrong. Please extend the session first, or ask the member to vote. Nothing was recorded now; the scan is kept.`,
      closed: "The session is closed",
      closedNext:
        "It takes no ballots any more. Nothing was recorded now. The page of the session tells how many opinions counted.",
    },
    errors: {
      choice: (name: string) =>
        `The other person read another answer on ${name}; please look at the scan again`,
      reason: (name: string, other: string) =>
        `What ${name} has to supplement reads “${other}” to the other person; please look at the scan again, and type the same if it is right`,
    },
    notOffered: "Something came that the form does not offer, so nothing was recorded.",
    notOfferedNext: "Valid answers are kept below. Please check and send again.",
    scanMissing: "The scan is not the one that was looked at; please look at it and send again",
    own: {
      title: "The written opinion that was entered for you",
      lead: "Please compare it with what you wrote.",
      enteredBy: "Entered by",
      comparedBy: "Read again, and the same, by",
      nobody: "Nobody yet; the opinion does not count",
      scan: "Scan",
      receipt: "Receipt",
      receiptUse:
        "With it you can check that your opinion was counted as it is. Give it to nobody.",
      choice:
        "If it is right you may confirm it, and cast this ballot now. It is sealed and cannot be changed any more.",
      checked: "I have compared this with my paper and confirm it",
      confirm: "It is right: cast this ballot",
      otherwise: "It is not right, or I choose otherwise: vote in person",
      back: "Back to the ballot",
    },
    story: {
      label: "Written opinions",
      entered: (count: number, names: string) => `${count} entered, by ${names}`,
      compared: (count: number, names: string) =>
        `${count} read the same by a second person: ${names}`,
      waiting: (count: number) => `${count} not read alike yet, so not counted`,
      counted: (count: number) => `${count} counted`,
      replaced: (count: number) => `${count} not counted, because the member had a ballot`,
      lapsed: (count: number) => `${count} lapsed, not counted`,
    },
  },
});
