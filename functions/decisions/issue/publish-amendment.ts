import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Amendment, AmendmentSummary, Awardee } from "#schemas/decision.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { buildAmendmentEntry, isAmendedBy, withAmendment } from "../archive/legal-status.rules.ts";
import { awardAmendedMail } from "../record/amendment.mails.ts";
import { signerActor } from "../sign/signer.rules.ts";
import { applyAmendment } from "./apply-amendment.ts";

/**
 * Applies an issued amendment: marks the original decision and clears its `pending` flag, updates the registry's awards
 * and the nominations' histories, and notifies the officers. Idempotent.
 */
export async function publishAmendment(
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations" | "publicUrl" | "registry">,
  decision: NumberedDecision,
  amends: Amendment,
): Promise<void> {
  const entry = buildAmendmentEntry(decision, amends);
  const original = await markOriginalAsAmended(deps, entry, amends);
  await applyAmendment(deps, original, { ...entry, actor: signerActor(decision), reason: amends.reason });
  await mapInBatches(decision.awardees, (awardee) => notifyOfficers(deps, decision, amends, awardee));
}

/** Adds the amendment to the original's `amendedBy`, unless already present, and returns the original. */
async function markOriginalAsAmended(
  { decisions }: Pick<Deps, "decisions">,
  entry: AmendmentSummary,
  amends: Amendment,
): Promise<NumberedDecision> {
  const { decisionId, number, date } = amends;
  const found = await decisions.find(decisionId);
  if (!found) throw new NotFound(`Decision ${decisionId} was not found`);
  const original = { ...found, number, date };
  // An amendment that was restored from its file is listed while its draft is still pending.
  if (isAmendedBy(original, entry.by) && original.pending !== entry.by) return original;

  const { pending: _pending, ...marked } = withAmendment(original, entry);
  const saved = await decisions.save(marked);
  return { ...marked, version: saved.version };
}

async function notifyOfficers(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  decision: NumberedDecision,
  amends: Amendment,
  { nominationId }: Awardee,
): Promise<void> {
  const nomination = await deps.nominations.find(nominationId);
  // After a restore, a correction may be published again although the award has since been revoked.
  const isOvertaken = amends.act !== "revoke" && nomination?.amended?.act === "revoke";
  if (!nomination || isOvertaken) return;

  await deps.mailer.send(
    ...(await buildMailsForOfficers(deps, nomination, (facts) => awardAmendedMail(facts, decision, amends))),
  );
}
