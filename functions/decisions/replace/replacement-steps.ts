import type { Deps } from "#functions/ports/deps.ts";
import type { ReplacementProgress, SignedCopies } from "#schemas/documents/copy-replacement.ts";
import type { SignedCopy } from "#schemas/documents/external-signing.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { loadSignedCopies } from "../archive/signed-copies.ts";
import { loadOpenReplacements } from "./load-replacements.ts";
import { type ReplacementNotice, replacementMail } from "./replacement.mails.ts";
import { type FiledDecision, hasFiledCopy } from "./replacement.rules.ts";

export async function loadFiledCopies(
  deps: Pick<Deps, "receipts">,
  { id: decisionId, signedCopy }: FiledDecision,
): Promise<SignedCopies & { readonly current: SignedCopy }> {
  const { current = signedCopy, replacements } = await loadSignedCopies(deps, { decisionId, signedCopy });
  return { current, replacements };
}

export async function saveReplacementStep(
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "publicUrl" | "registry">,
  { decision, progress }: { readonly decision: FiledDecision; readonly progress: ReplacementProgress },
  notice: Pick<ReplacementNotice, "step" | "by" | "reason">,
  recipients: readonly Person[],
): Promise<void> {
  const season = (await deps.registry.findSeason(decision.seasonId)) ?? { name: decision.seasonId };
  const details = { ...notice, at: deps.clock.now(), version: progress.version };
  const mails = recipients.map((to) => replacementMail({ decision, season, to }, details, deps.publicUrl));
  await deps.decisions.saveReplacement(progress, mails);
  await deps.mailer.sendQueued(...mails);
}

/** Makes confirmed replacements public. A job does this, because no page may use the checkpoint key. Idempotent. */
export async function signReplacements(deps: Pick<Deps, "decisions" | "issued" | "receipts">): Promise<void> {
  for (const { decision } of await loadOpenReplacements(deps)) {
    // The list comes from an index, which can lag.
    const progress = await deps.decisions.findReplacement(decision.id);
    const entry = progress.confirmed.at(-1);
    if (!progress.awaitsSigning || !entry || !hasFiledCopy(decision)) continue;
    await deps.receipts.addReplacement(entry);
    const { number, date } = decision;
    await deps.issued.addDocument(entry.copy.sha256, { kind: "decision", number, year: yearOf(date) });
    await deps.decisions.saveReplacement({ ...progress, awaitsSigning: undefined });
  }
}
