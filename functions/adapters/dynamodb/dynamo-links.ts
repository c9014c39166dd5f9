import * as z from "zod";
import { Link, type VoidReason } from "../../../schemas/link.ts";
import { Digest } from "../../../schemas/primitives.ts";
import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Links } from "../../ports/auth.ts";
import type { World } from "../../ports/deps.ts";
import { digest, keys } from "./keys.ts";
import type { EllipticCheck, EllipticSigner } from "../kms/kms-elliptic-key.ts";
import type { Write } from "./table-writes.ts";
import type { WorkTable } from "./work-table.ts";

/** A link among those of its subject. */
const OwnLink = z.object({
  hash: Digest,
  personId: z.string(),
  purpose: z.string(),
  /** The mail that it was made for; missing in old ones. */
  mailId: z.string().optional(),
});

const voided = (hash: string, reason: VoidReason): Write => ({
  at: keys.link(hash),
  set: { void: reason },
  when: "present",
});

/** Everything of a link but whether it was ended. */
export const stamped = ({ void: _void, stamp: _stamp, ...link }: Link): object => link;

/** A mail as its reader gets it, with what only the reader may know. */
export const withSecret = (mail: Mail, secret: string): Mail => ({
  ...mail,
  text: mail.text.replaceAll(linkPlace, secret),
  html: mail.html.replaceAll(linkPlace, secret),
});

/** A mail with its link in it, and what is to be written when it has left. */
type Ready = { readonly ready: Mail; readonly replaced: Write[] };

/** What it takes to make links. */
export type LinkMaking = Pick<World, "clock" | "random"> & { readonly stamp: EllipticSigner };

/**
 * Makes the link of a mail that leaves now. It takes the place of those that the same person had for
 * the same thing before, but not earlier than the mail has left: one that never leaves must not cost
 * anybody the link of the one before. Undefined for a mail that was held up, when a newer link has
 * arrived since it was written.
 */
export const mailWithLink = async (
  table: WorkTable,
  { clock, random, stamp }: LinkMaking,
  mail: Mail,
  writtenAt = clock.now(),
): Promise<Ready | undefined> => {
  const { link } = mail;
  if (!link) return { ready: mail, replaced: [] };
  const { subjectId, purpose, personId } = link;
  const own = await ownLinks(table, subjectId, { purpose, personId });
  // Of a mail whose sending was cut off, either copy may be the one that arrives.
  const earlier = own.filter(({ mailId }) => mailId !== mail.id);
  const found = await Promise.all(earlier.map(({ hash }) => table.get(Link, keys.link(hash))));
  const live = found.flatMap((one) => (one && !one.void ? [one] : []));
  if (live.some((one) => one.issuedAt > writtenAt && one.occasion >= link.occasion)) {
    return undefined;
  }
  const token = random.token();
  const hash = digest(token);
  // It opens for the address that it goes to, whatever the record of a waiting mail says.
  const made = { ...link, email: mail.to.email, hash, issuedAt: clock.now() };
  await table.write([
    {
      put: {
        ...keys.ownLink(subjectId, purpose, personId, hash),
        hash,
        personId,
        purpose,
        mailId: mail.id,
      },
    },
    { put: { ...keys.link(hash), ...made, stamp: await stamp(stamped(made)) }, when: "absent" },
  ]);
  return {
    ready: withSecret(mail, token),
    replaced: live
      .toSorted((one, other) => (one.issuedAt < other.issuedAt ? 1 : -1))
      // Whoever is reading a dossier when the mail of the day leaves goes on by the link of the day before.
      .slice(purpose === "review" ? 1 : 0)
      .map((one) => voided(one.hash, "resent")),
  };
};

/** Those of a subject, of one person or for one purpose where that is asked for. */
const ownLinks = async (
  table: WorkTable,
  subjectId: string,
  only: NonNullable<Parameters<Links["void"]>[2]>,
) => {
  const own = await table.all(OwnLink, { partition: `LINKS#${subjectId}` });
  return own.filter(
    ({ personId, purpose }) =>
      (only.personId === undefined || only.personId === personId) &&
      (only.purpose === undefined || only.purpose === purpose),
  );
};

/** What one transaction may hold. */
const mostWrites = 100;

/** Links by the hash of their token, and under their subject, where all of them can be voided. */
export const dynamoLinks = (table: WorkTable, check: () => Promise<EllipticCheck>): Links => {
  const isOurs = async (link: Link, hash: string): Promise<boolean> =>
    link.hash === hash && (await check())(stamped(link), link.stamp ?? "");
  const live = async (
    subjectId: string,
    only: NonNullable<Parameters<Links["void"]>[2]>,
  ): Promise<Link[]> => {
    const own = await ownLinks(table, subjectId, only);
    const found = await table.getMany(
      Link,
      own.map(({ hash }) => keys.link(hash)),
    );
    return found.filter((link) => link.void === undefined);
  };
  return {
    find: async (token) => {
      const hash = digest(token);
      const link = await table.get(Link, keys.link(hash));
      return link?.stamp === undefined || (await isOurs(link, hash)) ? link : undefined;
    },

    open: async (subjectId, purpose) => {
      const found = await live(subjectId, { purpose });
      const ours = await Promise.all(found.map((link) => isOurs(link, link.hash)));
      return found.filter((_link, at) => ours[at]);
    },

    void: async (subjectId, reason, only = {}) => {
      const ended = await live(subjectId, only);
      for (let at = 0; at < ended.length; at += mostWrites) {
        const part = ended.slice(at, at + mostWrites);
        await table.write(part.map(({ hash }) => voided(hash, reason)));
      }
    },
  };
};
