import { getQueueTime } from "#functions/platform/mails/unreached.rules.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches, splitIntoBatches } from "#functions/platform/pure/map-in-batches.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import { hasMailFailed, isNoticeToFormerAddress, type Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Instant } from "#schemas/primitives.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildMailAddressKeys } from "../indexes/address-keys.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** A transaction holds 4 MB, and an email may be a long list of dossiers. */
const mailsPerTransaction = 25;

/**
 * Builds the outbox record of an unsent email. It holds the whole email except the link token, which is created when
 * sending.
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
  ...(mail.seatKeys && { seatKeys: mail.seatKeys }),
  ...(mail.asked && { asked: mail.asked }),
});

/** Builds the DynamoDB item for an email record, indexed by subject and, where applicable, as queued or undelivered. */
export function buildMailItem(record: MailRecord) {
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
      dueSK: `${mayWait ? `${record.personId}#` : ""}${toQueueKey(record)}`,
    }),
    ...(hasMailFailed(record) &&
      !record.madeGood &&
      !isNoticeToFormerAddress(record) && {
        holderPK: indexPartitions.holderOfDeskAlerts(),
        holderSK: `${record.at}#${record.id}`,
      }),
    ...record,
  };
}

const toQueueKey = (record: MailRecord): string => `${getQueueTime(record)}#${record.id}`;

/**
 * Keeps the first email of each id. A person with two seats is addressed once for each, and DynamoDB refuses a
 * transaction that writes an item twice.
 */
export const uniqueMails = (mails: readonly Mail[]): Mail[] =>
  [...Map.groupBy(mails, ({ id }) => id).values()].flatMap((same) => same.slice(0, 1));

/**
 * Builds the writes that queue emails, to include in the same transaction as the change that they announce. They
 * overwrite a sent email of the same id, so a change that is saved twice is announced twice.
 */
export const buildOutboxWrites = (mails: readonly Mail[], at: Instant): TableWrite[] =>
  uniqueMails(mails).map((mail) => ({ put: buildMailItem(buildPendingMailRecord(mail, at)) }));

/** Like `buildOutboxWrites`, for a change with no guard of its own: a stored email of the same id fails it as stale. */
export const buildNewOutboxWrites = (mails: readonly Mail[], at: Instant): TableWrite[] =>
  uniqueMails(mails).map((mail) => ({ put: buildMailItem(buildPendingMailRecord(mail, at)), when: "absent" }));

/** Stores the emails that have no record yet, and returns the record of every email. */
export async function storeMails(table: WorkTable, mails: readonly Mail[], at: Instant): Promise<MailRecord[]> {
  const store = async (records: readonly MailRecord[]): Promise<MailRecord[]> => {
    try {
      if (records.length > 0) await table.write(records.map((one) => ({ put: buildMailItem(one), when: "absent" })));
      return [...records];
    } catch (error) {
      const ids = error instanceof StaleWrite ? records.map(({ id }) => id) : [];
      const earlier = await table.getMany(MailRecord, ids.map(keys.mail));
      if (earlier.length === 0) throw error;
      return [...earlier, ...(await store(records.filter(({ id }) => !earlier.some((one) => one.id === id))))];
    }
  };
  const records = uniqueMails(mails).map((mail) => buildPendingMailRecord(mail, at));
  return (await mapInBatches(splitIntoBatches(records, mailsPerTransaction), store)).flat();
}

/** Stores the emails of a list that are new, were dropped or have expired, and returns their records. */
export async function storeAnnouncements(table: WorkTable, list: readonly Mail[], at: Instant): Promise<MailRecord[]> {
  const mails = uniqueMails(list);
  const stored = await table.getMany(
    MailRecord,
    mails.map(({ id }) => keys.mail(id)),
  );
  const states = new Map(stored.map(({ id, state }) => [id, state]));
  const selectIn = (state: MailRecord["state"] | undefined) => mails.filter(({ id }) => states.get(id) === state);

  return [
    ...(await storeMails(table, selectIn(undefined), at)),
    ...(await requeueMails(table, selectIn("dropped"), "dropped", at)),
    ...(await requeueMails(table, selectIn("expired"), "expired", at)),
  ];
}

/** Queues again the emails that were given up in `state`, and returns those that no other caller queued first. */
async function requeueMails(
  table: WorkTable,
  mails: readonly Mail[],
  state: "dropped" | "expired",
  at: Instant,
): Promise<MailRecord[]> {
  const requeued = await mapInBatches(mails, async (mail) => {
    const record = buildPendingMailRecord(mail, at);
    const isSaved = await tryWrite(table.write([{ put: buildMailItem(record), when: { state } }]));
    return isSaved ? [record] : [];
  });
  return requeued.flat();
}

/**
 * Takes the right to send an email. Returns false if its row is missing, is no longer pending or was claimed since it
 * was read. It is an update, because the caller's copy may hold a secret.
 */
export function claimMail(table: WorkTable, { id, version }: MailRecord, triedAt: Instant): Promise<boolean> {
  return tryWrite(
    table.write([{ at: keys.mail(id), set: { triedAt }, add: { version: 1 }, when: { state: "pending", version } }]),
  );
}

/** Moves an email back in the queue, unless it was claimed since it was read. That counts as no attempt. */
export async function postponeMail(table: WorkTable, record: MailRecord, postponedUntil: Instant): Promise<void> {
  const set = { postponedUntil, dueSK: toQueueKey({ ...record, postponedUntil }) };
  await tryWrite(table.write([{ at: keys.mail(record.id), set, when: { state: "pending", version: record.version } }]));
}
