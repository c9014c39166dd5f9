import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AmendmentSummary } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import { listCorrectedNames } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { type NumberedDecision, buildDecidedRow } from "#schemas/rules/decisions/issued-award.rules.ts";
import { withAmendedAward } from "../archive/legal-status.rules.ts";
import { recordDecisionEvent } from "../record/listed-nominations.ts";

type ApplyDeps = Pick<Deps, "clock" | "nominations" | "registry">;

type AppliedAmendment = AmendmentSummary & { readonly actor: Actor; readonly reason: string };

/** Writes one of the amendments that `original` lists to the register, the dossiers and the search. Idempotent. */
export async function applyAmendment(
  deps: ApplyDeps,
  original: NumberedDecision,
  amendment: AppliedAmendment,
): Promise<void> {
  const { act, actor, by, changes, nominationIds, number, reason } = amendment;
  const awardees = original.awardees.filter(({ nominationId }) => nominationIds.includes(nominationId));
  await deps.registry.recordAwards(awardees.map((awardee) => buildDecidedRow(original, awardee)));

  const kind = act === "revoke" ? "revoked" : "amended";
  const facts = { number: formatDecisionNumber(number), decision: by, reason };
  await mapInBatches(awardees, ({ nominationId }) =>
    recordDecisionEvent(deps, nominationId, { kind, actor, facts }, (before) => withAmendedAward(before, original)),
  );

  const renamedIds = changes.filter(({ part }) => part === "name").map(({ nominationId }) => nominationId);
  await mapInBatches(await deps.nominations.findMany(renamedIds), (nomination) =>
    deps.nominations.indexCorrectedNames(nomination, listCorrectedNames(original, nomination.id)),
  );
}

/** The system is the actor, because a signed file has its signer's name but not her id. */
export async function applyRestoredAmendments(deps: ApplyDeps, original: NumberedDecision): Promise<void> {
  for (const entry of original.amendedBy ?? []) {
    const restored = original.restoredAmendments?.find(({ by }) => by === entry.by);
    if (restored) await applyAmendment(deps, original, { ...entry, ...restored, actor: { kind: "system" } });
  }
}
