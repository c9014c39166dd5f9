import { tourPath } from "#infra/local/emulators/plain-page.ts";
import type { Host } from "#infra/local/host/host-types.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { createBrowser, pollUntil, signedInBrowser } from "../demo/browser.ts";
import { demoUsers } from "../demo/demo-users.ts";
import { fetchEmailsTo, findLinkPath } from "../demo/mailbox.ts";
import { crossCheckByMail } from "../demo/score.ts";
import { submitNomination } from "../demo/steps/nominate.ts";
import { reviewByLink } from "../demo/steps/reviews.ts";
import { draftDecision, isWaitingForOffice, signByLink } from "../demo/steps/sign.ts";
import { issueSubmissionByMail } from "../demo/steps/submission.ts";
import { castByLink, castByMail, closeSession, openSession } from "../demo/steps/vote.ts";
import { actors, type Progress, readProgress, type StepName, waitForNextStep } from "./progress.ts";
import { findStepMail, tourSessionId } from "./step-mail.ts";
import { completeTourDossier, correctTourDossier, draftTourDossier, sampleSlot } from "./tour-dossier.ts";
import { tourAward, tourNomineeId, type TourRun } from "./tour-run.ts";
import { closeTourSeason, findTourYear } from "./tour-season.ts";
import { notifyWinner } from "./winner-mail.ts";

/* Everything here goes through the product's own pages and emailed links, as other people would. */

const votes = {
  "cluster-vote": {
    body: "cluster",
    opener: demoUsers.voters["Gia Lai"],
    voters: Object.values(demoUsers.voters).filter((one) => one !== demoUsers.voters["Gia Lai"]),
  },
  "council-vote": { body: "council", opener: demoUsers.desk, voters: demoUsers.council },
} as const;

export const isVote = (step: StepName | undefined): step is keyof typeof votes => step !== undefined && step in votes;

/** Does what others do before the visitor's turn, and returns the page of the task. Idempotent. */
export async function prepareStep(host: Host, run: TourRun, progress: Progress): Promise<string | undefined> {
  const { step, nomination } = progress;
  if (step === undefined) return undefined;
  if (step === "submit" || !nomination) return prepareDossier(host, run, progress);

  if (step === "province-review") await crossCheckScores(host, run);
  if (step === "province-review" || step === "appraisal") return findReviewPath(host, run, progress, actors[step]);

  if (step === "cluster-vote") await issueProvinceSubmission(host, run);
  if (isVote(step)) await openVote(host, run, step, nomination.since);
  if (step === "decision") await redraftIfSentBack(host, run);
  return waitForStepLink(host, run, progress);
}

/** Drafts the dossier, or corrects a returned one. Returns the page on which the visitor continues. */
async function prepareDossier(host: Host, run: TourRun, { nomination }: Progress): Promise<string> {
  if (nomination?.state === "returned") {
    await correctTourDossier(host, run, nomination);
    return `/nominations/${run.nominationId}/submit`;
  }

  await draftTourDossier(host, run);
  return `/nominations/${run.nominationId}/files#${sampleSlot}`;
}

async function crossCheckScores(host: Host, run: TourRun): Promise<void> {
  // The request is found by the nomination's id, because every run has the same nominee.
  await crossCheckByMail(host.url, { id: tourNomineeId, name: run.nominationId, province: "Gia Lai" });
}

async function issueProvinceSubmission(host: Host, run: TourRun): Promise<void> {
  // Any number will do that no other run of this province has used.
  const number = String((Number.parseInt(run.seasonId.slice(-4), 16) % 9000) + 1000);
  const list = { alliance: "lien-minh-htx-gia-lai", season: run.seasonId };
  const submission = { number, signer: "Nguyễn Thị Phiếu", dossiers: 1, list };
  await issueSubmissionByMail(host.url, actors["province-review"], submission);
}

async function openVote(host: Host, run: TourRun, step: keyof typeof votes, since: string): Promise<void> {
  await openSession(host.url, {
    ...votes[step],
    season: run.seasonId,
    id: tourSessionId(run, step, since),
    title: `Bình xét Cờ thi đua năm ${await findTourYear(host, run)}`,
    candidates: ["Diên Hồng"],
    date: toLocalDate(new Date(host.clock.now() + 7 * 86_400_000).toISOString()),
    time: "17:00",
    note: "",
  });
}

function waitForStepLink(host: Host, run: TourRun, progress: Progress): Promise<string> {
  const { step } = progress;
  return pollUntil(`the email of ${step}`, async () => {
    const link = (await findStepMail(host.url, run, progress))?.link;
    if (link !== undefined) return link;

    await assertNotWithOffice(host, progress);
    // A decision that was just signed has no email left to wait for.
    const current = await readProgress(host.url, run);
    return current.step === step ? undefined : tourPath;
  });
}

/** The tour cannot play an office that signs by itself, and says so instead of waiting for it. */
async function assertNotWithOffice({ url }: Host, { step, nomination }: Progress): Promise<void> {
  if (step !== "decision" || !nomination) return;
  const mails = (await fetchEmailsTo(url, actors.decision)).filter(({ at }) => at >= nomination.since);
  const [link] = mails.flatMap((mail) => findLinkPath(mail, "sign") ?? []);
  if (link !== undefined && (await isWaitingForOffice(url, link)))
    throw new Error(`With SEAL_MODE=external, the office issues the approved decision. Sign in as ${demoUsers.desk}.`);
}

/** The desk drafts again after the chairman has sent a draft back. */
async function redraftIfSentBack(host: Host, run: TourRun): Promise<void> {
  const desk = await signedInBrowser(host.url, demoUsers.desk);
  const { forms } = await desk.open(`/decisions?season=${run.seasonId}`);
  if (forms.some(({ fields }) => fields.get("season") === run.seasonId && fields.has("before")))
    await draftDecision(host.url, demoUsers.desk, run.seasonId, tourAward);
}

/** A reviewer gets one email a day. If today's was sent before the dossier arrived, this requests another. */
async function findReviewPath(host: Host, run: TourRun, progress: Progress, reviewer: string) {
  await host.settled();
  const { at = "" } = (await findStepMail(host.url, run, progress)) ?? {};
  if (at < (progress.nomination?.since ?? "")) {
    const browser = await signedInBrowser(host.url, reviewer);
    const home = await browser.open("/");
    const signOut = home.forms.filter(({ action }) => action.endsWith("/sign-out"));
    const forms = signOut.map((form) => ({ ...form, action: `${host.url}/resend` }));
    await browser.send({ ...home, forms }, () => true, { task: "review" });
  }

  return pollUntil(`the review of ${reviewer}`, async () => {
    const { link } = (await findStepMail(host.url, run, progress)) ?? {};
    const list = link === undefined ? undefined : await createBrowser(host.url).open(link);
    const href = list?.links.find((one) => one.href.includes(`/${run.nominationId}/`))?.href;
    return href && new URL(href).pathname;
  });
}

/** Gives the sample answer in the visitor's place. */
export async function playStep(host: Host, run: TourRun, progress: Progress): Promise<void> {
  const { step, nomination } = progress;
  const path = await prepareStep(host, run, progress);
  if (step === undefined || path === undefined || path === tourPath) return;

  if (step === "submit") {
    const which = nomination?.state === "returned" ? "again" : "first";
    if (which === "first") await completeTourDossier(host, run);
    await submitNomination(host.url, run.nominationId, actors.submit, which);
  } else if (step === "decision") await signByLink(host.url, path);
  else if (isVote(step)) await castByLink(host.url, path, () => "agree");
  else await reviewByLink(host.url, path, { answer: "approve" });

  await finishStep(host, run, progress);
}

/**
 * After the visitor's answer: the other members vote, and the next step is made ready. They follow a return, because one
 * ballot alone returns nothing. Otherwise they agree.
 */
export async function finishStep(host: Host, run: TourRun, progress: Progress, returnReason?: string): Promise<void> {
  const { step, nomination } = progress;
  if (step === undefined) return;
  await assertNotWithOffice(host, progress);
  if (step === "submit") await closeTourSeason(host, run);

  if (isVote(step) && nomination && (await readProgress(host.url, run)).step === step) {
    const { opener, voters } = votes[step];
    const id = tourSessionId(run, step, nomination.since);
    const others = voters.filter((voter) => voter !== actors[step]);
    const choice = returnReason === undefined ? "agree" : { returnReason };
    await Promise.all(others.map((voter) => castByMail(host.url, voter, id, () => choice)));
    await closeSession(host.url, opener, id);
  }

  const next = await waitForNextStep(host.url, run, step);
  if (next.step === undefined) await notifyWinner(host, next);
  else if (next.step !== "submit") await prepareStep(host, run, next);
}
