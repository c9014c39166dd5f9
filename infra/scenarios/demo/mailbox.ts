import * as z from "zod";
import type { LinkPurpose } from "#schemas/auth/link.ts";
import { pollUntil } from "./browser.ts";

const ReceivedMail = z.object({
  id: z.string(),
  mailId: z.string().optional(),
  to: z.string(),
  subject: z.string(),
  text: z.string(),
  html: z.string(),
  at: z.string(),
});
type ReceivedMail = z.infer<typeof ReceivedMail>;

const Mails = z.array(ReceivedMail);

/** Fetches the emails sent to an address, newest first. For the next page, pass the last email's id as `before`. */
export async function fetchEmailsTo(
  baseUrl: string,
  address: string,
  { before = "", limit = defaultLimit }: { readonly before?: string; readonly limit?: number } = {},
): Promise<ReceivedMail[]> {
  const query = new URLSearchParams({ to: address, before, limit: String(limit) });
  const response = await fetch(`${baseUrl}/_local/mail?${query.toString()}`, {
    headers: { accept: "application/json" },
  });
  const mails = Mails.parse(await response.json());
  return mails.filter(({ to }) => to.includes(address));
}

const defaultLimit = 500;

/**
 * Returns the path of the first link of a kind in an email. The origin is dropped because a restarted host may have
 * another port.
 */
export const findLinkPath = ({ text }: Pick<ReceivedMail, "text">, kind: LinkPurpose): string | undefined =>
  new RegExp(`https?://[^/\\s]+(/${kind}/[\\w-]{43})`).exec(text)?.[1];

const pageSize = 100;

/** Waits until an address has received at least `expected` links of a kind, and returns all their paths. */
export const waitForEmailedLinks = (
  baseUrl: string,
  address: string,
  kind: LinkPurpose,
  expected: number,
): Promise<string[]> =>
  pollUntil(`${expected} links to ${address}`, async () => {
    const links: string[] = [];
    let before: string | undefined = "";
    while (before !== undefined) {
      const mails = await fetchEmailsTo(baseUrl, address, { before, limit: pageSize });
      links.push(...mails.flatMap((mail) => findLinkPath(mail, kind) ?? []));
      before = mails.length < pageSize ? undefined : mails.at(-1)?.id;
    }
    return links.length >= expected ? links : undefined;
  });

/** Returns the link's path from the newest email to `address` whose text or id contains `containing`. */
export async function findEmailedLink(
  baseUrl: string,
  address: string,
  kind: LinkPurpose,
  containing: string,
): Promise<string | undefined> {
  for (const mail of await fetchEmailsTo(baseUrl, address)) {
    const link = findLinkPath(mail, kind);
    if (
      link !== undefined &&
      `${mail.mailId} ${mail.subject} ${mail.text}`.replaceAll(/\s+/g, " ").includes(containing)
    )
      return link;
  }
  return undefined;
}

export const waitForEmailedLink = (
  baseUrl: string,
  address: string,
  kind: LinkPurpose,
  containing: string,
): Promise<string> =>
  pollUntil(`a mail to ${address} about ${containing}`, () => findEmailedLink(baseUrl, address, kind, containing));
