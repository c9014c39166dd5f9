import { signedInBrowser, pollUntil, createBrowser } from "../browser.ts";
import { waitForEmailedLink } from "../mailbox.ts";
import { saysOfficeWillSign } from "../page-wording.ts";
import { findProblems, refusalError } from "../refusals.ts";

/** Signs a decision through the link in the email that contains `searchText`. */
export const signByMail = async (baseUrl: string, address: string, searchText: string): Promise<void> =>
  signByLink(baseUrl, await waitForEmailedLink(baseUrl, address, "sign", searchText));

/** Signs the decision at a signing link. Does nothing if it is already signed. */
export async function signByLink(baseUrl: string, link: string): Promise<void> {
  const chairman = createBrowser(baseUrl);
  const page = await chairman.open(link);
  const isSignForm = ({ method, fields }: { readonly method: string; readonly fields: URLSearchParams }) =>
    method === "POST" && fields.has("nonce");
  if (!page.forms.some(isSignForm)) {
    if (page.status === 200 && findProblems(page).length > 0) throw refusalError("Signing the decision", page);
    return;
  }
  const signed = await chairman.send(page, isSignForm, { action: "sign" });
  if (signed.status >= 400) throw new Error(`Signing the decision failed: ${signed.text}`);
}

/** Whether the decision at a signing link is approved, and waits for the office to number and sign it. */
export async function isWaitingForOffice(baseUrl: string, link: string): Promise<boolean> {
  return saysOfficeWillSign(await createBrowser(baseUrl).open(link));
}

/** Drafts the decision, as the desk, for all nominations of a season and award that are awaiting one. */
export async function draftDecision(baseUrl: string, address: string, season: string, award: string): Promise<void> {
  const desk = await signedInBrowser(baseUrl, address);
  const isDraftForm = ({ fields }: { readonly fields: URLSearchParams }) =>
    fields.get("season") === season && fields.get("award") === award && fields.has("decision");
  const page = await pollUntil(`${award} waiting for a decision`, async () => {
    const decisions = await desk.open(`/decisions?season=${season}`);
    return decisions.forms.some(isDraftForm) ? decisions : undefined;
  });
  const drafted = await desk.send(page, isDraftForm);
  if (drafted.status >= 400) throw new Error(`Drafting the ${award} decision of ${season} failed: ${drafted.text}`);
}
