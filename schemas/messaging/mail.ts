import * as z from "zod";
import { NewLink } from "../auth/link.ts";
import { Id, Instant, LocalDate, PositiveInt, Slug } from "../primitives.ts";

/** Every kind of email. Some are no longer sent but remain in stored records. */
export const MailKind = z.enum([
  "daily",
  "review-asked",
  "review-recused",
  "returned",
  "resubmitted",
  "submitted",
  "not-submitted",
  "stage-passed",
  "ballot-asked",
  "ballot-receipt",
  "ballot-reminder",
  "ballot-extended",
  "ballot-changed",
  "voters-unreached",
  "vote-silent",
  "session-cancelled",
  "chair-asked",
  "opinion-entered",
  "opinion-to-compare",
  "deputy-asked",
  "deputy-named",
  "mandate-ended",
  "seat-passed",
  "sign-asked",
  "sign-recused",
  "certificate-expiring",
  "copy-asked",
  "copy-to-confirm",
  "copy-replaced",
  "decided",
  "province-awarded",
  "amended",
  "name-corrected",
  "waiting-for-decision",
  "rejected",
  "not-chosen",
  "proposed",
  "grantor-answered",
  "withdrawn",
  "lapsed",
  "reminder",
  "draft-reminder",
  "season-opened",
  "season-changed",
  "escalated",
  "frozen",
  "unfrozen",
  "session-announced",
  "result-told",
  "waiting-for-session",
  "seat-proposed",
  "seat-refused",
  "proposal-news",
  "seat-changed",
  "passkeys-changed",
  "api-key-made",
  "api-key-expiring",
  "sign-in-code",
  "join-code",
  "unit-asked",
  "unit-answered",
  "facts-asked",
  "scores-asked",
  "facts-answered",
  "report-asked",
  "report-confirmed",
  "first-administrator",
  "question-asked",
  "question-answered",
  "council-asked",
  "council-answered",
  "office-asked",
  "objection-code",
  "objection-raised",
  "objection-answered",
  "objections-wait",
  "pledge-asked",
  "pledge-admitted",
  "earlier-award-asked",
  "earlier-award-answered",
  "link-resent",
  "notice",
  "award-lost",
  "no-place",
  "place-added",
]);
export type MailKind = z.infer<typeof MailKind>;

/** Sending one of these reveals whether a ballot was cast, so no session and no page lists them. */
export const unindexedMailKinds: ReadonlySet<MailKind> = new Set([
  "ballot-receipt",
  "ballot-reminder",
  "mandate-ended",
]);

/** Emails with a one-time code or sign-in link. Each has one attempt, while somebody waits for it. */
export const codeMailKinds: ReadonlySet<MailKind> = new Set([
  "sign-in-code",
  "join-code",
  "objection-code",
  "first-administrator",
]);

/** The placeholder in an email body that is replaced with the link token or one-time code when the email is sent. */
export const linkTokenPlaceholder = "{link}";

/** The outcomes that a digest's subject counts, in the order in which it tells them. */
export const NoticeOutcome = z.enum(["awarded", "not-chosen", "rejected"]);
export type NoticeOutcome = z.infer<typeof NoticeOutcome>;

/** The work for which a digest or the desk's reminder asked, so that a dossier's page can say when its holder was told. */
export const AskedWork = z.object({
  /**
   * The ids of the records, separated by spaces. A reminder has up to 500, or 10 KB, and a page may read 40 reminders.
   * DynamoDB's JSON for a list is half as long again, which would exceed that page's budget.
   */
  ids: z.string(),
  /** The queues that were too long to read. The email counts all of their work, but knows only some of its ids. */
  queues: z.array(z.string()),
});
export type AskedWork = z.infer<typeof AskedWork>;

/** An email ready to send. `id` is deterministic and serves as the idempotency key. */
export const Mail = z.object({
  id: z.string().regex(/^[a-z0-9-]{8,120}$/),
  kind: MailKind,
  to: z.object({ personId: Slug, name: z.string(), email: z.email() }),
  subject: z.string().min(1).max(200),
  /** The body as text and HTML. The mailer adds the header and the help line. */
  text: z.string(),
  html: z.string(),
  /** Stands first in the footer. */
  footnote: z.string().optional(),
  /**
   * The ids of the nominations, sessions or decisions whose pages show this email's delivery status. For a daily
   * digest, the recipient's id.
   */
  about: z.array(Slug),
  /** The link to issue when the email is sent. */
  link: NewLink.optional(),
  /** The recipient's earlier links stay valid beside the new one. */
  keepsLinks: z.literal(true).optional(),
  /** The email is only informational and has no link, so it is held for the daily digest. */
  mayWait: z.literal(true).optional(),
  /** The heading of a held email's row in the digest. Emails that were held before data format 16 lack it. */
  rowName: z.string().optional(),
  /** The lines below that heading. */
  summary: z.string().optional(),
  /** The first nominees of a held email about many. The digest's plain text names them. */
  names: z.array(z.string()).optional(),
  /** Set if a held email asks for work on this record or people list, so that the digest lists that work once. */
  taskSubjectId: z.string().optional(),
  /** Set if the email tells how these nominations ended. */
  result: z.object({ outcome: NoticeOutcome, nominationIds: z.array(Id) }).optional(),
  /** Set if the email tells of one award, so that a digest can name each award once, with its people. */
  grant: z.object({ title: z.string(), awardee: z.string() }).optional(),
  /** Set if the email is about a season's last day, so that it is dropped if that day moves. */
  lastDay: z.object({ seasonId: Slug, closes: LocalDate }).optional(),
  /** Set if the email invites an officer to this year's pledge, so that it is rebuilt if it leaves later. */
  campaignYearId: z.string().optional(),
  /** Set if the email names the council's meeting, with the body to send once one of these days no longer holds. */
  councilNotes: z
    .object({
      days: z.array(z.object({ seasonId: Slug, meets: LocalDate, lastDay: LocalDate })),
      bodyWithout: z.object({ text: z.string(), html: z.string() }),
    })
    .optional(),
  /** The held emails that a daily digest includes. They count as delivered once it is sent. */
  heldIds: z.array(z.string()).optional(),
  /** The times of the news that a daily digest knew from its last minute. */
  recentNews: z.array(Instant).optional(),
  /** The keys of the seats whose work a daily digest tells. Absent before data format 21. */
  seatKeys: z.array(z.string()).optional(),
  /** Digests and reminders from before data format 19 lack this. */
  asked: AskedWork.optional(),
  /** The email is held until this time, and then sent only if its action is still outstanding. */
  notBefore: Instant.optional(),
});
export type Mail = z.infer<typeof Mail>;

/** Matches the mail id, so that notices queued by earlier releases are recognised too. */
export const isNoticeToFormerAddress = ({ id }: Pick<Mail, "id">): boolean => /^record-corrected-.+-old/u.test(id);

export const newRoleMailPrefix = "seat-given-";

/** Matches the mail id, because the other emails of its kind warn of a change that the reader may have to contest. */
export const isNoticeOfNewRole = ({ id }: Pick<Mail, "id">): boolean => id.startsWith(newRoleMailPrefix);

export const checkWorkMailPrefix = "check-work-";

/** Matches the mail id, because the request that follows a restore has no kind of its own. */
export const isRequestToCheckWork = ({ id }: Pick<Mail, "id">): boolean => id.startsWith(checkWorkMailPrefix);

/** Why an email failed, where that was not a permanent refusal of its address. */
export const MailFailure = z.enum(["temporary", "tls", "complaint"]);
export type MailFailure = z.infer<typeof MailFailure>;

/** Why an email has not reached its recipient, most serious first. Only a bounce says anything about the address. */
export const UnreachedReason = z.enum(["bounced", "expired", "waiting"]);
export type UnreachedReason = z.infer<typeof UnreachedReason>;

/** The stored delivery record of an email. It holds the body only until it is sent, and never the link token. */
export const MailRecord = z.object({
  id: z.string(),
  kind: MailKind,
  personId: Slug,
  name: z.string(),
  subject: z.string(),
  about: z.array(Slug),
  at: Instant,
  /**
   * `joined`: sent as part of a daily digest. `dropped`: never sent, because its action was no longer needed, or
   * because it had a secret and its one attempt failed. `expired`: still needed, but it never left and is no longer
   * retried. Before data format 17 that was stored as `bounced`.
   */
  state: z.enum(["pending", "sent", "joined", "bounced", "expired", "dropped"]),
  waiting: Mail.optional(),
  /** When the first of the unsent emails that this one replaced was due. */
  firstDueAt: Instant.optional(),
  /** When an email is due that had to leave room for urgent ones. `at` stays, because a digest dates its news by it. */
  postponedUntil: Instant.optional(),
  /** The number of claims on a pending email, and the time of the last. Only the claiming run sends it. */
  version: PositiveInt.optional(),
  triedAt: Instant.optional(),
  failure: MailFailure.optional(),
  recentNews: Mail.shape.recentNews,
  seatKeys: Mail.shape.seatKeys,
  asked: Mail.shape.asked,
  /** The email bounced or expired, but a later one reached the same person. */
  madeGood: z.literal(true).optional(),
  /** Older records lack this. */
  sentAt: Instant.optional(),
});
export type MailRecord = z.infer<typeof MailRecord>;

/** A delivery record without the email's body. */
export type MailSummary = Pick<
  MailRecord,
  | "asked"
  | "at"
  | "firstDueAt"
  | "id"
  | "kind"
  | "name"
  | "personId"
  | "postponedUntil"
  | "sentAt"
  | "state"
  | "subject"
>;

/** Whether an email was needed, did not arrive and will not be tried again. */
export const hasMailFailed = ({ state }: Pick<MailRecord, "state">): boolean =>
  state === "bounced" || state === "expired";
