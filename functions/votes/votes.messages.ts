import { sessionRules } from "../../schemas/catalogue/session-rules.ts";
import type { SessionResult, Workers } from "../../schemas/session.ts";
import type { PlacesByKind } from "../../schemas/vote-rule.ts";
import { catalogue } from "../platform/messages/catalogue.ts";

/** The numbers that the sentences about a result name. */
type Numbers = {
  readonly agree: number;
  readonly returned: number;
  readonly basis: number;
  readonly needed: number;
  /** Zero where ranks are withheld. */
  readonly rank: number;
  readonly round: number;
  /** There is another round. */
  readonly again: boolean;
  readonly chosen: boolean;
  /** Every ballot on the nominee abstained. */
  readonly silent: boolean;
  readonly workers?: Workers | undefined;
  /** Which share of women goes first where nominees are equal, and where that is written. */
  readonly law: { readonly percent: number; readonly citation: string };
};

type Damage = NonNullable<SessionResult["damage"]>;

/** Words of results: on the page, in the minutes, on the nominee's timeline. */
export const voteWords = catalogue({
  vi: {
    damagedTitle: "Hòm phiếu đã bị can thiệp",
    damaged: ({ refused, unmatched }: Damage) =>
      `Hòm phiếu đã bị can thiệp: ${refused} phiếu không có dấu của hệ thống và không được tính; số người đã bỏ phiếu và số phiếu đúng chênh nhau ${unmatched}. Không đối tượng nào được quyết định; cần báo quản trị và bỏ phiếu lại.`,
    withheld: `Có dưới ${sessionRules.leastSecret} phiếu nên không công bố số phiếu, để giữ bí mật lá phiếu.`,
    noQuorum: (present: number, mayVote: number, quorum: number) =>
      `Chỉ có ${present} trên ${mayVote} thành viên bỏ phiếu, trong khi cần ít nhất ${quorum}, nên chưa quyết định gì, không công bố số phiếu và các đề nghị được giữ lại cho phiên sau.`,
    withheldReturn:
      "Đề nghị bổ sung hồ sơ. Ý kiến cụ thể không được công bố để giữ bí mật lá phiếu; xin liên hệ Ban Tổ chức cán bộ.",
    placesByKind: ({ alliance, cooperative }: PlacesByKind) =>
      `Số cờ chia theo loại, xếp hạng riêng từng loại: ${alliance} cho Liên minh HTX tỉnh, ${cooperative} cho hợp tác xã.`,
    council: "Hội đồng Thi đua - Khen thưởng Liên minh Hợp tác xã Việt Nam",
    basis: {
      counted: {
        "without-recused":
          "Số phải đạt tính trên tất cả thành viên, cả người vắng mặt. Thành viên cùng đơn vị hoặc cùng tỉnh không bỏ phiếu cho đối tượng đó và không tính vào tổng số khi xét đối tượng đó.",
        "all-members":
          "Số phải đạt tính trên tất cả thành viên, cả người vắng mặt và người không được bỏ phiếu cho đối tượng đó.",
      },
      "left-out": {
        "without-recused": "Số phải đạt tính trên số thành viên đã bỏ phiếu cho đối tượng đó.",
        "all-members":
          "Số phải đạt tính trên số thành viên đã bỏ phiếu và người không được bỏ phiếu cho đối tượng đó.",
      },
    },
    choices: {
      agree: "Đồng ý",
      disagree: "Không đồng ý",
      return: "Đề nghị bổ sung hồ sơ",
      abstain: "Không có ý kiến",
    },
    outcomes: {
      chosen: "Được chọn",
      "not-chosen": "Không được chọn",
      returned: "Trả lại để bổ sung",
      "second-round": "Bỏ phiếu vòng hai",
      waiting: "Chờ phiên sau",
    },
    why: {
      passed: ({ agree, basis, needed }: Numbers) =>
        `Đạt: ${agree}/${basis} phiếu đồng ý, cần ít nhất ${needed}.`,
      "below-threshold": ({ agree, basis, needed, silent }: Numbers) =>
        silent
          ? `Không đạt: mọi phiếu đều chọn “Không có ý kiến”, tức 0/${basis} phiếu đồng ý, cần ít nhất ${needed}.`
          : `Không đạt: ${agree}/${basis} phiếu đồng ý, cần ít nhất ${needed}.`,
      "beyond-quota": ({ agree, basis, rank }: Numbers) =>
        `Đủ phiếu (${agree}/${basis}) nhưng ${rank === 0 ? "xếp" : `xếp thứ ${rank},`} ngoài số cờ được đề nghị.`,
      "asked-to-supplement": ({ agree, basis, needed, returned }: Numbers) =>
        `Chưa đạt (${agree}/${basis}, cần ${needed}); ${returned} thành viên, từ một phần ba trở lên, đề nghị bổ sung hồ sơ.`,
      "tie-at-last-place": ({ agree, basis, round, again }: Numbers) =>
        again
          ? `Bằng phiếu (${agree}/${basis}), và bằng điểm thẩm định nếu có, ở vị trí cuối cùng, nên bỏ phiếu vòng hai.`
          : `${round === 1 ? "Bằng" : "Vẫn bằng"} phiếu (${agree}/${basis}) ở vị trí cuối cùng sau vòng ${round}.`,
      "women-first": ({ agree, basis, chosen, workers, law }: Numbers) =>
        `Bằng phiếu (${agree}/${basis}), và bằng điểm thẩm định nếu có, ở vị trí cuối cùng. ${law.citation} ưu tiên tập thể có từ ${law.percent}% là nữ; ${workers ? `tập thể này có ${workers.women}/${workers.all} người là nữ` : "báo cáo của tập thể này không ghi số nữ"}, nên ${chosen ? "được chọn trước" : "xếp sau"}.`,
      "no-quorum": () => "Không đủ số thành viên bỏ phiếu, nên hồ sơ được giữ lại cho phiên sau.",
      "ballots-damaged": () =>
        "Có phiếu trong hòm bị thay, bị thêm hoặc bị mất, nên không quyết định gì và hồ sơ được giữ lại cho phiên sau.",
      "nobody-may-vote": () =>
        "Mọi thành viên đều cùng đơn vị hoặc cùng tỉnh với đối tượng này, không ai được bỏ phiếu, nên hồ sơ được giữ lại cho phiên sau.",
      frozen: () =>
        "Hồ sơ đang tạm dừng xét khi kiểm phiếu hoặc công bố, nên chưa quyết định gì và được giữ lại cho phiên sau.",
      withdrawn: () => "Hồ sơ đã được rút trước khi kiểm phiếu.",
      "chair-decided": ({ agree, basis, chosen }: Numbers) =>
        chosen
          ? `Vẫn bằng phiếu (${agree}/${basis}) ở vị trí cuối cùng sau vòng cuối; chủ tọa phiên quyết định chọn.`
          : `Vẫn bằng phiếu (${agree}/${basis}) ở vị trí cuối cùng sau vòng cuối; chủ tọa phiên quyết định chọn đối tượng khác.`,
      "chair-silent": ({ agree, basis }: Numbers) =>
        `Vẫn bằng phiếu (${agree}/${basis}) ở vị trí cuối cùng sau vòng cuối, và chưa có quyết định của chủ tọa trong thời hạn, nên hồ sơ được giữ lại cho phiên sau.`,
    },
  },
  en: {
    damagedTitle: "The ballot box was tampered with",
    damaged: ({ refused, unmatched }: Damage) =>
      `The ballot box was tampered with: ballots without the system's stamp, which were not counted: ${refused}; difference between those who voted and the right ballots: ${unmatched}. Nothing was decided about anybody; tell the administrator, and vote anew.`,
    withheld: `Fewer than ${sessionRules.leastSecret} ballots were cast, so the counts are not published, to keep them secret.`,
    noQuorum: (present: number, mayVote: number, quorum: number) =>
      `Only ${present} of ${mayVote} members voted and at least ${quorum} had to, so nothing was decided, no counts are published and the nominations are kept for a later session.`,
    withheldReturn:
      "A supplement was requested. The reasons are not published, to keep the ballots secret; please contact the Organisation and Personnel Board.",
    placesByKind: ({ alliance, cooperative }: PlacesByKind) =>
      `Places are divided by kind and ranked separately: ${alliance} for provincial alliances, ${cooperative} for cooperatives.`,
    council: "Emulation and Commendation Council of the Vietnam Cooperative Alliance",
    basis: {
      counted: {
        "without-recused":
          "What is needed is taken over all members, absent ones included; a member who may not vote on a nominee leaves the total for that nominee.",
        "all-members":
          "What is needed is taken over all members, absent and recused ones included.",
      },
      "left-out": {
        "without-recused": "What is needed is taken over the members who voted on the nominee.",
        "all-members":
          "What is needed is taken over the members who voted on the nominee and those who are recused.",
      },
    },
    choices: {
      agree: "Agree",
      disagree: "Do not agree",
      return: "Ask for a supplement",
      abstain: "Abstain",
    },
    outcomes: {
      chosen: "Chosen",
      "not-chosen": "Not chosen",
      returned: "Returned for a supplement",
      "second-round": "Second round",
      waiting: "Waits for a later session",
    },
    why: {
      passed: ({ agree, basis, needed }: Numbers) =>
        `Passed: ${agree} of ${basis} agree, ${needed} needed.`,
      "below-threshold": ({ agree, basis, needed, silent }: Numbers) =>
        silent
          ? `Did not pass: every ballot abstained, so 0 of ${basis} agree, ${needed} needed.`
          : `Did not pass: ${agree} of ${basis} agree, ${needed} needed.`,
      "beyond-quota": ({ agree, basis, rank }: Numbers) =>
        `Enough votes (${agree} of ${basis}), but ${rank === 0 ? "its rank" : `rank ${rank}`} is beyond the number of flags.`,
      "asked-to-supplement": ({ agree, basis, needed, returned }: Numbers) =>
        `Did not pass (${agree} of ${basis}, ${needed} needed); ${returned === 1 ? "one member" : `${returned} members`}, a third or more, asked for a supplement.`,
      "tie-at-last-place": ({ agree, basis, round, again }: Numbers) =>
        again
          ? `Equal in votes (${agree} of ${basis}), and in appraised score where there is one, at the last place, so there is a second round.`
          : `${round === 1 ? "Equal" : "Still equal"} in votes (${agree} of ${basis}) at the last place after round ${round}.`,
      "women-first": ({ agree, basis, chosen, workers, law }: Numbers) =>
        `Equal in votes (${agree} of ${basis}), and in appraised score where there is one, at the last place. ${law.citation} prefers collectives of whom ${law.percent}% or more are women; ${workers ? `here ${workers.women} of ${workers.all} are` : "the report of this one does not say how many are"}, so it comes ${chosen ? "first" : "after them"}.`,
      "no-quorum": () => "Too few members voted, so the nomination is kept for a later session.",
      "ballots-damaged": () =>
        "Ballots in the box were exchanged, added or removed, so nothing was decided; the nomination is kept for a later session.",
      "nobody-may-vote": () =>
        "Every member is of the unit or province of this nominee and nobody may vote, so the nomination is kept for a later session.",
      frozen: () =>
        "The nomination was on hold when the votes were counted or the results given out, so nothing was decided; it is kept for a later session.",
      withdrawn: () => "The nomination was withdrawn before the count.",
      "chair-decided": ({ agree, basis, chosen }: Numbers) =>
        chosen
          ? `Still equal in votes (${agree} of ${basis}) at the last place after the last round; the chair chose this nominee.`
          : `Still equal in votes (${agree} of ${basis}) at the last place after the last round; the chair chose another nominee.`,
      "chair-silent": ({ agree, basis }: Numbers) =>
        `Still equal in votes (${agree} of ${basis}) at the last place after the last round, and the chair did not decide in time, so the nomination is kept for a later session.`,
    },
  },
});
