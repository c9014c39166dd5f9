import { catalogue } from "../platform/messages/catalogue.ts";

/** Words of what becomes of a member's vote when the role passes to somebody else. */
export const seatWords = catalogue({
  vi: {
    story: "Chuyển vai trò thành viên",
    passing: (next: string, before: string, at: string) => `${next} thay ${before}, từ ${at}`,
    kept: {
      "is-member":
        "Người nhận đã là thành viên của phiên này ở một vị trí khác, mà mỗi người chỉ bỏ một lá phiếu; vị trí vừa nhận không bỏ phiếu thêm trong vòng này.",
      "is-deputy":
        "Người nhận đang được một thành viên khác cử bỏ phiếu thay, mà mỗi người chỉ bỏ một lá phiếu; vị trí vừa nhận không bỏ phiếu thêm trong vòng này.",
      "not-asked":
        "Vị trí này không bỏ phiếu trong vòng này, vì khi chốt danh sách đã cùng đơn vị hoặc cùng tỉnh với mọi đối tượng.",
      "may-judge-nobody":
        "Người nhận cùng đơn vị hoặc cùng tỉnh với mọi đối tượng của vòng này, nên vị trí vừa nhận không bỏ phiếu thêm trong vòng này.",
      "not-secret":
        "Người nhận cùng đơn vị hoặc cùng tỉnh với một đối tượng mà nếu bớt thêm một người bỏ phiếu thì phiếu không còn kín; vì vậy vị trí vừa nhận không bỏ phiếu thêm trong vòng này.",
      "one-hand":
        "Một người đã chuyển gần một nửa số vị trí của phiên này. Để không ai một mình quyết định được cuộc bỏ phiếu, vị trí vừa nhận chỉ bỏ phiếu từ phiên sau.",
    },
    handOver: {
      before:
        "Nếu vai trò này là thành viên của một phiên đang nhận phiếu: khi chưa có phiếu của vị trí, người nhận được gửi đường dẫn để bỏ phiếu; khi đã có, phiếu đó giữ nguyên và chỉ người nhận được báo. Số thành viên của phiên không đổi.",
    },
  },
  en: {
    story: "A member's role passed on",
    passing: (next: string, before: string, at: string) => `${next} for ${before}, from ${at}`,
    kept: {
      "is-member":
        "The next holder is a member of this session by another seat, and nobody casts two ballots; the seat taken over casts no further ballot in this round.",
      "is-deputy":
        "The next holder stands in for another member, and nobody casts two ballots; the seat taken over casts no further ballot in this round.",
      "not-asked":
        "This seat does not vote in this round: when the list was fixed it was of the unit or province of every nominee.",
      "may-judge-nobody":
        "The next holder is of the unit or province of every nominee of this round, so the seat taken over casts no further ballot in this round.",
      "not-secret":
        "The next holder is of the unit or province of a nominee who would be left with so few voters that the vote were secret no more; so the seat taken over casts no further ballot in this round.",
      "one-hand":
        "One person has passed on nearly half of the seats of this session. So that nobody decides a vote alone, this seat votes from the next session on.",
    },
    handOver: {
      before:
        "If this role is a member of a session that takes ballots: while no ballot was cast for the seat, the next holder is mailed a link to vote; once one was, it stands, and only the next holder is told. The number of members stays.",
    },
  },
});
