import { StartFailure } from "#infra/local/errors.ts";
import { splitSender } from "../alarm-mails.ts";
import { readClientName, readPublicUrl, readSender, readServerSettings, readSmtpUrl } from "../server-settings.ts";
import { createSmtpClient } from "../smtp-client.ts";
import { type Machine, paths } from "./machine.ts";
import type { Settings } from "./settings-file.ts";
import { askYesOrNo, type Terminal } from "./terminal.ts";

const providerLogins =
  "Gmail needs an app password, and Microsoft 365 is turning SMTP passwords off: its administrator must allow them, or use a relay";

/** Comes before the question, and before the list of missing settings for an operator without a terminal. */
export const mailAccountAdvice = [
  "Use a mail relay that keeps no copies of sent emails, or else a mailbox that only you open.",
  "Gmail and Microsoft 365 keep copies. Anybody who reads them has each sign-in code and ballot link, and sees how members voted.",
  `${providerLogins}.`,
].join("\n");

/** Asks for the parts of `SMTP_URL`, and tries the login, because a hidden password is easily mistyped. */
export async function askMailServer(
  terminal: Terminal,
  { PUBLIC_URL = "", MAIL_FROM = "" }: Settings,
): Promise<string> {
  const url = await askSmtpUrl(terminal);

  const clientName = readClientName(readPublicUrl(PUBLIC_URL), readSender(MAIL_FROM));
  const smtp = createSmtpClient({ ...readSmtpUrl(url), clientName });
  const failure = await smtp.checkLogin();
  smtp.close();
  if (!failure) return url;

  // A mail server's outage must not stop the recovery of a lost disk.
  const triesAgain = await askYesOrNo(terminal, `The mail server ${failure.reason}. Enter it again?`);
  return triesAgain ? askMailServer(terminal, { PUBLIC_URL, MAIL_FROM }) : url;
}

async function askSmtpUrl(terminal: Terminal): Promise<string> {
  const server = await terminal.ask("SMTP_URL: The mail server and its port, such as mail.coop.example:465");
  const [, typedScheme, host] = /^(?:(smtps?):\/\/)?([\w.:[\]-]+)$/u.exec(server) ?? [];
  if (host === undefined || !URL.canParse(`smtp://${host}`))
    throw new StartFailure("Give the mail server as NAME:PORT, where PORT is usually 465 or 587. The login comes next");
  // RFC 8314: port 465 begins with TLS.
  const scheme = typedScheme ?? (host.endsWith(":465") ? "smtps" : "smtp");

  const user = await terminal.ask("The user name on the mail server (Enter if it needs no login)");
  if (user === "") return `${scheme}://${host}`;

  const password = await terminal.askSecret("The password, which is not shown (for Gmail, an app password)");
  return `${scheme}://${encodeURIComponent(user)}:${encodeURIComponent(password)}@${host}`;
}

const adviceByFailure = {
  unreachable: "Check the host and port in SMTP_URL, that this machine may connect to them, and the account's quota",
  misconfigured: `Check SMTP_URL, and that its account may send as MAIL_FROM. ${providerLogins}`,
  rejected: "Check ALARM_EMAIL",
  deferred: "Check ALARM_EMAIL, and that the account may send as MAIL_FROM, or try later",
};

/** Returns what the operator must do: nothing if the mail server took the email. */
export async function sendTestEmail(machine: Machine, settings: Settings): Promise<string[]> {
  const { smtp: server, alarmEmail, mailFrom, publicUrl } = readServerSettings(settings);
  if (alarmEmail === undefined) return [`Add ALARM_EMAIL to ${paths.settings}. It gets the alarms and the test email.`];

  const smtp = createSmtpClient(server);
  const failure = await smtp.send({
    from: splitSender(mailFrom),
    to: alarmEmail,
    subject: "Suy Tôn: thư thử / test email",
    text: `${publicUrl}\n\nMáy chủ gửi được thư. Các cảnh báo sẽ được gửi tới địa chỉ này.\n\nThe server can send email. Its alarms will come to this address.`,
    headers: { "Auto-Submitted": "auto-generated" },
  });
  smtp.close();
  if (failure) {
    return [
      `The test email was not sent: the mail server ${failure.reason}. ${adviceByFailure[failure.kind]}. Correct a wrong line in ${paths.settings}, or delete it to be asked again.`,
    ];
  }

  machine.print(`A test email is sent to ${alarmEmail}. If it does not arrive, check the spam folder, SPF and DKIM.`);
  return [];
}
