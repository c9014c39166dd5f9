import { grantVoidedMail } from "#functions/nominations/dossier/notices.mails.ts";
import { buildAuthorNotices } from "#functions/nominations/dossier/recipients.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { listGrantedEntries } from "#schemas/submissions/submission-answer.ts";

type VoidDeps = Pick<
  Deps,
  "clock" | "earlierAwards" | "mailer" | "nominations" | "publicUrl" | "registry" | "submissions"
>;

/** Marks the nomination whose recorded grant was refused or withdrawn, and tells its authors. Idempotent. */
export async function markVoidedGrant(deps: VoidDeps, entry: EarlierAward): Promise<void> {
  const voided = entry.withdrawn ?? entry.answered;
  if (!entry.source || !isVoided(entry) || !voided) return;

  const { submissionId } = entry.source;
  const nominationId = await findGrantedNominationId(deps, entry.id, entry.source);
  if (nominationId === undefined) return;

  await retryOnConflict(async () => {
    const before = await deps.nominations.find(nominationId);
    if (before?.provinceSubmission?.id !== submissionId || before.voidedGrantId) return;
    // Read after the nomination, whose version then guards against a correction in between.
    if ((await deps.earlierAwards.find(entry.id))?.replacedBy !== undefined) return;

    const act = { ...voided, name: voided.by.name };
    const mails = await buildAuthorNotices(deps, before, voided.by.id, (to) => grantVoidedMail(to, entry.id, act));
    await saveEdit(deps, { before, after: { ...before, voidedGrantId: entry.id }, events: [], mails });
    await deps.mailer.sendQueued(...mails);
  });
}

async function findGrantedNominationId(
  { submissions }: VoidDeps,
  entryId: string,
  { submissionId, answerId }: NonNullable<EarlierAward["source"]>,
): Promise<string | undefined> {
  const [submission, answer] = await Promise.all([
    submissions.find(submissionId),
    submissions.findAnswer(submissionId, answerId),
  ]);
  if (!submission || !answer) return undefined;

  return listGrantedEntries(submission, answer).find(({ id }) => id === entryId)?.nominationId;
}

export async function finishVoidedGrant(deps: VoidDeps, entryId: string): Promise<void> {
  const entry = await deps.earlierAwards.find(entryId);
  if (entry) await markVoidedGrant(deps, entry);
}
