import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the page on which a second approver approves or rejects a proposed registry change. */
export const approvalMessages = defineMessages({
  vi: {
    holder: {
      title: "Thay người giữ vai trò quyết định",
      lead: (by: string, until: string) =>
        `${by} đề nghị thay đổi dưới đây và cần một người thứ hai đồng ý, hạn ${until}. Đề nghị này chưa có hiệu lực.`,
      consequence:
        "Nếu ông/bà đồng ý, người nhận giữ vai trò ngay hôm nay, với mọi việc đang chờ; cả hai người được báo qua thư. Nếu không đồng ý, người đang giữ vai trò vẫn tiếp tục. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý thay người",
      agreed: {
        title: "Đã đồng ý: vai trò đã chuyển",
        detail: "Người nhận đang giữ vai trò. Cả hai người được báo qua thư.",
      },
    },
    added: {
      title: "Thêm người giữ vai trò quyết định",
      lead: (by: string, until: string) =>
        `${by} đề nghị giao vai trò dưới đây cho thêm một người và cần một người thứ hai đồng ý, hạn ${until}. Đề nghị này chưa có hiệu lực.`,
      consequence:
        "Nếu ông/bà đồng ý, người nhận giữ vai trò từ ngày ghi ở trên và được báo qua thư; những người đang giữ vai trò này vẫn tiếp tục. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý thêm người",
      agreed: {
        title: "Đã đồng ý: vai trò đã được giao",
        detail: "Người nhận giữ vai trò từ ngày ghi dưới đây và được báo qua thư.",
      },
    },
    ended: {
      title: "Thôi giữ vai trò",
      lead: (by: string, until: string) =>
        `${by} đề nghị ghi rằng người dưới đây thôi giữ vai trò và chưa có ai thay, và cần một người thứ hai đồng ý, hạn ${until}. Đề nghị này chưa có hiệu lực.`,
      consequence:
        "Nếu ông/bà đồng ý, sau ngày đã ghi người đó không ký, không bỏ phiếu được bằng vai trò này nữa, và được báo qua thư. Nếu không đồng ý, người đó vẫn giữ vai trò. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý",
      until: "Ngày cuối cùng giữ vai trò",
      agreed: {
        title: "Đã đồng ý: vai trò kết thúc",
        detail: "Người đó được báo qua thư. Khi có người thay, quản trị ghi thêm người đó trong danh bạ.",
      },
    },
    passkeys: {
      title: "Gỡ khóa truy cập bị mất",
      lead: (by: string, until: string) =>
        `${by} báo mất khóa truy cập và xin gỡ mọi khóa đã đăng ký. Cần một người thứ hai đồng ý, hạn ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, người đó lại ký và trả lời được chỉ bằng đường dẫn trong thư, cho đến khi thêm khóa mới. Người chiếm đoạt hộp thư cũng có thể gửi đề nghị này, nên xin hỏi qua điện thoại hoặc gặp trực tiếp.",
      agree: "Đồng ý gỡ khóa",
      agreed: {
        title: "Đã đồng ý: khóa truy cập đã được gỡ",
        detail: "Người đó ký và trả lời bằng đường dẫn trong thư cho đến khi thêm khóa mới.",
      },
    },
    record: {
      title: "Sửa tên, địa chỉ thư của người giữ vai trò",
      lead: (by: string, until: string) =>
        `${by} đề nghị sửa thông tin dưới đây và cần một người thứ hai đồng ý, hạn ${until}. Đề nghị này chưa có hiệu lực.`,
      consequence:
        "Nếu ông/bà đồng ý, từ nay thư và mã đăng nhập đến địa chỉ mới. Ai đọc được địa chỉ đó thì ký và bỏ phiếu được, nên xin hỏi chính người được sửa qua điện thoại.",
      agree: "Đồng ý sửa",
      from: "Đang ghi",
      to: "Sửa thành",
      agreed: {
        title: "Đã đồng ý: thông tin đã được sửa",
        detail: "Người đó được báo qua thư. Nếu địa chỉ thư đã đổi, địa chỉ cũ cũng được báo.",
      },
    },
    merger: {
      title: "Sáp nhập liên minh",
      lead: (by: string, until: string) =>
        `${by} đề nghị các liên minh dưới đây thành một, và cần một người thứ hai đồng ý, hạn ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, từ ngày đã ghi liên minh mới thay các liên minh cũ: hợp tác xã, hồ sơ đang xét, vai trò và tư cách thành viên cụm chuyển sang đó, và các liên minh cũ chỉ còn một phiếu chung. Nếu không đồng ý, không có gì thay đổi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý sáp nhập",
      before: "Các liên minh cũ",
      after: "Liên minh mới",
      since: "Từ ngày",
      check: "Xin xem văn bản về việc sáp nhập, hoặc hỏi trực tiếp người đề nghị, không hỏi qua thư.",
      agreed: {
        title: "Đã đồng ý sáp nhập",
        detail: "Từ ngày đã ghi, mọi việc tự chuyển sang liên minh mới. Ai giữ vai trò được báo qua thư.",
      },
      states: {
        waiting: { title: "Đang chờ", detail: "Chưa có ai trả lời." },
        refused: {
          title: "Không được đồng ý",
          detail: "Các liên minh vẫn như cũ; không có gì thay đổi.",
        },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          detail: "Không ai trả lời trước hạn, nên không có gì thay đổi. Nếu vẫn cần, xin gửi đề nghị mới.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          detail: "Một trong các liên minh đã sáp nhập theo cách khác, hoặc người đề nghị không còn là quản trị.",
        },
      },
    },
    unmerger: {
      title: "Hủy việc sáp nhập liên minh",
      lead: (by: string, until: string) =>
        `${by} đề nghị hủy việc sáp nhập dưới đây, đã được đồng ý trước đó, và cần một người thứ hai đồng ý, hạn ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, các liên minh cũ tiếp tục như chưa có việc sáp nhập. Nếu không đồng ý, các liên minh vẫn sáp nhập vào ngày đã ghi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý hủy sáp nhập",
      check: "Xin xem văn bản về việc hủy hoặc hoãn sáp nhập, hoặc hỏi trực tiếp người đề nghị, không hỏi qua thư.",
      agreed: {
        title: "Đã đồng ý hủy việc sáp nhập",
        detail: "Các liên minh tiếp tục như trước.",
      },
      states: {
        waiting: { title: "Đang chờ", detail: "Chưa có ai trả lời." },
        refused: {
          title: "Không được đồng ý",
          detail: "Các liên minh vẫn sáp nhập vào ngày đã ghi.",
        },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          detail: "Không ai trả lời trước hạn, nên các liên minh vẫn sáp nhập vào ngày đã ghi.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          detail: "Việc sáp nhập này đã diễn ra, hoặc đã được hủy.",
        },
      },
    },
    regulation: {
      title: "Quy định mới về bỏ phiếu",
      lead: (by: string, until: string) =>
        `${by} đề nghị áp dụng quy định dưới đây khi kiểm phiếu, và cần một người thứ hai đồng ý, hạn ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, phiên mở từ ngày có hiệu lực trở đi theo quy định này; phiên đã gửi thư mời và kết quả đã công bố giữ nguyên. Nếu không đồng ý, không có gì thay đổi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý áp dụng",
      check: "Xin đối chiếu với văn bản: số, ngày có hiệu lực và từng tỷ lệ.",
      more: "Xem tiếp các phiên cũ hơn",
      agreed: {
        title: "Đã đồng ý: quy định sẽ được áp dụng",
        detail: "Phiên mở từ ngày có hiệu lực trở đi theo quy định này. Người đề nghị được báo qua thư.",
      },
      states: {
        waiting: { title: "Đang chờ", detail: "Chưa có ai trả lời." },
        refused: { title: "Không được đồng ý", detail: "Quy tắc bỏ phiếu vẫn như cũ." },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          detail:
            "Không ai trả lời trước hạn hoặc trước ngày có hiệu lực, nên không có gì thay đổi. Nếu vẫn cần, xin ghi lại quy định với ngày mới.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          detail:
            "Văn bản mang số này, hoặc văn bản khác quy định khác từ cùng ngày, đã được áp dụng. Không có gì thay đổi thêm.",
        },
      },
    },
    refusal: {
      title: "Không khen thưởng một hồ sơ",
      lead: (by: string, until: string) =>
        `${by} đề nghị không khen thưởng hồ sơ dưới đây, và cần một người thứ hai đồng ý, hạn ${until}. Hồ sơ tạm dừng cho đến khi có trả lời, kể cả sau hạn đó.`,
      consequence:
        "Nếu ông/bà đồng ý, hồ sơ kết thúc, kể cả khi đã được bình xét chọn, và không mở lại được. Đơn vị được báo và đọc được lý do. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý: không khen thưởng",
      dossier: "Hồ sơ",
      check: "Xin xem văn bản làm căn cứ, hoặc hỏi trực tiếp người đề nghị.",
      agreed: {
        title: "Đã đồng ý không khen thưởng",
        detail: "Hồ sơ kết thúc. Đơn vị và các nơi liên quan được báo qua thư.",
      },
      states: {
        waiting: { title: "Đang chờ", detail: "Chưa có ai trả lời." },
        refused: { title: "Không được đồng ý", detail: "Hồ sơ trở lại như trước khi có đề nghị." },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          detail: "Hồ sơ đã kết thúc, hoặc không còn chờ đề nghị này.",
        },
      },
    },
    role: "Vai trò",
    organisation: "Đơn vị",
    from: "Người đang giữ",
    to: "Người nhận",
    signsAs: "Ký với tư cách",
    reason: "Lý do",
    by: "Người đề nghị",
    agreedBy: "Người đồng ý",
    actTitle: "Trước khi trả lời",
    check:
      "Xin hỏi trực tiếp người đang giữ vai trò hoặc người đề nghị, không hỏi qua thư, để xác minh đề nghị này và chắc rằng địa chỉ của người nhận là đúng.",
    choose: "Ý kiến của ông/bà",
    unanswered: "Xin chọn đồng ý hoặc không đồng ý.",
    send: "Gửi ý kiến",
    refuse: "Không đồng ý",
    states: {
      waiting: { title: "Đang chờ", detail: "Chưa có ai trả lời." },
      refused: {
        title: "Không được đồng ý",
        detail: "Đề nghị này không được thực hiện.",
      },
      lapsed: {
        title: "Đề nghị đã hết hạn",
        detail: "Không ai trả lời trước hạn, nên đề nghị này không được thực hiện. Nếu vẫn cần, xin gửi đề nghị mới.",
      },
      overtaken: {
        title: "Đề nghị không còn hiệu lực",
        detail:
          "Người được thay đã thôi vai trò này hoặc chỉ làm thay, hoặc liên minh đã sáp nhập, nên không còn gì để đồng ý.",
      },
    },
    withdrawn: { title: "Đề nghị đã được rút", detail: "Đề nghị này đã được rút lại, nên không được thực hiện." },
    own: {
      approvers: (names: string) => `Những người trả lời được: ${names}.`,
      lead: (until: string) => `Đề nghị của ông/bà đã được gửi và đang chờ người thứ hai đồng ý, hạn ${until}.`,
      withdraw: "Rút đề nghị",
      others: (name: string) => `Đề nghị khác của ông/bà về ${name} vẫn đang chờ`,
    },
    renewed: "Không ai trả lời trong hạn đầu, nên đề nghị được gửi lại một lần và hỏi thêm người.",
    changed: {
      title: "Đề nghị không còn hiệu lực: thông tin đã thay đổi",
      detail:
        "Tên, địa chỉ thư, vai trò hoặc thời hạn nêu trong đề nghị đã thay đổi sau khi gửi, nên đề nghị này không được thực hiện. Nếu vẫn cần, người đề nghị phải gửi đề nghị mới.",
    },
    lastAdministrator: {
      title: "Không thể đồng ý: sẽ không còn quản trị",
      detail:
        "Nếu người này thôi giữ vai trò, sẽ có ngày không còn ai quản trị hệ thống. Cần ghi thêm một quản trị trước.",
    },
    duringVote: {
      title: "Người này là thành viên của một phiên bỏ phiếu",
      detail: (session: string, closes: string) =>
        `Phiên “${session}” đóng lúc ${closes}. Thay đổi này có thể chuyển lá phiếu sang tay người khác.`,
    },
    proposersMailbox: {
      title: "Địa chỉ này là hộp thư của người đề nghị",
      detail: "Nếu ông/bà đồng ý, người đề nghị sẽ nhận mọi thư và đường dẫn của vai trò này.",
    },
    answered: (name: string, at: string) => `${name} đã trả lời lúc ${at}.`,
    done: "Ông/bà không cần làm gì thêm.",
  },
  en: {
    holder: {
      title: "New holder for a decision-making role",
      lead: (by: string, until: string) =>
        `${by} proposes the change below. A second person must agree before ${until}. This proposal is not yet in effect.`,
      consequence:
        "If you agree, the successor holds the role from today and takes over its pending work; both people are notified by email. If you do not, the current holder continues. The first answer is recorded and is final.",
      agree: "Agree to the change",
      agreed: {
        title: "Agreed: the role has been handed over",
        detail: "The successor now holds the role. Both people are notified by email.",
      },
    },
    added: {
      title: "Additional holder for a decision-making role",
      lead: (by: string, until: string) =>
        `${by} proposes giving the role below to an additional person. A second person must agree before ${until}. This proposal is not yet in effect.`,
      consequence:
        "If you agree, this person holds the role from the day shown above and is notified by email; the current holders continue. The first answer is recorded and is final.",
      agree: "Agree to the additional holder",
      agreed: {
        title: "Agreed: the role was assigned",
        detail: "This person holds the role from the day shown below and is notified by email.",
      },
    },
    ended: {
      title: "End a role",
      lead: (by: string, until: string) =>
        `${by} proposes that the person below leave the role without a successor. A second person must agree before ${until}. This proposal is not yet in effect.`,
      consequence:
        "If you agree, this person can no longer sign or vote in the role after that day, and is notified by email. If you do not, the person continues. The first answer is recorded and is final.",
      agree: "Agree",
      until: "Last day in the role",
      agreed: {
        title: "Agreed: the role ends",
        detail: "The person is notified by email. A successor can be recorded in the registry later.",
      },
    },
    passkeys: {
      title: "Remove lost passkeys",
      lead: (by: string, until: string) =>
        `${by} has lost their registered passkeys and asks to have them removed. A second person must agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, this person signs and answers with emailed links alone until a new passkey is added. An attacker who has taken over the mailbox could make this request too, so please check by phone or in person.",
      agree: "Agree to remove them",
      agreed: {
        title: "Agreed: the passkeys were removed",
        detail: "This person signs and answers with emailed links until a new passkey is added.",
      },
    },
    record: {
      title: "Correct a role holder’s name or email address",
      lead: (by: string, until: string) =>
        `${by} proposes the correction below. A second person must agree before ${until}. This proposal is not yet in effect.`,
      consequence:
        "If you agree, emails and sign-in codes go to the new address from now on. Anyone who can read that mailbox can sign and vote, so please check with the person by phone.",
      agree: "Agree to the correction",
      from: "On record",
      to: "Corrected to",
      agreed: {
        title: "Agreed: the record was corrected",
        detail: "The person is notified by email. If the address has changed, so is the old one.",
      },
    },
    merger: {
      title: "Merge alliances",
      lead: (by: string, until: string) =>
        `${by} proposes merging the alliances below. A second person must agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, the new alliance replaces the old ones from that day: it takes over their cooperatives, nominations in progress, roles and cluster memberships, and they share one vote. If you do not, nothing changes. The first answer is recorded and is final.",
      agree: "Agree to the merger",
      before: "Old alliances",
      after: "New alliance",
      since: "From",
      check: "Check the document that orders the merger, or ask the proposer in person, not by email.",
      agreed: {
        title: "Agreed: the alliances will merge",
        detail:
          "From that day, everything moves to the new alliance automatically. Role holders are notified by email.",
      },
      states: {
        waiting: { title: "Waiting", detail: "No one has answered yet." },
        refused: { title: "Not agreed", detail: "The alliances stay as they are." },
        lapsed: {
          title: "The proposal has lapsed",
          detail: "No one answered in time, so nothing has changed. If it is still needed, propose it again.",
        },
        overtaken: {
          title: "The proposal is void",
          detail:
            "One of the alliances is already part of another merger, or the proposer is no longer an administrator.",
        },
      },
    },
    unmerger: {
      title: "Cancel a merger",
      lead: (by: string, until: string) =>
        `${by} proposes cancelling the previously agreed merger below. A second person must agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, the old alliances continue as if there had been no merger. If you do not, they merge on that day. The first answer is recorded and is final.",
      agree: "Agree to cancel it",
      check: "Check the document that cancels the merger, or ask the proposer in person, not by email.",
      agreed: {
        title: "Agreed: the merger was cancelled",
        detail: "The alliances continue as before.",
      },
      states: {
        waiting: { title: "Waiting", detail: "No one has answered yet." },
        refused: { title: "Not agreed", detail: "The alliances merge on that day." },
        lapsed: {
          title: "The proposal has lapsed",
          detail: "No one answered in time, so the alliances merge on that day.",
        },
        overtaken: {
          title: "The proposal is void",
          detail: "The merger has already taken effect or been cancelled.",
        },
      },
    },
    regulation: {
      title: "New voting rule",
      lead: (by: string, until: string) =>
        `${by} proposes counting votes under the regulation below. A second person must agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, it applies to sessions opened on or after its effective date; sessions whose invitations went out earlier, and results already announced, are unaffected. If you do not, nothing changes. The first answer is recorded and is final.",
      agree: "Agree to the rule",
      check: "Please compare it with the regulation itself: its number, its effective date and every threshold.",
      more: "Continue with older sessions",
      agreed: {
        title: "Agreed: the rule will apply",
        detail: "It applies to sessions opened on or after its effective date. The proposer is notified by email.",
      },
      states: {
        waiting: { title: "Waiting", detail: "No one has answered yet." },
        refused: { title: "Not agreed", detail: "Votes are counted as before." },
        lapsed: {
          title: "The proposal has lapsed",
          detail:
            "No one answered in time, or before its effective date, so nothing has changed. If it is still needed, enter it again with a new date.",
        },
        overtaken: {
          title: "The proposal is void",
          detail:
            "A regulation with this number, or a different one with the same effective date, has already been adopted. Nothing else has changed.",
        },
      },
    },
    refusal: {
      title: "Refuse a dossier",
      lead: (by, until) =>
        `${by} proposes to refuse the dossier below, and needs a second person to agree by ${until}. It stays on hold until there is an answer, even after that date.`,
      consequence:
        "If you agree, the dossier ends for good, even if a vote chose it. The unit is told, and can read the reason. The first answer is final.",
      agree: "Agree: grant no award",
      dossier: "Dossier",
      check: "Please read the supporting papers, or ask the proposer in person.",
      agreed: {
        title: "The refusal is approved",
        detail: "The dossier has ended. The unit and the bodies concerned are emailed.",
      },
      states: {
        waiting: { title: "Waiting", detail: "Nobody has answered yet." },
        refused: { title: "Not approved", detail: "The dossier is as it was before the proposal." },
        overtaken: {
          title: "The proposal is void",
          detail: "The dossier has ended, or no longer waits for this proposal.",
        },
      },
    },
    role: "Role",
    organisation: "Organisation",
    from: "Held by",
    to: "Recipient",
    signsAs: "Signs as",
    reason: "Reason",
    by: "Proposed by",
    agreedBy: "Agreed by",
    actTitle: "Before you answer",
    check:
      "Ask the current holder or the proposer in person, not by email, whether this request is genuine and the recipient’s address is correct.",
    choose: "Your answer",
    unanswered: "Choose whether you agree or not.",
    send: "Send the answer",
    refuse: "Do not agree",
    states: {
      waiting: { title: "Waiting", detail: "No one has answered yet." },
      refused: {
        title: "Not agreed",
        detail: "This proposal is not carried out.",
      },
      lapsed: {
        title: "The proposal has lapsed",
        detail:
          "No one answered in time, so this proposal is not carried out. If it is still needed, propose it again.",
      },
      overtaken: {
        title: "The proposal is void",
        detail:
          "The person to be replaced has left the role or only stands in, or the alliance has merged, so there is nothing to agree to.",
      },
    },
    withdrawn: {
      title: "The proposal was withdrawn",
      detail: "It was withdrawn before any answer, so it is not carried out.",
    },
    own: {
      approvers: (names: string) => `These people may answer: ${names}.`,
      lead: (until: string) => `Your proposal was sent. A second person must agree before ${until}.`,
      withdraw: "Withdraw the proposal",
      others: (name: string) => `Your other proposals for ${name} still wait`,
    },
    renewed: "No one answered in time, so the proposal was renewed once and more people are asked.",
    changed: {
      title: "The proposal has lapsed: its details have changed",
      detail:
        "A name, address, role or date in this proposal changed after it was sent, so it will not be carried out. If it is still needed, the proposer must send a new one.",
    },
    lastAdministrator: {
      title: "This cannot be approved: no administrator would remain",
      detail:
        "Ending this role would leave a day without an administrator. Another administrator must be appointed first.",
    },
    duringVote: {
      title: "This person is a member of a voting session",
      detail: (session, closes) =>
        `The session “${session}” closes at ${closes}. This change can put their ballot into other hands.`,
    },
    proposersMailbox: {
      title: "This address is the proposer’s own mailbox",
      detail: "If you agree, the proposer receives every email and link of this role.",
    },
    answered: (name: string, at: string) => `${name} answered at ${at}.`,
    done: "There is nothing left for you to do.",
  },
});
