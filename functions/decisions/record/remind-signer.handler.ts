import * as providers from "#functions/adapters/providers.ts";
import { isBeingProofread, loadProofreading } from "#functions/nominations/turn/proofreading.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { latestMailPerRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Decision } from "#schemas/decision.ts";
import { hasMailFailed } from "#schemas/messaging/mail.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findHeldSince, listRemindersOfSigners } from "#schemas/rules/deadline.rules.ts";
import { loadEligibleSigners, buildSignatureRequestMails } from "../sign/ask-signer.ts";
import { findSignerReminderRefusal, type SignerReminderRefusal } from "../sign/signature-work.rules.ts";
import { loadDecision } from "./find-decision.ts";
import { hasBlockedAwardee } from "./listed-nominations.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

const remedyOutcomes = {
  asked: "reminded",
  reminded: "reminded",
  before: "remindedToday",
  changed: "changed",
  enough: "enough",
  onHold: "decisionOnHold",
  unheld: "unheld",
} as const;

/**
 * Sends the chairman a signing reminder, within the limit and at most once a day unless an email failed. The reminder
 * is saved before sending, on condition that the decision is unchanged since the form was shown. During the
 * proofreading it is his first request, which ends the proofreading and does not count as a reminder.
 */
export async function remindSigner(
  deps: DepsFrom<typeof dependencies>,
  { params, form, pageContext }: Pick<SignedInRequest<{ id: string }>, "params" | "form" | "pageContext">,
): Promise<Reply> {
  const decision = await loadDecision(deps, params.id);
  const redirectWith = (notice: SignerReminderRefusal | "asked" | "reminded") =>
    seeOther(findRemedyReturn(pageContext, remedyOutcomes[notice]) ?? `${routes.decision(decision.id)}?said=${notice}`);
  const { version } = decision;
  if (form.get("form") !== String(version)) return redirectWith("changed");

  const now = deps.clock.now();
  const { eligible } = await loadEligibleSigners(deps, decision);
  const signerIds = eligible.map(({ person }) => person.id);
  const heldSince = findHeldSince(eligible.map(({ role }) => role.from));
  const hasFailedMail = await loadHasFailedMail(deps, decision, signerIds);
  const isBlocked = await hasBlockedAwardee(deps, decision);
  const signer = { signerIds, heldSince, hasFailedMail, isBlocked };
  const refusal = findSignerReminderRefusal(decision, signer, now);
  if (refusal) return redirectWith(refusal);

  const isFirstRequest = isBeingProofread(await loadProofreading(deps, decision));
  const mails = await buildSignatureRequestMails(deps, decision, !isFirstRequest, `m${version}`);
  // A reminder that replaces a failed one does not count again.
  const earlier = listRemindersOfSigners(decision, signerIds);
  const reminderTimes = isFirstRequest ? [] : [...(hasFailedMail ? earlier.slice(0, -1) : earlier), now];
  const reminded = { ...decision, remindedAt: now, reminderTimes, remindedIds: signerIds };
  const isSaved = await tryWrite(deps.decisions.save(reminded, mails));
  if (!isSaved) return redirectWith("changed");

  await deps.mailer.sendQueued(...mails);
  return redirectWith(isFirstRequest ? "asked" : "reminded");
}

/** The board also counts a failed digest, which is recorded under its recipient. */
async function loadHasFailedMail(
  { clock, mailRecords }: Pick<Deps, "clock" | "mailRecords">,
  { id }: Decision,
  signers: readonly string[],
): Promise<boolean> {
  const [own, undelivered] = await Promise.all([
    mailRecords.listBySubject(id),
    mailRecords.listUndelivered(clock.now()),
  ]);
  const mails = [...latestMailPerRecipient(own), ...signers.flatMap((signer) => undelivered.get(signer) ?? [])];
  return mails.some((mail) => hasMailFailed(mail) && signers.includes(mail.personId));
}

export const handler = page({
  name: "remind-signer",
  for: audiences.desk,
  run: inject(dependencies, remindSigner),
});
