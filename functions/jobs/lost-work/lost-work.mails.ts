import { buildMail } from "#functions/platform/mails/envelope.mails.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import {
  type BallotRelation,
  buildSessionMail,
  deadlineRow,
  destinationBlocks,
  type NoticeDestination,
  paragraphForRelation,
  sessionFactsBlock,
  type SessionMailRecipient,
} from "#functions/votes/session/session.mails.ts";
import { checkWorkMailPrefix, type Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { LostWork } from "#schemas/runtime/operation.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";

const messages = {
  work: {
    subject: (time: string) => `Xin kiểm tra lại việc đã làm sau ${time}`,
    intro: (time: string) =>
      `Hệ thống đã được khôi phục từ bản sao lưu lúc ${time}. Việc làm từ lúc đó đến khi khôi phục có thể đã mất, kể cả khi ông/bà đã nhận thư xác nhận.`,
    checks: {
      access:
        "Trước hết, xin làm lại mọi lần đổi địa chỉ thư, kết thúc hoặc chuyển vai trò, và xóa dữ liệu cá nhân trong thời gian đó. Khi chưa làm lại, địa chỉ cũ và người cũ vẫn vào được hệ thống, và dữ liệu đã xóa lại hiện ra.",
      officeWork:
        "Nếu trong thời gian đó ông/bà đã nhập hoặc nộp hồ sơ, thẩm định, duyệt hay sửa danh bạ, xin kiểm tra và làm lại việc nào không còn.",
      intake: "Nếu một đợt đã hết hạn nhận hồ sơ trong thời gian đó, xin lùi hạn để các đơn vị nộp lại.",
      dossiers:
        "Nếu trong thời gian đó ông/bà đã lập, sửa, nộp hay rút hồ sơ, hoặc tải tệp lên, xin kiểm tra và làm lại việc nào không còn. Hồ sơ lập lại sẽ có mã mới. Nếu đã quá hạn nộp, xin gọi số điện thoại ở cuối thư để đề nghị gia hạn.",
      votes:
        "Phiên bỏ phiếu nào được mở trong thời gian đó thì không còn trên hệ thống, kể cả kết quả. Nếu ông/bà đã mở một phiên như vậy, xin mở lại. Nếu đã được mời bỏ phiếu, xin báo người tổ chức phiên, và bỏ phiếu lại khi có thư mời mới.",
      provincePapers:
        "Quyết định tặng giấy khen và tờ trình mà Liên minh tỉnh đã ký trong thời gian đó vẫn có giá trị, nhưng hệ thống có thể không còn ghi nhận. Người phụ trách cần đối chiếu với sổ văn bản đi, nhập lại văn bản còn thiếu với số và ngày cũ, rồi tải bản đã ký lên.",
      nationalDecisions:
        "Riêng quyết định của Liên minh Hợp tác xã Việt Nam đã ký trong thời gian đó, kể cả quyết định đính chính, sửa đổi hay hủy bỏ: xin báo người vận hành hệ thống và gửi kèm tệp PDF đã đóng dấu trước khi ký lại, để một quyết định không mang hai số.",
    },
    button: "Đăng nhập để kiểm tra",
    links: "Đường dẫn trong các thư gửi vào thời gian đó có thể không mở được nữa.",
  },
  ballot: {
    subject: (title: string) => `Xin kiểm tra lại phiếu bầu: ${title}`,
    intro: (time: string) =>
      `Hệ thống đã được khôi phục từ bản sao lưu lúc ${time}. Phiếu bỏ sau lúc đó có thể đã mất, kể cả khi đã có mã biên nhận hay thư báo kết quả.`,
    check: {
      own: () =>
        "Xin ông/bà mở phiếu bầu. Nếu trang báo đã bỏ phiếu thì hệ thống có phiếu của ông/bà. Nếu trang hiện lá phiếu, xin bỏ phiếu trước hạn. Nếu đã cử người bỏ phiếu thay sau lúc đó, xin kiểm tra cả việc cử này.",
      deputed: (deputy: string) =>
        `Ông/bà đã cử ${deputy} bỏ phiếu thay; ${deputy} cũng được đề nghị kiểm tra. Đường dẫn trong thư này cho biết hệ thống có phiếu đó hay không.`,
      deputy: (member: string) =>
        `Xin ông/bà mở phiếu bầu thay ${member}. Nếu trang báo đã bỏ phiếu thì hệ thống có phiếu đó. Nếu trang hiện lá phiếu, xin bỏ phiếu trước hạn.`,
    },
    receipt:
      "Mã biên nhận của phiếu đã mất không còn dùng được. Khi bỏ phiếu lại, xin chép lại mã mới hiện trên màn hình.",
    everyone: "Thư này gửi tới mọi thành viên, để thư không làm lộ ai đã bỏ phiếu.",
  },
  result: {
    subject: (title: string) => `Phiên này đã từng công bố kết quả chưa? ${title}`,
    intro: (time: string) =>
      `Hệ thống đã được khôi phục từ bản sao lưu lúc ${time}, khi phiên dưới đây chưa có kết quả. Phiếu bỏ sau lúc đó có thể đã mất, cũng như việc gia hạn, hủy phiên hay kiểm phiếu.`,
    question: "Trước khi hệ thống được khôi phục, phiên này đã công bố kết quả chưa?",
    ifAnnounced:
      "Nếu đã công bố: hệ thống không còn kết quả đó, và chỉ dùng kết quả được công bố lần này. Xin giữ thư báo và biên bản cũ, báo cho các thành viên và các đơn vị biết, rồi đối chiếu hai kết quả trước khi trình ký.",
    ifOpen:
      "Nếu chưa: xin xem số phiếu trên trang phiên. Khi phiên còn mở, ông/bà có thể gia hạn để các thành viên kịp bỏ phiếu lại.",
    ifTied:
      "Nếu chưa: phiên đã kiểm phiếu, nhưng còn các đối tượng bằng phiếu nhau. Xin mở trang phiên để xem ai cần giải quyết; nếu việc đó đã làm sau lúc sao lưu thì phải làm lại.",
    button: "Xem phiên",
  },
};

const checksByReader = {
  administrator: ["access", "intake"],
  national: ["officeWork", "votes", "nationalDecisions"],
  province: ["officeWork", "votes", "provincePapers"],
  officer: ["dossiers", "votes"],
} as const;

export type Reader = keyof typeof checksByReader;

/** The time of the restore tells its emails from those of another restore. */
const toLossId = ({ until }: LostWork): string => Date.parse(until).toString(36);

const formatBackupTime = ({ since }: LostWork): string => formatDateTime(since, "vi");

/** The id leaves out the reader's role, so that somebody with several roles is told once. */
export function buildCheckWorkMail(loss: LostWork, to: Person, readers: readonly Reader[], publicUrl: string): Mail {
  const { subject, intro, checks, button, links } = messages.work;
  const time = formatBackupTime(loss);
  const names = new Set(readers.flatMap((reader) => checksByReader[reader]));
  return buildMail(to, {
    id: `${checkWorkMailPrefix}${toLossId(loss)}-${to.id}`,
    kind: "notice",
    subject: subject(time),
    blocks: [
      paragraph(intro(time)),
      ...Array.from(names, (name) => paragraph(checks[name])),
      { kind: "button", label: button, url: `${publicUrl}${routes.home()}` },
      paragraph(links),
    ],
  });
}

/** Like a reminder, it is the same whether or not the recipient's ballot is there. */
export function buildCheckBallotMail(
  loss: LostWork,
  session: Session,
  to: SessionMailRecipient,
  destination: NoticeDestination,
  relation: BallotRelation,
): Mail {
  const { subject, intro, check, receipt, everyone } = messages.ballot;
  const id = `check-ballot-${toLossId(loss)}-${session.id}-${to.personId}`;
  return buildSessionMail(session, "ballot-reminder", id, to, subject(session.title), [
    paragraph(intro(formatBackupTime(loss))),
    paragraphForRelation(check, relation),
    sessionFactsBlock(session, [deadlineRow(session)]),
    ...destinationBlocks(session, destination, relation),
    paragraph(receipt),
    paragraph(everyone),
  ]);
}

export function buildCheckResultMail(loss: LostWork, session: Session, to: Person, publicUrl: string): Mail {
  const { subject, intro, question, ifAnnounced, ifOpen, ifTied, button } = messages.result;
  return buildMail(to, {
    id: `check-result-${toLossId(loss)}-${session.id}-${to.id}`,
    kind: "notice",
    subject: subject(session.title),
    blocks: [
      paragraph(intro(formatBackupTime(loss))),
      sessionFactsBlock(session),
      paragraph(question),
      { kind: "list", items: [ifAnnounced, session.state === "tied" ? ifTied : ifOpen] },
      { kind: "button", label: button, url: `${publicUrl}${routes.session(session.id)}` },
    ],
  });
}
