import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
import { summarise } from "../forms/page.ts";
import { openHome } from "../moves/home.ts";
import { findByAddress } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import { isLeftOut, needsLink, routeOf } from "../world/routes.ts";
import type { Email, World } from "../world/world.ts";
import { findFlaw } from "./texts.ts";

/** The notice of the change, and codes and an objector's answer, which go to whatever address was typed. */
const allowedToFormerAddress = /^(seat-changed|objection-answered)$|-code$/;

/** Returns a function that reads the new emails into the world, and checks each. */
export function watchEmails(world: World) {
  const formerAddresses = new Set<string>();
  const seen = new Set<string>();
  const successorsWithoutVote = new Set<string>();
  let knownSize = 0;

  const readNew = async (): Promise<Email[]> => {
    const mailbox = world.host.mailbox!;
    const limit = mailbox.size() - knownSize;
    knownSize += limit;
    const mails = limit === 0 ? [] : await mailbox.list({ limit });
    const order = ({ to, subject }: Email) => `${to} ${subject}`;
    return mails
      .filter(({ id }) => !seen.has(id) && seen.add(id))
      .toReversed()
      .map(({ to, subject, text, at }) => ({
        to,
        subject,
        text,
        at,
        links: readLinks(world, text),
      }))
      .sort((one, other) => order(one).localeCompare(order(other)));
  };

  return async (changes: readonly Change[]): Promise<Email[]> => {
    for (const { kind, before, after } of changes)
      if (kind === "person" && before && before.email !== after.email) formerAddresses.add(before.email);
    const emails = await readNew();
    world.emails.push(...emails);
    for (const email of emails) {
      const { to, subject } = email;
      const kind = world.records.all("mail").find((mail) => mail.subject === subject)?.kind ?? "";
      const flaw = findFlaw(`${subject} ${email.text}`);
      if (flaw !== undefined) world.fail("texts are whole", kind, `“${subject}” says “${flaw}”`);
      if (isPlaceholderAddress(to))
        world.fail("no email to a former address", `${kind} placeholder`, `“${subject}” to ${to} reaches nobody`);
      const isFormer = formerAddresses.has(to) && !findByAddress(world, to);
      if (isFormer && !allowedToFormerAddress.test(kind))
        world.fail("no email to a former address", kind, `“${subject}” went to ${to}`);
      if (!isFormer) await checkLinks(world, email, kind);
      // Reminders also go to a successor whose seat has voted, or they would reveal that it has.
      if (email.text.includes("/ballot/")) successorsWithoutVote.delete(to);
      else if (kind === "seat-passed") successorsWithoutVote.add(to);
      if (kind !== "ballot-reminder" || !successorsWithoutVote.has(to)) await checkReminder(world, email, kind);
    }
    return emails;
  };
}

function readLinks({ host }: World, text: string): Email["links"] {
  const urls = new Set(text.match(/https?:\/\/[^\s<>)]*[^\s<>).,]/g));
  return [...urls]
    .map((url) => new URL(url))
    .filter(({ origin, pathname }) => origin === host.url && !isLeftOut(pathname))
    .filter(({ pathname }) => pathname !== "/privacy")
    .map(({ pathname, search }) => ({ path: pathname + search, route: routeOf(pathname) }));
}

async function checkLinks(world: World, { to, subject, links }: Email, kind: string) {
  for (const { path, route } of links) {
    const person = needsLink(route) ? undefined : findByAddress(world, to);
    const signedIn = person && (await world.browsers.signIn(person));
    const page = await (signedIn ?? world.browsers.anonymous()).open(path);
    if (page.status < 400) continue;
    world.fail(
      "emailed links work",
      `${kind} ${route} ${page.status}`,
      `${path} in “${subject}” to ${to} answers ${page.status} “${summarise(page)}”`,
    );
  }
}

/** A person who is reminded of work has a task on their home page. */
async function checkReminder(world: World, { to, subject, text }: Email, kind: string) {
  const isReminder =
    /^(draft-|ballot-)?reminder$/.test(kind) || /^(Hơn )?\d+ (việc cần làm|hồ sơ chờ ý kiến)/mu.test(text);
  const person = isReminder ? findByAddress(world, to) : undefined;
  const browser = person && (await world.browsers.signIn(person));
  if (browser && (await openHome(world, browser)).tasks.length === 0)
    world.fail("tasks open", `reminded by ${kind}`, `${to} got “${subject}”, but has no task`);
}
