import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { buildMail } from "./envelope.mails.ts";
import { paragraph } from "./mail-body.ts";
import { abridgeText } from "./mail-length.rules.ts";

/** News for somebody whom another's act affects. A long digest keeps only `subject` and `summary`. */
export type Notice = {
  /** Identifies the event. The reader's id is appended and the whole is cut at 120 characters, so keep it short. */
  readonly id: string;
  /** Reads "topic: name". A digest joins the notices of one topic under it. */
  readonly subject: string;
  /** What changed and when, any reason that the reader may see, and who can act now. */
  readonly summary: string;
  /** The digest drops a notice whose page its reader cannot open, so link the home page instead of such a one. */
  readonly button: { readonly label: string; readonly url: string };
  /** A digest names only ten of each kind, so a lost award has its own. */
  readonly kind?: "award-lost" | "notice";
  /** Sends it at once, instead of holding it for the daily digest. */
  readonly isUrgent?: boolean;
  /** The dossier whose page lists the email. */
  readonly nominationId?: string;
};

const maxReasonWords = 60;

/** Returns a sentence to append to a summary, with its leading space, or nothing if there is no reason. */
export const formatNoticeReason = (reason: string | undefined): string =>
  reason ? ` Lý do: ${abridgeText(reason, maxReasonWords).replace(/[\s.]+$/u, "")}.` : "";

export function buildNoticeMail(to: Person, notice: Notice): Mail {
  const { id, subject, summary, button, kind = "notice", isUrgent, nominationId } = notice;
  return {
    ...buildMail(to, {
      id: `${id}-${to.id}`,
      kind,
      subject,
      about: nominationId === undefined ? [] : [nominationId],
      blocks: [paragraph(summary), { kind: "button", ...button }],
    }),
    summary,
    ...(!isUrgent && { mayWait: true }),
  };
}
