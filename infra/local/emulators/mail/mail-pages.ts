import { markup, type Markup, renderPlainPage } from "../plain-page.ts";
import type { Mail } from "./mailbox.ts";

type MailboxPageProps = {
  /** Newest first. */
  readonly mails: readonly Mail[];
  /** The URL of this page. An email is at `<base>/<id>`. */
  readonly base: string;
  /** The recipient filter. */
  readonly to?: string | undefined;
};

/** Renders the local mailbox: the emails that the product sent on this machine, newest first. */
export const renderMailboxPage = ({ mails, base, to = "" }: MailboxPageProps): string =>
  renderPlainPage({
    title: "Hộp thư thử nghiệm",
    body: markup`
<h1>Hộp thư thử nghiệm</h1>
<p class="muted">Thư gửi từ máy này được giữ lại ở đây, không gửi ra ngoài.</p>
<form method="get" action="${base}">
<label for="to">Chỉ xem thư gửi đến</label>
<input id="to" name="to" type="email" autocomplete="off" value="${to}">
<button class="button">Lọc</button>
</form>
<h2>${mails.length === 0 ? "Chưa có thư nào" : `${mails.length} thư, mới nhất ở trên`}</h2>
<ul class="rows">${mails.map((mail) => renderRow(mail, base))}</ul>`,
  });

const renderRow = ({ id, to, subject, at }: Mail, base: string) =>
  markup`<li><a class="row" href="${base}/${id}"><b>${subject === "" ? "(không có tiêu đề)" : subject}</b><small>Đến ${to}</small><small><time datetime="${at}">${formatVietnamTime(at)}</time></small></a></li>`;

type MailPageProps = {
  readonly mail: Mail;
  /** The URL of the mailbox. */
  readonly base: string;
};

/** Renders one email: its HTML version, then its plain text. */
export const renderMailPage = ({ mail, base }: MailPageProps): string =>
  renderPlainPage({
    title: mail.subject,
    body: markup`
<p><a href="${base}">Về hộp thư thử nghiệm</a></p>
<h1>${mail.subject}</h1>
<dl>
<dt>Đến</dt><dd>${mail.to}</dd>
<dt>Lúc</dt><dd><time datetime="${mail.at}">${formatVietnamTime(mail.at)}</time></dd>
</dl>
${mail.html !== "" && renderHtmlFrame(mail.html)}
${mail.text !== "" && markup`<h2>Bản chữ thuần</h2><pre>${linkify(mail.text)}</pre>`}`,
  });

/** Sandboxed: no scripts or forms. A clicked link opens in the top window. */
const renderHtmlFrame = (html: string) =>
  markup`<iframe title="Nội dung thư" sandbox="allow-top-navigation-by-user-activation allow-popups allow-popups-to-escape-sandbox" referrerpolicy="no-referrer" srcdoc="${frameHead + html}"></iframe>`;

const frameHead = '<base target="_top"><meta name="referrer" content="no-referrer">';

const linkify = (text: string): Markup[] =>
  text
    .split(/(https?:\/\/[^\s<>"]+[^\s<>".,;:!?)\]])/)
    .map((piece, index) =>
      index % 2 === 1 ? markup`<a href="${piece}">${piece}</a>` : markup`${piece}`,
    );

/** Formats a timestamp in Vietnam time as weekday, date and time. */
const formatVietnamTime = (at: string): string => {
  const parts = Object.fromEntries(
    format.formatToParts(new Date(at)).map(({ type, value }) => [type, value]),
  );
  const { weekday = "", day = "", month = "", year = "", hour = "", minute = "" } = parts;
  return `${weekday}, ${day}/${month}/${year}, ${hour}:${minute}`;
};

const format = new Intl.DateTimeFormat("vi-VN", {
  timeZone: "Asia/Ho_Chi_Minh",
  weekday: "long",
  day: "2-digit",
  month: "2-digit",
  year: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
});
