import { MailRecord } from "../../../schemas/mail.ts";
import { after } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { MailRecords } from "../../ports/mail.ts";
import { mailPut } from "./kept-mail.ts";
import { keys, lists } from "./keys.ts";
import type { WorkTable } from "./work-table.ts";
import { troubles } from "./desk/troubles.ts";

const Vain = MailRecord.pick({
  id: true,
  personId: true,
  name: true,
  about: true,
  at: true,
  state: true,
});
const Reader = MailRecord.pick({ personId: true });

/** They have their words with them. */
const mostWaiting = 50;
/** What the write that ends them may change together. */
const mostHeld = 90;

/** What is kept of the mails that were sent. */
export const dynamoMailRecords = (table: WorkTable): MailRecords => ({
  about: mailsAbout(table),
  inVain: async (now) => {
    const [vain, waiting] = await Promise.all([
      troubles(table, Vain, "MAIL"),
      table.query(Vain, {
        index: "byDue",
        partition: lists.dueOf("MAILS"),
        limit: mostWaiting,
      }),
    ]);
    const late = waiting.items.filter(({ at }) => after(at, 3_600) <= now);
    // None is about more than one thing.
    return Map.groupBy([...vain, ...late], ({ about }) => about[0] ?? "");
  },
  makeGood: async () => {
    const vain = (await troubles(table, Vain, "MAIL")).filter(({ state }) => state === "bounced");
    const good = await fewAtOnce(vain, async ({ id, personId, about, at }) => {
      const later = await fewAtOnce([...about, personId], mailsAbout(table));
      const isGood = later
        .flat()
        .some((one) => one.personId === personId && one.state === "sent" && one.at > at);
      return isGood ? [keys.mail(id)] : [];
    });
    const records = await table.getMany(MailRecord, good.flat());
    await fewAtOnce(records, (record) =>
      table.write([{ put: mailPut({ ...record, madeGood: true }) }]),
    );
  },
  held: (personId) =>
    table.all(
      MailRecord,
      { index: "byDue", partition: lists.dueOf("NEWS"), prefix: `${personId}#` },
      mostHeld,
    ),
  readers: async () => {
    const news = { index: "byDue", partition: lists.dueOf("NEWS"), only: ["personId"] } as const;
    const listed = await table.all(Reader, news);
    return [...new Set(listed.map(({ personId }) => personId))];
  },
  many: (mailIds) => table.getMany(MailRecord, mailIds.map(keys.mail)),
  bounced: async (mailId) => {
    const found = await table.get(MailRecord, keys.mail(mailId));
    if (!found) return undefined;
    // It may come back before whoever sent it has noted that it left.
    const { waiting: _left, ...kept } = found;
    const record = { ...kept, state: "bounced" as const };
    await table.write([{ put: mailPut(record) }]);
    return record;
  },
});

const mailsAbout =
  (table: WorkTable): MailRecords["about"] =>
  (subjectId) =>
    table.all(MailRecord, { index: "byPlace", partition: lists.placeOfMailAbout(subjectId) });
