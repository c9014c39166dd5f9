import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of what whoever runs a session may do while it is open. */
export const sessionActWords = catalogue({
  vi: {
    heading: "Điều hành phiên",
    lead: "Hệ thống không hiện tên người đã hoặc chưa bỏ phiếu, với ai cũng vậy: xem danh sách ấy nhiều lần sẽ lộ ai bỏ phiếu lúc nào. Thư nhắc tự tìm đến người chưa bỏ phiếu.",
    back: "Về trang phiên",
    closed: {
      title: "Phiên không còn nhận phiếu",
      next: "Lần này không có gì thay đổi. Trang phiên cho biết tình trạng hiện nay.",
    },
    changed: {
      title: "Phiên vừa có thay đổi",
      next: "Có người vừa thay đổi phiên này, nên lần này chưa ghi gì. Xin xem lại dưới đây rồi gửi lại nếu vẫn cần.",
    },
    extend: {
      link: "Gia hạn",
      hint: "Lùi giờ đóng phiên; mọi thành viên được báo qua thư.",
      title: "Gia hạn phiên bỏ phiếu",
      lead: (now: string) => `Hiện phiên đóng lúc ${now}.`,
      date: "Ngày đóng mới",
      time: "Giờ đóng mới",
      timeHint: "Giờ Việt Nam, ví dụ 17:00",
      then: "Mọi thành viên và người được cử bỏ phiếu thay nhận thư báo giờ đóng mới. Ai chưa bỏ phiếu nhận đường dẫn mới, đường dẫn cũ không còn dùng được. Phiếu đã bỏ vẫn còn nguyên.",
      act: "Gia hạn và báo các thành viên",
      said: "Đã gia hạn phiên; thư báo đang được gửi tới các thành viên.",
      errors: {
        "date-unreadable": "Cần ngày và giờ đóng mới, ví dụ: 20/10/2022 và 17:00",
        "not-later": "Giờ đóng mới phải sau giờ đóng hiện nay",
        "too-late": "Một phiên mở nhiều nhất 60 ngày kể từ khi mở",
      },
    },
    remind: {
      link: "Nhắc người chưa bỏ phiếu",
      hint: "Gửi thư với đường dẫn mới cho những ai chưa có phiếu.",
      title: "Nhắc người chưa bỏ phiếu",
      then: "Chỉ người chưa bỏ phiếu, và người được họ cử bỏ phiếu thay, nhận thư. Thư có đường dẫn mới; đường dẫn cũ của người đó không còn dùng được. Ai mà thư mời chưa tới được gửi lại thư mời, dù đã bỏ phiếu hay chưa.",
      earlier: (times: number) => `Đã nhắc ${times} lần.`,
      act: "Gửi thư nhắc",
      said: "Đã gửi thư nhắc tới những ai chưa bỏ phiếu.",
    },
    close: {
      link: "Đóng phiên và kiểm phiếu ngay",
      hint: "Không còn phiếu nào chưa bỏ có thể làm thay đổi kết quả.",
      title: "Đóng phiên trước giờ",
      lead: (missing: number) =>
        missing === 0
          ? "Mọi thành viên được bỏ phiếu đều đã bỏ phiếu."
          : `Còn ${missing} thành viên chưa bỏ phiếu, nhưng không còn đề nghị nào mà phiếu của bất kỳ ai có thể làm thay đổi kết quả.`,
      then: "Phiên đóng ngay, phiếu được kiểm và kết quả được công bố. Không thể mở lại.",
      act: "Đóng phiên và kiểm phiếu",
      said: "Phiên đã đóng; đang kiểm phiếu.",
      no: "Chưa thể đóng trước giờ",
      noNext:
        "Còn thành viên chưa bỏ phiếu mà phiếu của họ có thể làm thay đổi kết quả. Hệ thống không mở phiếu để đoán kết quả trước giờ đóng. Có thể gửi thư nhắc, hoặc chờ đến giờ đóng.",
    },
    cancel: {
      link: "Hủy phiên",
      hint: "Không kiểm phiếu; các đề nghị trở lại chờ phiên sau.",
      title: "Hủy phiên bỏ phiếu",
      lead: "Phiên kết thúc mà không kiểm phiếu. Không phiếu nào được mở; khóa mở phiếu bị xóa. Các đề nghị trở lại danh sách chờ. Không thể khôi phục phiên đã hủy.",
      reason: "Lý do hủy",
      reasonHint: "Lý do này được gửi tới mọi thành viên. Ví dụ: Danh sách thiếu một đề nghị",
      act: "Hủy phiên",
      said: "Phiên đã được hủy; thư báo đang được gửi tới các thành viên.",
      counted: "Không thể hủy phiên đã kiểm phiếu",
      countedNext:
        "Vòng đầu đã được kiểm, nên không thể hủy để thay đổi kết quả. Vòng hai cứ tiếp tục; sau vòng cuối nếu vẫn bằng nhau thì chủ tọa quyết định.",
      refused: {
        voted: {
          title: "Đã có phiếu trong hòm, nên thành viên của phiên không hủy được",
          next: "Như vậy không ai hủy phiên vì đoán kết quả không như ý. Từ lúc này chỉ Ban Tổ chức cán bộ, người không có phiếu trong phiên, hủy được; xin gửi lý do cho Ban. Phiên vẫn tiếp tục.",
        },
        again: {
          title: "Đã có phiếu trong hòm, nên không hủy thêm lần nữa được",
          next: "Một phiên trước về cùng đối tượng đã bị hủy khi trong hòm có phiếu. Để không ai hủy phiên cho đến khi kết quả như ý, phiên này tiếp tục và được kiểm phiếu. Nếu có đề nghị chưa thể quyết định, xin tạm dừng xét đề nghị đó.",
        },
      },
      notBegun: "Phiên vừa được mở, chưa sẵn sàng để hủy",
      notBegunNext: "Thư mời đang được gửi. Xin chờ một phút rồi gửi lại; lý do vẫn ở dưới đây.",
      errors: {
        missing: "Cần lý do hủy, ví dụ: Danh sách thiếu một đề nghị",
        long: "Lý do dài hơn 1.000 ký tự",
      },
      record: (name: string, at: string) => `${name} hủy phiên lúc ${at}.`,
      recordReason: "Lý do",
    },
    elsewhere: {
      said: "Các đề nghị vừa chọn đã nằm trong phiên này, nên không mở thêm phiên nào.",
    },
    facts: {
      cancelledBefore: "Phiên trước đã hủy khi có phiếu",
      cancelling: (title: string, name: string, at: string, cast: number, reason: string) =>
        `${title}: ${name} hủy lúc ${at}, khi trong hòm có ${cast} phiếu. Lý do: ${reason}`,
      keptBack: "Để lại phiên sau",
      extended: "Gia hạn",
      extension: (from: string, to: string, name: string) => `từ ${from} sang ${to}; ${name}`,
      unreached: (names: string) => `hệ thống tự gia hạn, vì thư mời chưa tới kịp: ${names}`,
      reminded: "Đã nhắc",
      times: (times: number) => `${times} lần`,
      closedEarly: "Đóng trước giờ",
      early: (at: string, from: string) => `${at}, thay cho ${from}`,
      agenda: "Chương trình",
      chair: "Quyết định của chủ tọa",
      chairBy: (name: string, at: string) => `${name}, ${at}`,
    },
  },
  en: {
    heading: "Run the session",
    lead: "Nobody is shown who has or has not voted: looked at often, such a list would tell who voted when. A reminder finds those who have not voted by itself.",
    back: "Back to the session",
    closed: {
      title: "The session takes no more ballots",
      next: "Nothing was changed now. The page of the session tells how it stands.",
    },
    changed: {
      title: "The session has just changed",
      next: "Somebody has just changed this session, so nothing was recorded now. Please look below and send again if it is still needed.",
    },
    extend: {
      link: "Extend",
      hint: "Moves the closing; every member is told by mail.",
      title: "Extend the session",
      lead: (now: string) => `The session closes at ${now}.`,
      date: "New closing day",
      time: "New closing time",
      timeHint: "Time in Vietnam, for example 17:00",
      then: "Every member, and every deputy, is told of the new closing by mail. Whoever has not voted gets a new link, and the old one does nothing any more. Ballots that were cast stand.",
      act: "Extend and tell the members",
      said: "The session was extended; the mails to its members are on their way.",
      errors: {
        "date-unreadable": "Give a new closing day and time, for example 20/10/2022 and 17:00",
        "not-later": "The new closing has to be after the present one",
        "too-late": "A session may stay open for 60 days at most after its opening",
      },
    },
    remind: {
      link: "Remind who has not voted",
      hint: "Mails a new link to everybody whose ballot is missing.",
      title: "Remind who has not voted",
      then: "Only those who have not voted, and the deputies who vote for them, get the mail. It has a new link; their old one does nothing any more. Whoever the invitation has not reached gets it again, whether or not they have voted.",
      earlier: (times: number) => `Reminded ${times} ${times === 1 ? "time" : "times"} so far.`,
      act: "Send the reminder",
      said: "Everybody who has not voted was reminded.",
    },
    close: {
      link: "Close and count now",
      hint: "No ballot that is missing can change any result.",
      title: "Close before the time",
      lead: (missing: number) =>
        missing === 0
          ? "Everybody who may vote has voted."
          : `${missing} members have not voted, but there is no nomination left on which anybody's ballot could change the result.`,
      then: "The session closes at once, is counted and announced. It cannot be opened again.",
      act: "Close and count",
      said: "The session is closed and being counted.",
      no: "It cannot be closed early yet",
      noNext:
        "Members have not voted whose ballots can change the result. No ballot is opened before the closing to guess. You may send a reminder, or wait for the closing.",
    },
    cancel: {
      link: "Cancel the session",
      hint: "Nothing is counted; the nominations wait for a later session.",
      title: "Cancel the session",
      lead: "The session ends without a count. No ballot is opened; the key that opens them is deleted. The nominations wait again. A cancelled session cannot be brought back.",
      reason: "Reason",
      reasonHint: "Every member is told this. Example: A nomination is missing from the list",
      act: "Cancel the session",
      said: "The session was cancelled; the mails to its members are on their way.",
      counted: "A counted session cannot be cancelled",
      countedNext:
        "The first round was counted, so it cannot be cancelled to change the result. The second round goes on; after the last one the chair settles what is still equal.",
      refused: {
        voted: {
          title: "A ballot is in the box, so a member of the session cannot cancel it",
          next: "Nobody can cancel a session for fear of its result. From now on only the appraisal desk can, by somebody who has no vote in it; please tell the desk why it should. The session goes on.",
        },
        again: {
          title: "A ballot is in the box, so it cannot be cancelled once more",
          next: "An earlier session over some of the same nominees was cancelled with ballots in its box. So that nobody cancels until a result fits, this one goes on and is counted. A nomination that cannot be decided yet may be put on hold.",
        },
      },
      notBegun: "The session has only just been opened",
      notBegunNext:
        "The invitations are on their way. Please wait a minute and send again; the reason is kept below.",
      errors: {
        missing: "Say why, for example: A nomination is missing from the list",
        long: "The reason is longer than 1,000 characters",
      },
      record: (name: string, at: string) => `Cancelled by ${name} at ${at}.`,
      recordReason: "Reason",
    },
    elsewhere: {
      said: "This session has the nominations that you chose, so no other one was opened.",
    },
    facts: {
      cancelledBefore: "Cancelled before, with ballots in the box",
      cancelling: (title: string, name: string, at: string, cast: number, reason: string) =>
        `${title}: cancelled by ${name} at ${at} with ${cast} ballots in the box. Reason: ${reason}`,
      keptBack: "Left for a later session",
      extended: "Extended",
      extension: (from: string, to: string, name: string) => `from ${from} to ${to}; ${name}`,
      unreached: (names: string) => `by itself, because no invitation had come in time to ${names}`,
      reminded: "Reminded",
      times: (times: number) => `${times} ${times === 1 ? "time" : "times"}`,
      closedEarly: "Closed early",
      early: (at: string, from: string) => `${at}, in place of ${from}`,
      agenda: "Agenda",
      chair: "Decision of the chair",
      chairBy: (name: string, at: string) => `${name}, ${at}`,
    },
  },
});
