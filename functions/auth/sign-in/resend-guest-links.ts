import type { Deps } from "#functions/ports/deps.ts";
import type { Link } from "#schemas/auth/link.ts";
import { resentLinkMail } from "../resent-link.mails.ts";
import { guestTaskTitles } from "./sign-in.mails.ts";

const maxMails = 3;

/**
 * Emails the latest links again to an address that has tasks but no account: a unit's head, an outside office or a
 * deputy voter. Each link is sent at most once an hour.
 */
export async function resendGuestLinks(
  deps: Pick<Deps, "clock" | "hasher" | "links" | "mailer" | "publicUrl" | "taskSources">,
  email: string,
): Promise<void> {
  const now = deps.clock.now();
  const hour = now.slice(0, 13).replaceAll(/\D/gu, "");
  const listed = (await deps.taskSources.listLinksSentTo(email, now))
    .filter(({ purpose, deputyFor }) => purpose !== "ballot" || deputyFor !== undefined)
    .filter(({ purpose }) => guestTaskTitles[purpose] !== undefined)
    .toSorted((a, b) => b.issuedAt.localeCompare(a.issuedAt));
  const newest = [...Map.groupBy(listed, taskKey).values()].flatMap((links) => links.slice(0, 1));
  const unsentCount = Math.max(0, newest.length - maxMails);
  const mails = newest.slice(0, maxMails).map(async ({ subjectId, purpose, hash }) => {
    // Only a link whose signature holds is copied.
    const signed = await deps.links.listUnrevoked(subjectId, purpose);
    const link = signed.find((candidate) => candidate.hash === hash);
    if (!link) return [];
    const id = `link-resent-${hour}-${deps.hasher(taskKey(link)).slice(0, 32)}`;
    const title = guestTaskTitles[purpose] ?? "";
    return [resentLinkMail({ id, publicUrl: deps.publicUrl, title, unsentCount }, link)];
  });
  const outgoing = (await Promise.all(mails)).flat();
  if (outgoing.length > 0) await deps.mailer.send(...outgoing);
}

const taskKey = ({ purpose, subjectId, personId, email }: Link): string =>
  `${purpose} ${subjectId} ${personId} ${email}`;
