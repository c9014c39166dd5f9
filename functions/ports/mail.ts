import type { Mail, MailRecord } from "../../schemas/mail.ts";
import type { Id, Instant } from "../../schemas/primitives.ts";

/** Sends once for each mail id. A mail is a record first, and waits there until it can leave. */
export type Mailer = {
  /** Writes mails and sends them. Throws when they cannot be written, so that a step comes again. */
  readonly send: (...mails: readonly Mail[]) => Promise<void>;
  /** Sends a mail that has the words of others in it, which waited for it and then wait no more. */
  readonly sendFor: (held: readonly MailRecord[], mail: Mail) => Promise<void>;
  /**
   * Sends mails that were written together with what they tell, and answers whether all have gone.
   * Never throws: what fails now is done by the sweep.
   */
  readonly sendWritten: (...mails: readonly Mail[]) => Promise<boolean>;
  /**
   * Sends a mail now or never, with a secret in the place of its link. What is kept of it lacks its words,
   * so nobody reads the secret there; one that the service does not take is lost, and the answer is no.
   */
  readonly sendSecret: (mail: Mail, secret: string) => Promise<boolean>;
  /** Sends what still waits as it is wanted now, if it is, and answers how many wait no more. */
  readonly sendWaiting: (asWanted: (mail: Mail) => Promise<Mail | undefined>) => Promise<number>;
  /** Whether this mail was written: it has gone, or it will. */
  readonly has: (mailId: string) => Promise<boolean>;
};

/** Mails that reached nobody, by the nomination, session, decision or reader that they are about. */
export type MailsInVain = ReadonlyMap<
  string,
  readonly Pick<MailRecord, "at" | "name" | "personId" | "state">[]
>;

/** What is kept of mails: which, to whom, when, and whether one came back. */
export type MailRecords = {
  /** Those about a nomination, a session or a decision. */
  readonly about: (subjectId: Id) => Promise<MailRecord[]>;
  /**
   * The newest mails that came back, have not left for an hour, or found nobody who may do what they ask for. One that
   * came back stays among them until `makeGood` finds that a later one has arrived.
   */
  readonly inVain: (now: Instant) => Promise<MailsInVain>;
  readonly makeGood: () => Promise<void>;
  /** Those of a person that wait for the mail of the day, the oldest of them, with their words. */
  readonly held: (personId: string) => Promise<MailRecord[]>;
  /** Everybody for whom such mails wait. */
  readonly readers: () => Promise<string[]>;
  /** Those of these ids that were written. */
  readonly many: (mailIds: readonly string[]) => Promise<MailRecord[]>;
  /** Notes that a mail came back; undefined when it is none of ours. */
  readonly bounced: (mailId: string) => Promise<MailRecord | undefined>;
};
