import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildMailAddressKeys } from "../indexes/address-keys.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";

/**
 * Builds the outbox record of an unsent email. It holds the whole email except the link token,
 * which is created when sending.
 */
export const buildPendingMailRecord = (mail: Mail, at: Instant): MailRecord => ({
  id: mail.id,
  kind: mail.kind,
  personId: mail.to.personId,
  name: mail.to.name,
  subject: mail.subject,
  about: mail.about,
  at: mail.notBefore ?? at,
  state: "pending",
  waiting: mail,
  ...(mail.recentNews && { recentNews: mail.recentNews }),
});

/**
 * Builds the DynamoDB item for an email record, indexed by subject and, where applicable, as queued
 * or undelivered.
 */
export const buildMailItem = (record: MailRecord) => {
  const about = record.about.length === 1 ? record.about[0] : undefined;
  const mayWait = record.waiting?.mayWait ?? false;
  return {
    ...keys.mail(record.id),
    ...buildMailAddressKeys(record),
    ...(about !== undefined && {
      placePK: indexPartitions.placeOfMailAbout(about),
      placeSK: `${record.at}#${record.id}`,
    }),
    ...(record.state === "pending" && {
      duePK: indexPartitions.dueOf(mayWait ? "NEWS" : "MAILS"),
      dueSK: `${mayWait ? `${record.personId}#` : ""}${record.at}#${record.id}`,
    }),
    ...(record.state === "bounced" &&
      !record.madeGood && {
        holderPK: indexPartitions.holderOfDeskAlerts(),
        holderSK: `${record.at}#${record.id}`,
      }),
    ...record,
  };
};

/**
 * Keeps the first email of each id. A person with two seats is addressed once for each, and DynamoDB refuses a
 * transaction that writes an item twice.
 */
export const uniqueMails = (mails: readonly Mail[]): Mail[] =>
  [...Map.groupBy(mails, ({ id }) => id).values()].flatMap((same) => same.slice(0, 1));

/**
 * Builds the writes that queue emails, to include in the same transaction as the change that they
 * announce.
 */
export const buildOutboxWrites = (mails: readonly Mail[], at: Instant): TableWrite[] =>
  uniqueMails(mails).map((mail) => ({ put: buildMailItem(buildPendingMailRecord(mail, at)) }));
