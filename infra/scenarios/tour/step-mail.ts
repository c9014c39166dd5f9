import { createBrowser, stableId } from "../demo/browser.ts";
import { fetchEmailsTo, findLinkPath } from "../demo/mailbox.ts";
import { actors, type Progress, type StepName } from "./progress.ts";
import type { TourRun } from "./tour-run.ts";

const linkKinds = {
  "province-review": "review",
  "cluster-vote": "ballot",
  appraisal: "review",
  "council-vote": "ballot",
  decision: "sign",
} as const;

export type StepMail = {
  readonly id: string;
  readonly subject: string;
  readonly text: string;
  readonly at: string;
  readonly link: string | undefined;
};

/** The id of a vote covers the stage's start, because a returned dossier is voted on again. */
export const tourSessionId = (run: TourRun, step: StepName, since: string): string =>
  stableId("s", `${run.seasonId} ${step} ${since}`);

/** Finds the newest email that asks the visitor's person to do the current step. */
export async function findStepMail(
  baseUrl: string,
  run: TourRun,
  { step, nomination }: Progress,
): Promise<StepMail | undefined> {
  if (step === undefined || !nomination || nomination.state === "draft") return undefined;
  const mails = await fetchEmailsTo(baseUrl, actors[step], { limit: 100 });
  const kind = step === "submit" ? undefined : linkKinds[step];
  const isAbout = async ({ mailId = "", at, link }: StepMail & { readonly mailId?: string | undefined }) => {
    if (kind === undefined) return mailId.includes(run.nominationId) && at >= nomination.since;
    if (link === undefined) return false;
    // A reviewer has one email for all their dossiers.
    if (kind === "review") return true;
    if (kind === "ballot") return mailId.includes(tourSessionId(run, step, nomination.since));
    // Only its page tells whom a decision lists. That of a draft which was sent back lists nobody.
    return at >= nomination.since && listsOwnNomination(baseUrl, link, run);
  };
  for (const received of mails) {
    const mail = { ...received, link: kind && findLinkPath(received, kind) };
    if (await isAbout(mail)) return mail;
  }
  return undefined;
}

export async function listsOwnNomination(baseUrl: string, signingPath: string, run: TourRun): Promise<boolean> {
  const { links } = await createBrowser(baseUrl).open(signingPath);
  return links.some(({ href }) => href.endsWith(`/nominations/${run.nominationId}`));
}
