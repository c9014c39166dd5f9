import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { makeBackup } from "#infra/local/host/backup/make-backup.ts";
import { replaceArgument, restoreBackup } from "#infra/local/host/backup/restore-backup.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { startHost, type Host } from "#infra/local/host/host.ts";
import { createBrowser, pollUntil } from "../../demo/browser.ts";
import { demoReviewerFor, demoUsers } from "../../demo/demo-users.ts";
import { buildNominationInput, readDemoNominees } from "../../demo/nominees.ts";
import { readSampleDossier } from "../../demo/sample-documents.ts";
import { completeDossier, draftNomination, submitNomination } from "../../demo/steps/nominate.ts";
import { reviewByMail } from "../../demo/steps/reviews.ts";
import { draftDecision, signByMail } from "../../demo/steps/sign.ts";
import { ensure, type DisruptionKind } from "../disruption.ts";
import { only } from "../scenes.ts";
import { findOnDesk, listFiredAlarms } from "./naming.ts";
import { bystander, remindReviewer, requestPage } from "./user-actions.ts";

/* Both disruptions work on a copy beside the season's folder, so the season's checks stay the same. */

const dayMs = 86_400_000;

async function restoreCopy({ folder }: Host, name: string): Promise<string> {
  const copy = `${folder}-${name}`;
  await makeBackup(folder, `${copy}-backup`, {});
  await restoreBackup(`${copy}-backup`, copy, undefined);
  return copy;
}

async function startCopy(dataDir: string): Promise<Host & AsyncDisposable> {
  const host = await startHost({ dataDir, port: 0, env: {} });
  return { ...host, [Symbol.asyncDispose]: host.close };
}

const findRestoreNotices = async (copy: Host): Promise<string[]> => [
  ...listFiredAlarms(copy, "SendingHeld"),
  ...(await findOnDesk(copy, "bản sao khôi phục")),
];

/** A trial restore runs for a day with waiting dossiers, a reminder and a sign-in request. */
const trialRestore: DisruptionKind = {
  service: "backup",
  what: "trial-restore",
  timing: "before",
  fitsScene: only("provinceReviews"),
  play: async ({ disrupted: { host } }) => {
    const folder = await restoreCopy(host, "trial");
    const before = host.mailbox?.size() ?? 0;
    await using copy = await startCopy(folder);
    await copy.clock.advance(dayMs);
    await remindReviewer(copy, "Gia Lai");
    await requestPage(copy, "/sign-in", { email: bystander });
    await copy.clock.advance(3 * 3_600_000);
    const sent = (copy.mailbox?.size() ?? 0) - before;
    ensure(sent <= 0, `the copy sent ${sent} emails`);
    const hasQueuedMail = listFiredAlarms(copy, "OldestUnsentMailAge").length > 0;
    ensure(hasQueuedMail, "the copy did not keep its emails");
    return await findRestoreNotices(copy);
  },
};

const laterAwardee = "Siu Sau";

/** Carries one person's nomination from the draft to a signed decision. */
async function issueAnotherDecision(host: Host): Promise<void> {
  const [unit, season, award] = ["htx-nam-yang", "dot-xuat-2022", "MERIT_CHAIR"] as const;
  const nominee = readDemoNominees().find(({ id }) => id === unit);
  if (!nominee) throw new Error(`The demo has no nominee ${unit}`);
  const input = {
    ...buildNominationInput(nominee, season, award, readSampleDossier(unit, award)),
    name: laterAwardee,
    person: { name: laterAwardee, position: "Giám đốc" },
  };
  const { url } = host;
  const id = await draftNomination(url, input);
  await completeDossier(url, id, input);
  await submitNomination(url, id, input.officer);
  await reviewByMail(url, demoReviewerFor(nominee.province), laterAwardee, { answer: "approve" });
  await reviewByMail(url, demoUsers.desk, laterAwardee, { answer: "approve", score: "92" });
  await draftDecision(url, demoUsers.desk, season, award);
  await signByMail(url, demoUsers.chairman, "Bằng khen của Chủ tịch");
  await host.settled();
}

/** The tables go back to before the season. The next decision must not take its number. */
const tablesRestored: DisruptionKind = {
  service: "backup",
  what: "tables-restored",
  timing: "last",
  prepare: async ({ host }) => {
    await makeBackup(host.folder, `${host.folder}-early-backup`, {});
  },
  play: async ({ disrupted: { host } }) => {
    const folder = await restoreCopy(host, "rolled-back");
    await restoreBackup(`${host.folder}-early-backup`, folder, replaceArgument);
    // A restore does not turn time back.
    copyFileSync(join(host.folder, "clock.txt"), join(folder, "clock.txt"));
    await using copy = await startCopy(folder);
    const namedBy = await findRestoreNotices(copy);
    writeSendingState(folder, "declared");
    await pollUntil(
      "the copy to go live",
      async () => (await findOnDesk(copy, "bản sao khôi phục")).length === 0 || undefined,
      500,
    );
    await issueAnotherDecision(copy);
    const readDecision = async (number: number) => (await createBrowser(copy.url).open(`/verify/${number}/2022`)).text;
    const [first, second] = [await readDecision(1), await readDecision(2)];
    ensure(second.includes(laterAwardee), "the next decision did not get number 2");
    const isGenuine = first.includes("do Liên minh HTX Việt Nam ban hành");
    ensure(isGenuine && !first.includes(laterAwardee), "decision 1 no longer reads as genuine");
    return namedBy;
  },
};

export const restoreDisruptions: readonly DisruptionKind[] = [trialRestore, tablesRestored];
