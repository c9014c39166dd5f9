import PostalMime from "postal-mime";
import { type MailFile, type MailFiles, readEnvelope } from "./mail-files.ts";
import { parseMailHeaders } from "./outgoing.ts";

export type Mail = {
  readonly id: string;
  /** The product's own id of the email, which names its kind and the record that it is about. */
  readonly mailId?: string | undefined;
  /** The recipients it was delivered to, separated by commas. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** When it was sent, by the virtual clock, in ISO 8601. */
  readonly at: string;
};

/** Paging options and a recipient filter. `before` is the id of the last email already read. */
type MailQuery = {
  readonly limit?: number;
  readonly skip?: number;
  readonly before?: string;
  readonly to?: string;
};

/** Read access to the emails that the SES emulator delivered. */
export type Mailbox = {
  /** Newest first. */
  readonly list: (selection?: MailQuery) => Promise<Mail[]>;
  readonly find: (id: string) => Promise<Mail | undefined>;
  /** The number of emails sent, including bounced ones. */
  readonly size: () => number;
};

const maxCachedMails = 400;

/**
 * Creates a mailbox over the stored emails, with an LRU cache and an index by recipient, so that listing one address
 * parses no other emails.
 */
export function createMailbox(files: MailFiles): Mailbox {
  const cache = new Map<string, Mail>();
  /** Email ids by recipient, oldest first. The key "" holds every delivered email. */
  const idsByRecipient = new Map<string, string[]>([["", []]]);
  let indexedCount = 0;
  let indexing = Promise.resolve();

  const indexNewMails = async () => {
    for (const file of files.all().slice(indexedCount)) {
      const addresses = deliveredTo(await parseMailHeaders(await files.readContent(file)));
      for (const address of addresses.length > 0 ? ["", ...addresses] : []) {
        idsByRecipient.getOrInsert(address, []).push(file.id);
      }
      indexedCount += 1;
    }
  };
  /** Indexing is serialized, so concurrent callers do not index an email twice. */
  const findMailIds = async (address: string): Promise<readonly string[]> => {
    indexing = indexing.catch(() => undefined).then(indexNewMails);
    await indexing;
    return idsByRecipient.get(address.toLowerCase()) ?? [];
  };
  const read = async (id: string): Promise<Mail[]> => {
    const file = files.find(id);
    if (!file) return [];
    const mail = cache.get(id) ?? (await parseMail(file, await files.readContent(file)));
    cache.delete(id);
    cache.set(id, mail);
    const [oldest = id] = cache.keys();
    if (cache.size > maxCachedMails) cache.delete(oldest);
    return [mail];
  };

  return {
    list: async ({ limit = Infinity, skip = 0, before = "", to = "" } = {}) => {
      const ids = await findMailIds(to);
      // The cursor is an id, not an offset, because new emails may have arrived since.
      const last = ids.lastIndexOf(before);
      const selection = (last < 0 ? ids : ids.slice(0, last)).toReversed().slice(skip).slice(0, limit);
      const mails: Mail[] = [];
      for (const id of selection) mails.push(...(await read(id)));
      return mails;
    },
    find: async (id) => ((await findMailIds("")).includes(id) ? (await read(id))[0] : undefined),
    size: () => files.all().length,
  };
}

async function parseMail({ id, at }: MailFile, content: Buffer): Promise<Mail> {
  const { headers, subject = "", text = "", html = "" } = await PostalMime.parse(content);
  const { delivered, mailId } = readEnvelope(headers);
  const to = delivered.join(", ");
  // The parser appends a line break to every text.
  return {
    id,
    mailId,
    to,
    subject,
    text: text.replace(/\n$/, ""),
    html,
    at: new Date(at).toISOString(),
  };
}

const deliveredTo = ({ headers }: Awaited<ReturnType<typeof parseMailHeaders>>): readonly string[] =>
  readEnvelope(headers).delivered.map((address) => address.toLowerCase());
