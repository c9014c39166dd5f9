import { cast } from "./cast.ts";
import { linkMailedTo } from "./mailbox.ts";
import type { NomineeFacts } from "./nominees.ts";
import { signedIn, type Visitor, visitor } from "./visitor.ts";

/** The desk opens the registration that the page suggests, which mails each alliance a link. */
export const openRegistration = async (home: string): Promise<void> => {
  const desk = await signedIn(home, cast.desk);
  const page = await desk.open("/campaigns/new");
  const opened = await desk.send(page, ({ action }) => action.endsWith("/campaigns/new"));
  if (opened.status >= 400) throw new Error(`not opened: ${opened.text}`);
};

/** An alliance signs its pledge for a year by the mailed link. */
export const pledgeByMail = async (
  home: string,
  address: string,
  year: number,
  figures: readonly string[],
): Promise<void> => {
  const link = await linkMailedTo(home, address, "pledge", `thi đua năm ${year}`);
  await pledge(visitor(home), link, "Chủ tịch", figures);
};

/** A cooperative signs its own, where its page invites it to. */
export const pledgeSignedIn = async (
  home: string,
  { id, contact }: NomineeFacts,
  figures: readonly string[],
): Promise<void> => {
  const officer = await signedIn(home, contact.email);
  const { links } = await officer.open("/nominations");
  const invitation = links.find(({ href }) => href.endsWith(`/units/${id}`));
  if (!invitation) throw new Error(`nobody invited ${id}`);
  await pledge(officer, invitation.href, "Giám đốc", figures);
};

/** Signs with figures for the first targets; what is signed shows no form. */
const pledge = async (
  unit: Visitor,
  path: string,
  position: string,
  figures: readonly string[],
) => {
  const page = await unit.open(path);
  const form = ({ fields }: { readonly fields: URLSearchParams }) => fields.has("position");
  if (!page.forms.some(form)) return;
  const signed = await unit.send(page, form, {
    titles: "FLAG_VCA",
    position,
    ...Object.fromEntries(figures.map((figure, at) => [`figure-${at}`, figure])),
  });
  if (signed.status >= 400) throw new Error(`not signed: ${signed.text}`);
};
