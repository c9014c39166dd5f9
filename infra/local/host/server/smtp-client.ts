import { createTransport, type SendMailOptions } from "nodemailer";
import * as z from "zod";
import type { SmtpSettings } from "./server-settings.ts";

/**
 * `rejected` is a permanent refusal of the recipient, and `deferred` any other refusal of one email. `unreachable` is
 * an outage or an exhausted quota, and `misconfigured` a refused login or sender, or a TLS failure.
 */
type SmtpFailure = {
  readonly kind: "deferred" | "misconfigured" | "rejected" | "unreachable";
  /** Safe to log: it never quotes the server, which may echo an address or the password. */
  readonly reason: string;
};

/** `checkLogin` and `send` resolve to undefined on success, and never reject. */
export type SmtpClient = {
  readonly checkLogin: () => Promise<SmtpFailure | undefined>;
  readonly send: (mail: SendMailOptions) => Promise<SmtpFailure | undefined>;
  /** Whether the last call failed for a reason that stops every email. */
  readonly isFailing: () => boolean;
  readonly close: () => void;
};

export function createSmtpClient(settings: SmtpSettings): SmtpClient {
  const { auth } = settings;
  const transport = createTransport({
    ...toConnectionOptions(settings),
    pool: true,
    // Microsoft 365 answers a fourth connection with "432 4.3.2".
    maxConnections: 3,
    // The outbox owns the retries.
    maxRequeues: 0,
    ...(auth && { auth }),
  });

  let isFailing = false;
  const toOutcome = async (call: Promise<unknown>) => {
    const failure = await call.then(() => undefined, classifySmtpError);
    isFailing = failure?.kind === "unreachable" || failure?.kind === "misconfigured";
    return failure;
  };

  return {
    checkLogin: () => toOutcome(transport.verify()),
    send: (mail) => toOutcome(transport.sendMail(mail)),
    isFailing: () => isFailing,
    close: () => {
      transport.close();
    },
  };
}

/** Greets the mail server. It does not sign in, because providers lock an account after many logins. A refusal is an answer. */
export function isMailServerAnswering(settings: SmtpSettings): Promise<boolean> {
  const isAnswer = (thrown: unknown) => {
    const error = SmtpError.parse(thrown instanceof Error ? thrown : {});
    return error.responseCode > 0 || !isConnectionFailure(error);
  };
  return createTransport(toConnectionOptions(settings))
    .verify()
    .then(() => true, isAnswer);
}

const toConnectionOptions = ({ host, port, hasImplicitTls, isLoopback, clientName }: SmtpSettings) => ({
  host,
  port,
  name: clientName,
  secure: hasImplicitTls,
  requireTLS: !isLoopback,
  // A local server needs no TLS, so the self-signed certificate that it often offers is no worse.
  tls: { rejectUnauthorized: hasImplicitTls || !isLoopback },
  // Nodemailer counts DNS, the greeting and STARTTLS towards this time.
  connectionTimeout: 30_000,
  socketTimeout: 60_000,
  disableFileAccess: true,
  disableUrlAccess: true,
});

const SmtpError = z.object({
  message: z.string().catch(""),
  code: z.string().catch("unknown error"),
  originalCode: z.string().catch(""),
  command: z.string().catch(""),
  responseCode: z.number().catch(0),
  response: z.string().catch(""),
});
type SmtpError = z.infer<typeof SmtpError>;

const outageCode = /^E(?:CONN\w+|TIMEDOUT|DNS|PIPE|HOSTUNREACH|NETUNREACH|ADDRNOTAVAIL)$/u;
/** RFC 5321: the server is shutting down. RFC 4954: it requires a login. Neither is about one email. */
const [closingCode, loginRequiredCode] = [421, 530];

/** RFC 3463's "mail system congestion", with which providers report the sender's daily quota. */
const congestionDetail = ".4.5";

function classifySmtpError(thrown: unknown): SmtpFailure {
  const error = SmtpError.parse(thrown instanceof Error ? thrown : {});
  const { code, originalCode, command, responseCode, response } = error;
  const isTemporary = responseCode >= 400 && responseCode < 500;
  const enhancedCode = /^\d{3}[ -]([45](?:\.\d{1,3}){2})(?![\d.])/u.exec(response)?.[1];
  const status = `${responseCode || originalCode || code} ${enhancedCode ?? ""}`.trim();

  if (enhancedCode?.endsWith(congestionDetail)) {
    return { kind: "unreachable", reason: `is over its sending limit (${status})` };
  }
  if (isAboutOneEmail(error)) {
    const isBounce = !isTemporary && refusesRecipient(command, response, enhancedCode);
    return { kind: isBounce ? "rejected" : "deferred", reason: `refused it (${status})` };
  }
  if (isTemporary || isConnectionFailure(error)) return { kind: "unreachable", reason: `is not available (${status})` };
  return { kind: "misconfigured", reason: describeMisconfiguration(error, status) };
}

function isAboutOneEmail({ command, responseCode }: SmtpError): boolean {
  const isAtEmail = command === "RCPT TO" || command === "DATA";
  const isAboutSession = responseCode === closingCode || responseCode === loginRequiredCode;
  return isAtEmail && responseCode >= 400 && !isAboutSession;
}

function isConnectionFailure({ code, originalCode }: SmtpError): boolean {
  return outageCode.test(code) || outageCode.test(originalCode);
}

function describeMisconfiguration(
  { message, code, command, responseCode, response }: SmtpError,
  status: string,
): string {
  if (code === "EAUTH" || responseCode === loginRequiredCode) return `refused the user name or password (${status})`;
  if (command === "MAIL FROM") return `refused the sender in MAIL_FROM (${status})`;
  if (code !== "ETLS" && code !== "ESOCKET") return `failed (${status})`;

  // Without a response, the message is Node's own, such as "self-signed certificate".
  const detail = response === "" ? message.split("\n")[0] : status;
  return `offers no TLS with a valid certificate (${detail})`;
}

/** RFC 3463 and 7505: the destination address. 5.1.7 and 5.1.8 are the sender's, and 5.1.0 either's. */
const badAddressCodes = new Set(["5.1.1", "5.1.2", "5.1.3", "5.1.4", "5.1.6", "5.1.10"]);
/** RFC 3463: a disabled or full mailbox. After `DATA`, that can be the sender's own. */
const badMailboxCodes = new Set(["5.2.1", "5.2.2"]);
const senderProblem =
  /\b(?:sender|sending|relay|quota|limit|exceed|rate\b|too many|polic|spam|block|blacklist|auth|suspend)/iu;

/** A server may delay its refusal of the sender until `RCPT TO`, so the command alone proves nothing. */
function refusesRecipient(command: string, response: string, enhancedCode: string | undefined): boolean {
  const isAtRecipient = command === "RCPT TO";
  if (enhancedCode !== undefined && enhancedCode !== "5.0.0")
    return badAddressCodes.has(enhancedCode) || (isAtRecipient && badMailboxCodes.has(enhancedCode));

  // RFC 5321's codes for a bad mailbox also serve for policy, so only the words tell them apart.
  const words = response.split(/\s+/u).filter((word) => !word.includes("@"));
  return isAtRecipient && /^55[0136]/u.test(response) && !senderProblem.test(words.join(" "));
}
