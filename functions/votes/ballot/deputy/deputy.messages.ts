import { defineMessages } from "../../../platform/messages/catalogue.ts";

/** Messages for the pages on which a member names or withdraws a deputy. */
export const deputyMessages = defineMessages({
  vi: {
    title: "Cử người bỏ phiếu thay",
    lead: (who: string) =>
      `Nếu không dự được, ông/bà có thể cử ${who} bỏ phiếu thay trong phiên này.`,
    replaces:
      "Lá phiếu của người thay là lá phiếu của ông/bà, không phải lá phiếu thêm. Người thay nhận một đường dẫn riêng qua thư; đường dẫn của ông/bà không bỏ phiếu được nữa.",
    name: "Họ và tên người thay",
    position: "Chức vụ, đơn vị",
    positionHint: "Ví dụ: Phó Chủ tịch Liên minh HTX tỉnh Kon Tum",
    email: "Địa chỉ thư của người thay",
    emailHint: "Đường dẫn bỏ phiếu được gửi tới đây, ví dụ: ten@coquan.vn",
    review: "Xem lại",
    reviewTitle: "Xem lại trước khi cử người thay",
    confirm: "Cử người này bỏ phiếu thay tôi",
    edit: "Sửa lại",
    back: "Không cử, về phiếu bầu",
    deputy: "Người thay",
    recused: "Không bỏ phiếu cho",
    recusedNone: "Không có đối tượng nào",
    recusedWhy:
      "Người thay không bỏ phiếu cho đối tượng có liên quan đến ông/bà, hoặc đến chính người thay.",
    both: "Cả hai người nhận thư báo. Biên bản ghi ai thay ai; không ai biết người thay chọn gì.",
    secondRound: "Nếu có vòng hai, người này tiếp tục bỏ phiếu thay ông/bà.",
    until: "Khi người thay chưa bỏ phiếu, ông/bà có thể tự bỏ phiếu trở lại.",
    namedTitle: "Ông/bà đã cử người thay",
    namedLead:
      "Người thay đã được mời bỏ phiếu qua thư. Đường dẫn của ông/bà chỉ còn dùng để xem trang này.",
    takeBackChoice: "Tôi rút lại việc cử người thay",
    takeBack: "Tự bỏ phiếu trở lại",
    takeBackLead:
      "Khi tự bỏ phiếu trở lại, đường dẫn của người thay mất hiệu lực ngay và người đó nhận thư báo. Nếu người thay đã bỏ phiếu thì không lấy lại được nữa.",
    notOffered: "Trang này không có lựa chọn đó, nên chưa có gì được ghi.",
    notOfferedNext: "Những gì đã nhập còn giữ ở dưới. Xin kiểm tra rồi gửi lại.",
    errors: {
      "name-missing": "Cần họ và tên người thay, ví dụ: Nguyễn Văn An",
      "position-missing": "Cần chức vụ và đơn vị, ví dụ: Phó Trưởng ban Kế hoạch",
      "email-unreadable": "Cần địa chỉ thư đầy đủ, ví dụ: ten@coquan.vn",
      "is-yourself": "Đây là địa chỉ của chính ông/bà; xin ghi địa chỉ của người thay",
      "is-member":
        "Người này là thành viên bỏ phiếu của phiên, nên không bỏ thêm phiếu thay được; xin cử người khác",
      "not-registered":
        "Địa chỉ này không có trong danh bạ của đơn vị ông/bà; xin cử người giữ vai trò trong đơn vị",
      "is-deputy":
        "Người này đã bỏ phiếu thay một thành viên khác; mỗi người chỉ thay được một người",
      "may-judge-nobody":
        "Người này có liên quan đến mọi đối tượng trong danh sách; xin cử người khác",
      "not-secret":
        "Nếu cử người này, có đối tượng còn quá ít người bỏ phiếu nên phiếu không còn kín; xin cử người khác",
    },
  },
  en: {
    title: "Name a deputy",
    lead: (who: string) => `If you cannot take part, you may name ${who} to vote in this session.`,
    replaces:
      "The deputy’s ballot counts as yours, not as an additional one. The deputy receives a link by email, and you can no longer vote with your own link.",
    name: "The deputy’s name",
    position: "Position and organisation",
    positionHint: "Example: Vice chair of the alliance of Kon Tum",
    email: "The deputy’s email address",
    emailHint: "The ballot link is sent to this address, for example name@office.vn",
    review: "Check",
    reviewTitle: "Check before naming a deputy",
    confirm: "Name this person to vote for me",
    edit: "Change",
    back: "Back to the ballot without naming a deputy",
    deputy: "Deputy",
    recused: "Does not vote on",
    recusedNone: "None",
    recusedWhy:
      "The deputy does not vote on nominees who are connected with you or with the deputy.",
    both: "You will both receive an email. The minutes record who stood in for whom, but no one can see what the deputy chose.",
    secondRound: "If there is a second round, this person continues to vote for you.",
    until: "Until the deputy has voted, you can withdraw them and vote yourself.",
    namedTitle: "You have named a deputy",
    namedLead: "The deputy has been invited by email. Your own link now shows only this page.",
    takeBackChoice: "I withdraw my deputy",
    takeBack: "Vote myself instead",
    takeBackLead:
      "If you choose to vote yourself, the deputy’s link stops working immediately and the deputy is notified by email. You cannot withdraw a deputy who has already voted.",
    notOffered: "This page does not offer that action, so nothing was recorded.",
    notOfferedNext: "What you entered is shown below. Please check it and submit again.",
    errors: {
      "name-missing": "Enter the deputy’s name, for example Nguyễn Văn An",
      "position-missing":
        "Enter the position and organisation, for example: Deputy head of planning",
      "email-unreadable": "Enter a complete email address, for example name@office.vn",
      "is-yourself": "This is your own address. Enter the deputy’s address",
      "is-member":
        "This person already votes in this session and cannot vote twice. Name someone else",
      "not-registered": "This address is not registered at your organisation",
      "is-deputy": "This person is already another member’s deputy and cannot vote twice",
      "may-judge-nobody": "This person is connected with every nominee. Name someone else",
      "not-secret":
        "With this person as deputy, too few members could vote on a nominee to keep the vote secret. Name someone else",
    },
  },
});
