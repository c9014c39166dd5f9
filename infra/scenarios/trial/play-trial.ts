import { createHash } from "node:crypto";
import * as z from "zod";
import type { DeployedTrial } from "#infra/aws/trial/deployed-trial.ts";
import { routes } from "#schemas/routes/routes.ts";
import { simulatorDomain } from "#schemas/runtime/trial.ts";
import { createBrowser, pollUntil, signedInBrowser } from "../demo/browser.ts";
import { waitForPublishedDecision } from "../demo/collect-output.ts";
import { findLinkPath } from "../demo/mailbox.ts";
import { markAsCorrected, requiredSampleDocuments } from "../demo/sample-documents.ts";
import {
  draftNomination,
  replaceFile,
  submitNomination,
  uploadFiles,
  waitForFileChecks,
} from "../demo/steps/nominate.ts";
import { signByLink } from "../demo/steps/sign.ts";
import { drawSubmission, sendAsScan } from "../demo/steps/submission.ts";
import { castByLink, type ChooseVote, closeSession, openSession, type SessionPlan } from "../demo/steps/vote.ts";
import { resendUnscannedFiles } from "./resend-uploads.ts";
import type { RunStep } from "./run-step.ts";
import {
  approveFromHome,
  pollIntervalMs,
  requestCode,
  signInByCode,
  waitForLink,
  waitForMail,
  waitForReviewTask,
} from "./trial-people.ts";
import { trialCouncil, type TrialPlan, trialStaff } from "./trial-registry.ts";

export type TrialRun = { readonly trial: DeployedTrial; readonly plan: TrialPlan; readonly step: RunStep };

const award = "FLAG_VCA";
const { desk, chairman } = trialStaff;
const council = { body: "council", opener: desk.email } as const;

/** The functions that hold a vote, and those that act on its result. A failed step names their logs. */
const voting = ["OpenStage", "RunDeskActions", "InviteVoters", "CastBallot", "RunSessions"] as const;
const counting = ["TallySession", "AnnounceResult", "OpenStage"] as const;

/** GuardDuty promises no time for a scan, and a failed check is retried after five minutes. */
const scanWait = { intervalMs: 2_000, timeoutMs: 15 * 60_000 };
const firstScanWait = { ...scanWait, timeoutMs: 2 * 60_000 };
const workflowStartMs = 60_000;

const NominationState = z.object({ state: z.string() });

/** Carries one flag nomination from its draft, through a return by the council, to `/verify`, and returns the decision. */
export async function playTrial(
  run: TrialRun,
  { closingMs }: { readonly closingMs?: number } = {},
): Promise<{ id: string; path: string; pdf: Uint8Array }> {
  await prepareSeason(run);
  const id = await submitDossier(run);
  await passProvince(run, id);
  await passClusterAndDesk(run, id);
  await returnAndResubmit(run, id);
  await run.step("Council votes", voting, () => vote(run, council, trialCouncil));

  const path = await issueDecision(run);
  // The decision is published even if the nomination's workflow fails in its last state, and the sweep would hide that.
  await run.step("Close the dossier", ["PublishDecision", "CloseNomination"], () =>
    waitUntilClosed(run, id, closingMs),
  );
  const pdf = await run.step("Check it at /verify", ["VerifyDecisions"], () => verify(run, path));
  return { id, path, pdf };
}

async function prepareSeason({ trial, plan, step }: TrialRun): Promise<void> {
  const { officer, reviewer, leader } = plan;
  await step("Load the season", ["LoadRegistry"], () => trial.invoke("LoadRegistry", plan.registry));
  await step("Sign in by emailed code", ["SignIn"], async () => {
    for (const { email } of [officer, reviewer, leader, desk]) await signInByCode(trial, email);
  });
}

async function submitDossier({ trial: { url }, plan, step }: TrialRun): Promise<string> {
  const officer = plan.officer.email;
  const files = requiredSampleDocuments(award);
  const id = await step("Write the dossier", ["EditNominations"], () =>
    draftNomination(url, {
      name: plan.unit.name,
      officer,
      season: plan.seasonId,
      award,
      achievements: "Hoàn thành các chỉ tiêu thi đua trong năm (số liệu mẫu).",
      earlierAwards: "",
      merit: "Tạo việc làm ổn định cho thành viên",
      files,
    }),
  );

  await step("Upload the papers", ["ReceiveFiles"], () => uploadFiles(url, id, officer, files));
  await step("Scan the papers", ["CheckFile"], async () => {
    await resendUnscannedFiles(url, id, officer, files, firstScanWait);
    await waitForFileChecks(url, id, officer, files, scanWait);
  });
  await step("Submit the dossier", ["EditNominations"], () => submitNomination(url, id, officer));
  return id;
}

async function passProvince({ trial, plan, step }: TrialRun, id: string): Promise<void> {
  const { reviewer, leader, seasonId } = plan;

  // Submitting succeeds even if Step Functions refuses, because the sweep would start the workflow.
  await step("Start the workflow", ["EditNominations", "OpenStage"], () =>
    waitForReviewTask(trial.url, reviewer.email, workflowStartMs),
  );
  await step("Province reviews", ["EditNominations"], () => approveFromHome(trial, reviewer.email, id));
  await step("Province sends its submission", ["ManageReports", "CheckFile"], async () => {
    const browser = await signedInBrowser(trial.url, reviewer.email);
    const path = `/submissions?alliance=${reviewer.organisationId}&season=${seasonId}`;
    const input = { number: "101", signer: leader.name, dossiers: 1 };
    await sendAsScan(browser, await drawSubmission(browser, path, input), scanWait);
  });
}

async function passClusterAndDesk(run: TrialRun, id: string): Promise<void> {
  const { trial, plan, step } = run;
  const cluster = { body: "cluster", opener: plan.leader.email } as const;
  await step("Cluster votes", voting, () => vote(run, cluster, plan.voters));
  await step("Desk appraises", [...counting, "EditNominations"], () => approveFromHome(trial, desk.email, id));
}

async function returnAndResubmit(run: TrialRun, id: string): Promise<void> {
  const { trial, plan, step } = run;
  const { officer } = plan;

  const returnReason = `Biên bản bình xét chưa có chữ ký (chạy thử ${plan.code}).`;
  await step("Council returns the dossier", voting, () => vote(run, council, trialCouncil, { returnReason }));
  await step("Tell the unit", ["TallySession", "AnnounceResult", "AwaitRevision"], () =>
    waitForMail(trial, officer.email, ({ text }) =>
      text.replaceAll(/\s+/gu, " ").includes(returnReason) ? text : undefined,
    ),
  );

  await step("Replace the minutes", ["ReceiveFiles", "CheckFile"], () => replaceMinutes(run, id));
  await step("Submit it again", ["EditNominations"], () =>
    submitNomination(trial.url, id, officer.email, "again", "Đã thay biên bản có chữ ký."),
  );
}

/** Returns the path of the decision's public page. */
async function issueDecision({ trial, plan, step }: TrialRun): Promise<string> {
  const { seasonId, unit } = plan;
  const link = await step("Draft the decision", [...counting, "DraftDecisions", "RequestSignature"], () =>
    waitForLink(trial, chairman.email, "sign", unit.name),
  );
  await step("Chairman signs", ["SignDecision"], () => signByLink(trial.url, link));

  const { path } = await step("Issue the decision", ["IssueDecision", "PublishDecision"], () =>
    waitForPublishedDecision(trial.url, desk.email, seasonId),
  );
  return path;
}

async function waitUntilClosed({ trial, plan }: TrialRun, id: string, timeoutMs?: number): Promise<void> {
  const officer = await signedInBrowser(trial.url, plan.officer.email);
  const check = async () => {
    const { status, html } = await officer.open(`${routes.api()}/nominations/${id}`);
    if (status !== 200) throw new Error(`Reading ${id} returned ${status}: ${html}`);
    return NominationState.parse(JSON.parse(html)).state === "closed" || undefined;
  };
  await pollUntil(`${id} to be closed`, check, pollIntervalMs, timeoutMs);
}

async function replaceMinutes({ trial: { url }, plan: { officer } }: TrialRun, id: string): Promise<void> {
  const minutes = requiredSampleDocuments(award).filter(({ slot }) => slot === "minutes");
  const signed = await Promise.all(minutes.map(markAsCorrected));
  for (const file of signed) await replaceFile(url, id, officer.email, file);
  await waitForFileChecks(url, id, officer.email, signed, scanWait);
}

async function vote(
  { trial, plan }: TrialRun,
  session: Pick<SessionPlan, "body" | "opener">,
  voters: readonly { readonly email: string }[],
  choice: ReturnType<ChooseVote> = "agree",
): Promise<void> {
  // A session's id derives from its title.
  const title = `Bình xét Cờ thi đua${choice === "agree" ? "" : " lần đầu"} (chạy thử ${plan.code})`;
  const id = await openSession(trial.url, {
    ...session,
    season: plan.seasonId,
    title,
    candidates: [plan.unit.name],
    date: plan.closes,
    time: "17:00",
    note: "",
  });

  for (const { email } of voters) {
    // The first vote's link also names the nominee and the second vote, so only the email tells them apart.
    const link = await waitForMail(trial, email, (mail) =>
      mail.subject.includes(title) ? findLinkPath(mail, "ballot") : undefined,
    );
    await castByLink(trial.url, link, () => choice);
  }
  await closeSession(trial.url, session.opener, id);
}

async function verify({ trial, plan }: TrialRun, path: string): Promise<Uint8Array> {
  const visitor = createBrowser(trial.url);
  const { html, text } = await visitor.open(path);
  const pdf = await visitor.download(`${path}/decision.pdf`);
  if (!text.includes(plan.unit.name)) throw new Error(`${path} does not name the awardee: ${text}`);
  if (!html.includes(createHash("sha256").update(pdf).digest("hex")))
    throw new Error(`The PDF does not have the hash that ${path} shows`);
  return pdf;
}

/** Has the product email SES's mailbox simulator. An unregistered recipient is named by its address. */
export async function checkSes({ trial, plan, step }: TrialRun): Promise<void> {
  const addressOf = (outcome: string) => `${outcome}+${plan.code}@${simulatorDomain}`;
  const send = (outcome: string) => requestCode(createBrowser(trial.url), addressOf(outcome));
  await step("SES delivers to its simulator", ["SignIn"], () => send("success"));
  await step("SES reports a bounce", ["RecordBounce"], async () => {
    await send("bounce");
    const check = async () => {
      const bounced = await trial.listBounced();
      if (bounced.includes(addressOf("success"))) throw new Error("SES did not deliver the first email");
      return bounced.includes(addressOf("bounce")) || undefined;
    };
    await pollUntil("the bounce to be recorded", check, pollIntervalMs);
  });
}
