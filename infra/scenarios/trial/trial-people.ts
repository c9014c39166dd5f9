import type { DeployedTrial, TrialMail } from "#infra/aws/trial/deployed-trial.ts";
import type { LinkPurpose } from "#schemas/auth/link.ts";
import {
  type BrowserPage,
  createBrowser,
  type Form,
  pollUntil,
  postsTo,
  rememberBrowser,
  signedInBrowser,
  type SimulatedBrowser,
} from "../demo/browser.ts";
import { findLinkPath } from "../demo/mailbox.ts";
import { saysReviewIsAnswered } from "../demo/page-wording.ts";
import { reviewByLink } from "../demo/steps/reviews.ts";

export const pollIntervalMs = 500;

/** More than one step sends to one person. */
const recentMails = 5;

/** Waits until `pick` finds something in one of an address's latest emails. */
export function waitForMail(
  trial: DeployedTrial,
  address: string,
  pick: (mail: TrialMail) => Promise<string | undefined> | string | undefined,
): Promise<string> {
  const check = async () => {
    for (const mail of await trial.readMails(recentMails, address)) {
      const found = await pick(mail);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return pollUntil(`an email to ${address}`, check, pollIntervalMs);
}

/** Waits for an emailed link whose page names the nominee, and so belongs to this run. */
export function waitForLink(
  trial: DeployedTrial,
  address: string,
  kind: LinkPurpose,
  nominee: string,
): Promise<string> {
  return waitForMail(trial, address, async (mail) => {
    const link = findLinkPath(mail, kind);
    if (link === undefined) return undefined;
    return (await createBrowser(trial.url).open(link)).text.includes(nominee) ? link : undefined;
  });
}

/** The page succeeds only once the mail transport has accepted the email. */
export async function requestCode(browser: SimulatedBrowser, email: string): Promise<BrowserPage> {
  const page = await browser.send(await browser.open("/sign-in"), postsTo("/sign-in"), { email });
  if (page.status !== 200) throw new Error(`Asking for the code of ${email} returned ${page.status}: ${page.text}`);
  return page;
}

/** Signs in, so that the demo's drivers act as this person. */
export async function signInByCode(trial: DeployedTrial, email: string): Promise<void> {
  const browser = createBrowser(trial.url);
  const page = await requestCode(browser, email);
  const code = await waitForMail(trial, email, ({ text }) => /code=(\d{4}-\d{4})/u.exec(text)?.[1]);
  const home = await browser.send(page, postsTo("/sign-in/code"), { code });
  if (home.status !== 200) throw new Error(`Entering the code of ${email} returned ${home.status}: ${home.text}`);
  rememberBrowser(trial.url, email, browser);
}

const isReviewTask = ({ fields }: Form) => fields.get("task") === "review";

/** Returns the home page once it has a review. */
export async function waitForReviewTask(url: string, email: string, timeoutMs?: number): Promise<BrowserPage> {
  const browser = await signedInBrowser(url, email);
  const check = async () => {
    const home = await browser.open("/");
    return home.forms.some(isReviewTask) ? home : undefined;
  };
  return pollUntil(`the review on the home page of ${email}`, check, pollIntervalMs, timeoutMs);
}

/** Opens the review from the home page, because the emailed digest waits for working hours. */
export async function approveFromHome({ url }: DeployedTrial, email: string, id: string): Promise<void> {
  const browser = await signedInBrowser(url, email);
  const oldest = await browser.send(await waitForReviewTask(url, email), isReviewTask);

  // The task opens the oldest dossier, which may be that of a run that failed.
  const listPath = /\/review\/[^/]+/u.exec(oldest.url)?.[0];
  if (listPath === undefined) throw new Error(`Opening the review failed: ${oldest.text}`);
  const { href } = await pollUntil(
    `${id} among the reviews of ${email}`,
    async () => (await browser.open(listPath)).links.find((link) => link.href.includes(`/${id}/`)),
    pollIntervalMs,
  );

  const answered = await reviewByLink(url, href, {
    answer: "approve",
    extraFields: ({ fields }) => (fields.has("score") ? { score: "92" } : {}),
  });
  if (!saysReviewIsAnswered(answered)) throw new Error(`The review was not recorded: ${answered.text}`);
}
