import type { Awardee, Decision, SignedRecord } from "#schemas/decision.ts";
import type { DecisionNumber, LocalDate } from "#schemas/primitives.ts";
import { isSameNominee } from "#schemas/rules/registry/namesakes.rules.ts";

/** An issued decision that the tables lack, and that a draft would repeat. */
export type RepeatedDecision = {
  readonly number: DecisionNumber;
  readonly date: LocalDate;
  readonly awardees: readonly Awardee[];
  /** It was issued from this very draft, whose content now differs. */
  readonly isSameDraft: boolean;
  /** Set if it amends the decision that was issued from this very draft. */
  readonly original: { readonly number: DecisionNumber; readonly date: LocalDate } | undefined;
};

type Draft = Pick<Decision, "amends" | "award" | "awardees" | "year">;

/** Selects the awardees for whom a signed decision has already done what the draft would do. */
export function selectRepeatedAwardees(draft: Draft, signed: SignedRecord): Awardee[] {
  const isRepeated = draft.amends ? isAmendedAlike : isHonouredAlike;
  return draft.awardees.filter((awardee) => isRepeated(awardee, draft, signed));
}

/** A lost dossier that is submitted again has a new id, so the nominee is compared too. */
function isHonouredAlike({ nominationId, nominee, renamed, respelled }: Awardee, draft: Draft, signed: SignedRecord) {
  // An amendment that names the dossier proves its award too, even if the original's file is lost.
  if (signed.awardees.some((line) => line.nominationId === nominationId)) return true;
  if (signed.amends || draft.award !== signed.award || draft.year !== signed.year) return false;

  const names = [nominee.name, renamed?.name, respelled?.line.name].filter((name) => name !== undefined);
  return signed.awardees
    .filter((line) => line.organisationId === nominee.organisationId && line.nominee === nominee.kind)
    .some((line) => names.some((name) => isSameNominee(line, { ...nominee, name })));
}

function isAmendedAlike({ nominationId }: Awardee, { amends }: Draft, signed: SignedRecord) {
  if (!amends || signed.amends?.decisionId !== amends.decisionId) return false;
  // A revoked award can be neither revoked again nor corrected.
  if (signed.amends.act === "revoke") return signed.awardees.some((line) => line.nominationId === nominationId);

  const made = signed.amends.changes.filter((change) => change.nominationId === nominationId);
  const wanted = amends.changes.filter((change) => change.nominationId === nominationId);
  return wanted.some((change) => made.some(({ part, to }) => part === change.part && to === change.to));
}
