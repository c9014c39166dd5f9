import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { buildMail } from "./envelope.mails.ts";
import { paragraph } from "./mail-body.ts";
import { abridgeText } from "./mail-length.rules.ts";

/** How a held email appears among others in the daily digest. */
export type NoticeRow = Pick<Mail, "names" | "taskSubjectId"> & {
  /** Whom or what it is about, in about one line of a phone. */
  readonly rowName: string;
  /** What happened, in up to 25 words, followed by any reason that the reader may see. */
  readonly summary: string;
};

/** News for somebody whom another's act affects. */
export type Notice = NoticeRow & {
  /** Identifies the event. The reader's id is appended and the whole is cut at 120 characters, so keep it short. */
  readonly id: string;
  /** Reads "topic: name". */
  readonly subject: string;
  /** What it says as an email of its own: what changed, when and why, and who can act now. By default, the summary. */
  readonly body?: string;
  /** The digest drops a notice whose page its reader cannot open, so link the home page instead of such a one. */
  readonly button: { readonly label: string; readonly url: string };
  /** A crowded digest does not shorten the notice of a lost award. */
  readonly kind?: "award-lost" | "notice";
  /** Sends it at once, instead of holding it for the daily digest. */
  readonly isUrgent?: boolean;
  /** The dossier whose page lists the email. */
  readonly nominationId?: string;
};

const maxReasonWords = 60;

/** Returns a sentence to append to a summary, with its leading space, or nothing if there is no reason. */
export const formatNoticeReason = (reason: string | undefined, maxWords = maxReasonWords): string =>
  reason ? ` Lý do: ${abridgeText(reason, maxWords).replace(/[\s.]+$/u, "")}.` : "";

/**
 * A person who loses work or an award by another's act gets a notice, unless that act is an objection, a duplicate, a
 * cancelled draft decision, an import or a merger.
 */
export function buildNoticeMail(to: Person, notice: Notice): Mail {
  const { id, subject, body, button, kind = "notice", isUrgent, nominationId, ...row } = notice;
  const mail = buildMail(to, {
    id: `${id}-${to.id}`,
    kind,
    subject,
    about: nominationId === undefined ? [] : [nominationId],
    blocks: [paragraph(body ?? row.summary), { kind: "button", ...button }],
  });
  return isUrgent ? mail : holdForDigest(mail, row);
}

/** The digest may shorten or merely count a held email, so never hold a warning, a code or a personal link. */
export function holdForDigest(mail: Mail, row: NoticeRow): Mail {
  if (mail.link) throw new Error(`Email ${mail.id} has a personal link, so it cannot wait for the digest`);
  return { ...mail, ...row, mayWait: true };
}
