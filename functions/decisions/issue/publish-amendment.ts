import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Amendment, Awardee } from "#schemas/decision.ts";
import { findCorrection, listCorrectedNames } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { type NumberedDecision, buildDecidedRow } from "#schemas/rules/decisions/issued-award.rules.ts";
import { buildAmendmentEntry } from "../archive/legal-status.rules.ts";
import { awardAmendedMail } from "../record/amendment.mails.ts";
import { recordDecisionEvent } from "../record/listed-nominations.ts";
import { signerActor } from "../sign/signer.rules.ts";

/**
 * Applies an issued amendment: marks the original decision and clears its `pending` flag, updates the registry's awards
 * and the nominations' histories, and notifies the officers. Idempotent.
 */
export async function publishAmendment(
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations" | "publicUrl" | "registry">,
  decision: NumberedDecision,
  amends: Amendment,
): Promise<void> {
  const original = await markOriginalAsAmended(deps, decision, amends);
  await deps.registry.recordAwards(decision.awardees.map((awardee) => buildDecidedRow(original, awardee)));
  await mapInBatches(decision.awardees, (awardee) => recordAndNotify(deps, decision, amends, original, awardee));
  const renamedIds = amends.changes.filter(({ part }) => part === "name").map(({ nominationId }) => nominationId);
  await mapInBatches(await deps.nominations.findMany(renamedIds), (nomination) =>
    deps.nominations.indexCorrectedNames(nomination, listCorrectedNames(original, nomination.id)),
  );
}

/** Adds the amendment to the original's `amendedBy`, unless already present, and returns the original. */
async function markOriginalAsAmended(
  { decisions }: Pick<Deps, "decisions">,
  decision: NumberedDecision,
  amends: Amendment,
): Promise<NumberedDecision> {
  const { decisionId, number, date } = amends;
  const found = await decisions.find(decisionId);
  if (!found) throw new NotFound(`Decision ${decisionId} was not found`);
  const original = { ...found, number, date };
  const earlierAmendments = original.amendedBy ?? [];
  if (earlierAmendments.some(({ by }) => by === decision.id)) return original;
  const { pending: _pending, ...withoutPending } = original;
  const marked = {
    ...withoutPending,
    amendedBy: [...earlierAmendments, buildAmendmentEntry(decision, amends)],
  };
  const saved = await decisions.save(marked);
  return { ...marked, version: saved.version };
}

async function recordAndNotify(
  deps: Pick<Deps, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">,
  decision: NumberedDecision,
  amends: Amendment,
  original: NumberedDecision,
  { nominationId }: Awardee,
): Promise<void> {
  const number = formatDecisionNumber(decision.number);
  await recordDecisionEvent(
    deps,
    nominationId,
    {
      kind: amends.act === "revoke" ? "revoked" : "amended",
      actor: signerActor(decision),
      facts: { number, decision: decision.id, reason: amends.reason },
    },
    (nomination) => ({
      ...nomination,
      amended: { act: amends.act, number, date: decision.date },
      correction: findCorrection(original, nominationId),
    }),
  );
  const nomination = await deps.nominations.find(nominationId);
  if (!nomination) return;
  await deps.mailer.send(
    ...(await buildMailsForOfficers(deps, nomination, (facts) => awardAmendedMail(facts, decision, amends))),
  );
}
