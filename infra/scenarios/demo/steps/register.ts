import { signedInBrowser, type SimulatedBrowser, createBrowser } from "../browser.ts";
import { demoUsers } from "../demo-users.ts";
import { waitForEmailedLink } from "../mailbox.ts";
import type { DemoNominee } from "../nominees.ts";

/** Opens the suggested registration campaign as the desk, which emails each alliance a link. */
export async function openRegistration(baseUrl: string, email: string = demoUsers.desk): Promise<void> {
  const desk = await signedInBrowser(baseUrl, email);
  const page = await desk.open("/campaigns/new");
  const opened = await desk.send(page, ({ action }) => action.endsWith("/campaigns/new"));
  if (opened.status >= 400) throw new Error(`Opening the registration failed: ${opened.text}`);
}

/** Signs an alliance's pledge for a year through its emailed link. */
export async function pledgeByMail(
  baseUrl: string,
  address: string,
  year: number,
  figures: readonly string[],
): Promise<void> {
  const link = await waitForEmailedLink(baseUrl, address, "pledge", `thi đua năm ${year}`);
  await signPledge(createBrowser(baseUrl), link, "Chủ tịch", figures);
}

/** Signs a cooperative's pledge through the invitation on its officer's nominations page. */
export async function signPledgeAsOfficer(
  baseUrl: string,
  { id, contact }: DemoNominee,
  figures: readonly string[],
): Promise<void> {
  const officer = await signedInBrowser(baseUrl, contact.email);
  const { links } = await officer.open("/nominations");
  const invitation = links.find(({ href }) => href.endsWith(`/units/${id}`));
  if (!invitation) throw new Error(`Unit ${id} has no invitation to pledge`);
  await signPledge(officer, invitation.href, "Giám đốc", figures);
}

/** Signs a pledge with `figures` as its first targets. Does nothing if it is already signed. */
async function signPledge(unit: SimulatedBrowser, path: string, position: string, figures: readonly string[]) {
  const page = await unit.open(path);
  const form = ({ fields }: { readonly fields: URLSearchParams }) => fields.has("position");
  if (!page.forms.some(form)) return;
  const signed = await unit.send(page, form, {
    titles: "FLAG_VCA",
    position,
    ...Object.fromEntries(figures.map((figure, index) => [`figure-${index}`, figure])),
  });
  if (signed.status >= 400) throw new Error(`Signing the pledge failed: ${signed.text}`);
}
