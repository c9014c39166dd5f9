import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page on which a second person agrees that a deciding seat changes hands, or does not. */
export const agreeWords = catalogue({
  vi: {
    holder: {
      title: "Thay người giữ vai trò quyết định",
      asks: (by: string, until: string) =>
        `${by} đề nghị thay đổi dưới đây và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, người nhận giữ vai trò ngay hôm nay, với mọi việc đang chờ; cả hai người được báo qua thư. Nếu không đồng ý, người đang giữ vai trò vẫn tiếp tục. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý thay người",
      agreed: {
        title: "Đã đồng ý: vai trò đã chuyển",
        then: "Người nhận đang giữ vai trò. Cả hai người đã được báo qua thư.",
      },
    },
    added: {
      title: "Thêm người giữ vai trò quyết định",
      asks: (by: string, until: string) =>
        `${by} đề nghị giao vai trò dưới đây cho thêm một người và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, người nhận giữ vai trò ngay hôm nay và được báo qua thư; những người đang giữ vai trò này vẫn tiếp tục. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý thêm người",
      agreed: {
        title: "Đã đồng ý: vai trò đã được giao",
        then: "Người nhận giữ vai trò từ hôm nay và đã được báo qua thư.",
      },
    },
    ended: {
      title: "Thôi giữ vai trò",
      asks: (by: string, until: string) =>
        `${by} đề nghị ghi rằng người dưới đây thôi giữ vai trò và chưa có ai thay, và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, sau ngày đã ghi người đó không ký, không bỏ phiếu được bằng vai trò này nữa, và được báo qua thư. Nếu không đồng ý, người đó vẫn giữ vai trò. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý",
      until: "Ngày cuối cùng giữ vai trò",
      agreed: {
        title: "Đã đồng ý: vai trò kết thúc",
        then: "Người đó đã được báo qua thư. Khi có người thay, quản trị ghi thêm người đó trong danh bạ.",
      },
    },
    passkeys: {
      title: "Gỡ khóa truy cập bị mất",
      asks: (by: string, until: string) =>
        `${by} báo mất khóa truy cập và xin gỡ mọi khóa đã đăng ký. Cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, người đó lại ký và trả lời được chỉ bằng đường dẫn trong thư, cho đến khi thêm khóa mới. Kẻ chiếm được hộp thư cũng có thể gửi lời xin này, nên xin hỏi qua điện thoại hoặc gặp trực tiếp.",
      agree: "Đồng ý gỡ khóa",
      agreed: {
        title: "Đã đồng ý: khóa truy cập đã được gỡ",
        then: "Người đó ký và trả lời bằng đường dẫn trong thư cho đến khi thêm khóa mới.",
      },
    },
    record: {
      title: "Sửa tên, địa chỉ thư của người giữ vai trò",
      asks: (by: string, until: string) =>
        `${by} đề nghị sửa thông tin dưới đây và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, từ nay thư và mã đăng nhập đến địa chỉ mới. Ai đọc được địa chỉ đó thì ký và bỏ phiếu được, nên xin hỏi chính người được sửa qua điện thoại.",
      agree: "Đồng ý sửa",
      from: "Đang ghi",
      to: "Sửa thành",
      agreed: {
        title: "Đã đồng ý: thông tin đã được sửa",
        then: "Người đó đã được báo qua thư, ở cả địa chỉ cũ và địa chỉ mới.",
      },
    },
    merger: {
      title: "Sáp nhập liên minh",
      asks: (by: string, until: string) =>
        `${by} đề nghị các liên minh dưới đây thành một, và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, từ ngày đã ghi liên minh mới thay các liên minh cũ: hợp tác xã, hồ sơ đang xét, vai trò và chỗ trong cụm chuyển sang đó, và các liên minh cũ chỉ còn một phiếu chung. Nếu không đồng ý, không có gì thay đổi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý sáp nhập",
      before: "Các liên minh cũ",
      after: "Liên minh mới",
      since: "Từ ngày",
      check:
        "Xin xem văn bản về việc sáp nhập, hoặc hỏi trực tiếp người đề nghị, không hỏi qua thư.",
      agreed: {
        title: "Đã đồng ý sáp nhập",
        then: "Từ ngày đã ghi, mọi việc tự chuyển sang liên minh mới. Ai giữ vai trò được báo qua thư.",
      },
      states: {
        waiting: { title: "Đang chờ", then: "Chưa có ai trả lời." },
        refused: {
          title: "Không được đồng ý",
          then: "Các liên minh vẫn như cũ; không có gì thay đổi.",
        },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          then: "Không ai trả lời trước hạn, nên không có gì thay đổi. Nếu vẫn cần, xin gửi đề nghị mới.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          then: "Một trong các liên minh đã sáp nhập theo cách khác, hoặc người đề nghị không còn là quản trị.",
        },
      },
    },
    unmerger: {
      title: "Hủy việc sáp nhập liên minh",
      asks: (by: string, until: string) =>
        `${by} đề nghị hủy việc sáp nhập dưới đây, đã được đồng ý trước đó, và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, các liên minh cũ tiếp tục như chưa có việc sáp nhập. Nếu không đồng ý, các liên minh vẫn sáp nhập vào ngày đã ghi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý hủy sáp nhập",
      check:
        "Xin xem văn bản về việc hủy hoặc hoãn sáp nhập, hoặc hỏi trực tiếp người đề nghị, không hỏi qua thư.",
      agreed: {
        title: "Đã đồng ý hủy việc sáp nhập",
        then: "Các liên minh tiếp tục như trước.",
      },
      states: {
        waiting: { title: "Đang chờ", then: "Chưa có ai trả lời." },
        refused: {
          title: "Không được đồng ý",
          then: "Các liên minh vẫn sáp nhập vào ngày đã ghi.",
        },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          then: "Không ai trả lời trước hạn, nên các liên minh vẫn sáp nhập vào ngày đã ghi.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          then: "Việc sáp nhập này đã diễn ra, hoặc đã được hủy.",
        },
      },
    },
    regulation: {
      title: "Quy định mới về bỏ phiếu",
      asks: (by: string, until: string) =>
        `${by} đề nghị áp dụng quy định dưới đây khi kiểm phiếu, và cần một người thứ hai đồng ý trước ${until}. Chưa có gì thay đổi.`,
      consequence:
        "Nếu ông/bà đồng ý, phiên mở từ ngày có hiệu lực trở đi theo quy định này; phiên đã gửi thư mời và kết quả đã công bố giữ nguyên. Nếu không đồng ý, không có gì thay đổi. Câu trả lời đầu tiên được ghi và không đổi được.",
      agree: "Đồng ý áp dụng",
      check: "Xin đối chiếu với văn bản: số, ngày có hiệu lực và từng tỷ lệ.",
      more: "Xem tiếp các phiên cũ hơn",
      agreed: {
        title: "Đã đồng ý: quy định sẽ được áp dụng",
        then: "Phiên mở từ ngày có hiệu lực trở đi theo quy định này. Người đề nghị đã được báo qua thư.",
      },
      states: {
        waiting: { title: "Đang chờ", then: "Chưa có ai trả lời." },
        refused: { title: "Không được đồng ý", then: "Quy tắc bỏ phiếu vẫn như cũ." },
        lapsed: {
          title: "Đề nghị đã hết hạn",
          then: "Không ai trả lời trước hạn hoặc trước ngày có hiệu lực, nên không có gì thay đổi. Nếu vẫn cần, xin ghi lại quy định với ngày mới.",
        },
        overtaken: {
          title: "Đề nghị không còn hiệu lực",
          then: "Văn bản mang số này, hoặc văn bản khác quy định khác từ cùng ngày, đã được áp dụng. Không có gì thay đổi thêm.",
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
      "Xin hỏi trực tiếp người đang giữ vai trò hoặc người đề nghị, không hỏi qua thư, rằng việc này là thật và địa chỉ của người nhận là đúng.",
    choose: "Ý kiến của ông/bà",
    unanswered: "Xin chọn đồng ý hoặc không đồng ý.",
    send: "Gửi ý kiến",
    refuse: "Không đồng ý",
    states: {
      waiting: { title: "Đang chờ", then: "Chưa có ai trả lời." },
      refused: {
        title: "Không được đồng ý",
        then: "Người đang giữ vai trò vẫn tiếp tục; không có gì thay đổi.",
      },
      lapsed: {
        title: "Đề nghị đã hết hạn",
        then: "Không ai trả lời trước hạn, nên không có gì thay đổi. Nếu vẫn cần, xin gửi đề nghị mới.",
      },
      overtaken: {
        title: "Đề nghị không còn hiệu lực",
        then: "Người được thay không còn giữ vai trò này nữa, nên không còn gì để đồng ý.",
      },
    },
    changed: {
      title: "Đề nghị không còn hiệu lực: thông tin đã thay đổi",
      then: "Tên, địa chỉ thư, vai trò hoặc thời hạn nêu trong đề nghị đã thay đổi sau khi gửi, nên đề nghị này không được thực hiện. Nếu vẫn cần, người đề nghị phải gửi đề nghị mới.",
    },
    lastAdministrator: {
      title: "Không thể đồng ý: sẽ không còn quản trị",
      then: "Nếu người này thôi giữ vai trò, sẽ có ngày không còn ai quản trị hệ thống. Cần ghi thêm một quản trị trước. Chưa có gì thay đổi.",
    },
    proposersMailbox: {
      title: "Địa chỉ này là hộp thư của người đề nghị",
      then: "Nếu ông/bà đồng ý, người đề nghị sẽ nhận mọi thư và đường dẫn của vai trò này.",
    },
    answered: (name: string, at: string) => `${name} đã trả lời lúc ${at}.`,
    done: "Ông/bà không cần làm gì thêm.",
  },
  en: {
    holder: {
      title: "Another holder for a role that decides",
      asks: (by: string, until: string) =>
        `${by} proposes the change below, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, the next person holds the role from today, with all that waits for it; both are told by mail. If you do not, the present holder goes on. The first answer is recorded and stands.",
      agree: "Agree to the change",
      agreed: {
        title: "Agreed: the role has passed",
        then: "The next person holds the role. Both were told by mail.",
      },
    },
    added: {
      title: "One more holder for a role that decides",
      asks: (by: string, until: string) =>
        `${by} proposes to give the role below to one more person, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, this person holds the role from today and is told by mail; those who hold it now go on. The first answer is recorded and stands.",
      agree: "Agree to one more",
      agreed: {
        title: "Agreed: the role was given",
        then: "This person holds the role from today, and was told by mail.",
      },
    },
    ended: {
      title: "End a role",
      asks: (by: string, until: string) =>
        `${by} proposes that the person below leaves the role while nobody follows, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, this person neither signs nor votes by the role after that day, and is told by mail. If you do not, the person goes on. The first answer is recorded and stands.",
      agree: "Agree",
      until: "Last day in the role",
      agreed: {
        title: "Agreed: the role ends",
        then: "The person was told by mail. Whoever follows later is recorded in the registry.",
      },
    },
    passkeys: {
      title: "Remove lost passkeys",
      asks: (by: string, until: string) =>
        `${by} has lost the passkeys on record and asks to have them removed. A second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, this person signs and answers by mailed links alone again, until a new passkey is added. Whoever has taken over a mailbox could ask for this, too: please check by phone or in person.",
      agree: "Agree to remove them",
      agreed: {
        title: "Agreed: the passkeys were removed",
        then: "This person signs and answers by mailed links until a new passkey is added.",
      },
    },
    record: {
      title: "Correct the name or address of somebody with a role",
      asks: (by: string, until: string) =>
        `${by} proposes the correction below, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, mails and codes to sign in go to the new address from now. Whoever reads that mailbox can sign and vote, so please ask the person by phone.",
      agree: "Agree to the correction",
      from: "On record",
      to: "To be",
      agreed: {
        title: "Agreed: the record was corrected",
        then: "The person was told by mail, at the old address and the new one.",
      },
    },
    merger: {
      title: "Merge alliances",
      asks: (by: string, until: string) =>
        `${by} proposes that the alliances below become one, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, the new alliance takes the place of the old ones from that day: cooperatives, nominations under way, roles and places in clusters go there, and the old ones have one vote together. If you do not, nothing changes. The first answer is recorded and stands.",
      agree: "Agree to the merger",
      before: "Old alliances",
      after: "New alliance",
      since: "From",
      check:
        "Look at the paper that orders the merger, or ask the proposer in person, not by mail.",
      agreed: {
        title: "Agreed: the alliances merge",
        then: "From that day everything goes to the new alliance by itself. Whoever holds a role is told by mail.",
      },
      states: {
        waiting: { title: "Waiting", then: "Nobody has answered yet." },
        refused: { title: "Not agreed", then: "The alliances stay as they are." },
        lapsed: {
          title: "The proposal has lapsed",
          then: "Nobody answered in time, so nothing has changed. If it is still needed, propose it again.",
        },
        overtaken: {
          title: "The proposal is void",
          then: "One of the alliances has merged otherwise, or the proposer is no administrator any more.",
        },
      },
    },
    unmerger: {
      title: "Take a merger back",
      asks: (by: string, until: string) =>
        `${by} proposes to take back the merger below, which was agreed to before, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, the old alliances go on as if there had been no merger. If you do not, they merge on that day. The first answer is recorded and stands.",
      agree: "Agree to take it back",
      check:
        "Look at the paper that cancels the merger, or ask the proposer in person, not by mail.",
      agreed: {
        title: "Agreed: the merger was taken back",
        then: "The alliances go on as before.",
      },
      states: {
        waiting: { title: "Waiting", then: "Nobody has answered yet." },
        refused: { title: "Not agreed", then: "The alliances merge on that day." },
        lapsed: {
          title: "The proposal has lapsed",
          then: "Nobody answered in time, so the alliances merge on that day.",
        },
        overtaken: {
          title: "The proposal is void",
          then: "The merger has happened, or was taken back already.",
        },
      },
    },
    regulation: {
      title: "A new rule of votes",
      asks: (by: string, until: string) =>
        `${by} proposes to count votes by the regulation below, and a second person has to agree before ${until}. Nothing has changed yet.`,
      consequence:
        "If you agree, sessions that open from its day on follow it; those whose invitations went out before, and results that were announced, stay as they are. If you do not, nothing changes. The first answer is recorded and stands.",
      agree: "Agree to the rule",
      check: "Please compare it with the regulation itself: its number, its day, and every share.",
      more: "Go on with older sessions",
      agreed: {
        title: "Agreed: the rule will count",
        then: "Sessions that open from its day on follow it. Whoever proposed it was told by mail.",
      },
      states: {
        waiting: { title: "Waiting", then: "Nobody has answered yet." },
        refused: { title: "Not agreed", then: "Votes are counted as before." },
        lapsed: {
          title: "The proposal has lapsed",
          then: "Nobody answered in time, or before its day, so nothing has changed. If it is still needed, enter it again with a new day.",
        },
        overtaken: {
          title: "The proposal is void",
          then: "A regulation with this number, or one that says something else from the same day on, counts already. Nothing else has changed.",
        },
      },
    },
    role: "Role",
    organisation: "Body",
    from: "Held by",
    to: "Next holder",
    signsAs: "Signs as",
    reason: "Reason",
    by: "Proposed by",
    agreedBy: "Agreed by",
    actTitle: "Before you answer",
    check:
      "Ask the present holder or the proposer in person, not by mail, whether this is real and the address of the next holder is right.",
    choose: "Your answer",
    unanswered: "Choose whether you agree or not.",
    send: "Send the answer",
    refuse: "Do not agree",
    states: {
      waiting: { title: "Waiting", then: "Nobody has answered yet." },
      refused: {
        title: "Not agreed",
        then: "The present holder goes on; nothing has changed.",
      },
      lapsed: {
        title: "The proposal has lapsed",
        then: "Nobody answered in time, so nothing has changed. If it is still needed, propose it again.",
      },
      overtaken: {
        title: "The proposal is void",
        then: "Whoever was to be replaced does not hold the role any more, so there is nothing to agree to.",
      },
    },
    changed: {
      title: "The proposal has lapsed: its details have changed",
      then: "A name, address, role or date in this proposal changed after it was sent, so it will not be carried out. If it is still needed, the proposer must send a new one.",
    },
    lastAdministrator: {
      title: "This cannot be approved: no administrator would remain",
      then: "Ending this role would leave a day without an administrator. Another administrator must be appointed first. Nothing has changed.",
    },
    proposersMailbox: {
      title: "This address is the proposer’s own mailbox",
      then: "If you agree, the proposer receives every email and link of this role.",
    },
    answered: (name: string, at: string) => `${name} answered at ${at}.`,
    done: "There is nothing left for you to do.",
  },
});
