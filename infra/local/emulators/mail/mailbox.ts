import PostalMime from "postal-mime";
import { type MailFile, type MailFiles, readEnvelope } from "./mail-files.ts";
import { readHead } from "./outgoing.ts";

/** A mail as the mailbox shows it. */
export type Mail = {
  readonly id: string;
  /** Whom it reached, separated by commas. */
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** When it was sent, by the virtual clock, in ISO 8601. */
  readonly at: string;
};

/** Which mails to show: so many of the newest, or of those that came before one, or to one address only. */
type Wanted = {
  readonly limit?: number;
  readonly skip?: number;
  readonly before?: string;
  readonly to?: string;
};

/** What was delivered, to be read. */
export type Mailbox = {
  /** Newest first. */
  readonly list: (wanted?: Wanted) => Promise<Mail[]>;
  readonly find: (id: string) => Promise<Mail | undefined>;
  /** How many mails went out, those that came back included. */
  readonly size: () => number;
};

const remembered = 400;

/**
 * Reads mails from their files, and remembers those that were looked at last. Of every mail it knows whom it
 * reached, so that looking for somebody's reads nobody else's.
 */
export const mailbox = (files: MailFiles): Mailbox => {
  const cache = new Map<string, Mail>();
  /** The mails of each address, and under no address all that reached anybody; oldest first. */
  const reaching = new Map<string, string[]>([["", []]]);
  let sorted = 0;
  let sorting = Promise.resolve();

  const sortIn = async () => {
    for (const file of files.all().slice(sorted)) {
      const addresses = deliveredTo(await readHead(await files.contentOf(file)));
      for (const address of addresses.length > 0 ? ["", ...addresses] : []) {
        const mails = reaching.get(address) ?? [];
        reaching.set(address, mails);
        mails.push(file.id);
      }
      sorted += 1;
    }
  };
  /** The mails of an address; whoever asks meanwhile waits for the same look at what is new. */
  const mailsOf = async (address: string): Promise<readonly string[]> => {
    sorting = sorting.catch(() => undefined).then(sortIn);
    await sorting;
    return reaching.get(address.toLowerCase()) ?? [];
  };
  const read = async (id: string): Promise<Mail[]> => {
    const file = files.find(id);
    if (!file) return [];
    const mail = cache.get(id) ?? (await parsed(file, await files.contentOf(file)));
    cache.delete(id);
    cache.set(id, mail);
    const [oldest = id] = cache.keys();
    if (cache.size > remembered) cache.delete(oldest);
    return [mail];
  };

  return {
    list: async ({ limit = Infinity, skip = 0, before = "", to = "" } = {}) => {
      const ids = await mailsOf(to);
      // Others may have come since that one was read: it is known by its name, not by its place.
      const last = ids.lastIndexOf(before);
      const wanted = (last < 0 ? ids : ids.slice(0, last)).toReversed().slice(skip).slice(0, limit);
      const mails: Mail[] = [];
      for (const id of wanted) mails.push(...(await read(id)));
      return mails;
    },
    find: async (id) => ((await mailsOf("")).includes(id) ? (await read(id))[0] : undefined),
    size: () => files.all().length,
  };
};

const parsed = async ({ id, at }: MailFile, content: Buffer): Promise<Mail> => {
  const { headers, subject = "", text = "", html = "" } = await PostalMime.parse(content);
  const to = readEnvelope(headers).delivered.join(", ");
  // The parser ends every text with a line break of its own.
  return { id, to, subject, text: text.replace(/\n$/, ""), html, at: new Date(at).toISOString() };
};

const deliveredTo = ({ headers }: Awaited<ReturnType<typeof readHead>>): readonly string[] =>
  readEnvelope(headers).delivered.map((address) => address.toLowerCase());
