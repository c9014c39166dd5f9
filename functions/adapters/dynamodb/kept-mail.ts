import type { Mail, MailRecord } from "../../../schemas/mail.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { keys, lists } from "./keys.ts";
import type { Write } from "./table-writes.ts";

/** What is kept of a mail that has not gone yet: all of it, but for the token of its link. */
export const waitingRecord = (mail: Mail, at: Instant): MailRecord => ({
  id: mail.id,
  kind: mail.kind,
  personId: mail.to.personId,
  name: mail.to.name,
  subject: mail.subject,
  about: mail.about,
  at: mail.notBefore ?? at,
  state: "pending",
  waiting: mail,
});

/** A mail's record, listed with what it is about, and with all that wait. */
export const mailPut = (record: MailRecord) => {
  const about = record.about.length === 1 ? record.about[0] : undefined;
  return {
    ...keys.mail(record.id),
    ...(about !== undefined && {
      placePK: lists.placeOfMailAbout(about),
      placeSK: `${record.at}#${record.id}`,
    }),
    ...(record.waiting && {
      duePK: lists.dueOf(record.waiting.mayWait ? "NEWS" : "MAILS"),
      dueSK: `${record.waiting.mayWait ? `${record.personId}#` : ""}${record.at}#${record.id}`,
    }),
    ...(((record.state === "bounced" && !record.madeGood) || record.kind === "review-recused") && {
      holderPK: lists.holderOfTroubles(),
      holderSK: `${record.at}#${record.id}`,
    }),
    ...record,
  };
};

/** Mails to be written together with what they tell, so that neither is there without the other. */
export const mailWrites = (mails: readonly Mail[], at: Instant): Write[] =>
  mails.map((mail) => ({ put: mailPut(waitingRecord(mail, at)) }));
