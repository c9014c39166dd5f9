import type { Amendment, AmendmentSummary, Awardee, Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { findAmendedLine, findCorrection } from "#schemas/rules/decisions/corrected-names.rules.ts";
import { compareDecisionNumbers, formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { listFormerNames, type NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { formerNamesIfAny } from "#schemas/rules/former-names.rules.ts";

/** The legal status of an issued decision after any amendments and revocations. */
export type DecisionLegalStatus = "in-force" | "amended" | "partly-revoked" | "revoked";

type AwardeeRef = Pick<Awardee, "nominationId">;
type AwardeeList<Entry> = {
  readonly awardees: readonly Entry[];
  readonly amendedBy?: readonly AmendmentSummary[] | undefined;
};

/** Returns the awardees of a decision whose award has not been revoked. */
export function unrevokedAwardees<Entry extends AwardeeRef>({ awardees, amendedBy = [] }: AwardeeList<Entry>): Entry[] {
  const revokedIds = new Set(amendedBy.flatMap(({ act, nominationIds }) => (act === "revoke" ? nominationIds : [])));
  return awardees.filter(({ nominationId }) => !revokedIds.has(nominationId));
}

/** Returns a decision's legal status. A decision that revokes awards is itself in force. */
export function decisionLegalStatus(decision: AwardeeList<AwardeeRef>): DecisionLegalStatus {
  const { amendedBy = [], awardees } = decision;
  if (amendedBy.length === 0) return "in-force";
  const remaining = unrevokedAwardees(decision).length;
  if (remaining === 0) return "revoked";
  return remaining < awardees.length ? "partly-revoked" : "amended";
}

/** Builds the entry that an amendment adds to the original decision's `amendedBy`. */
export const buildAmendmentEntry = (
  { id, awardees, number, date }: NumberedDecision,
  { act, changes }: Pick<Amendment, "act" | "changes">,
): AmendmentSummary => ({
  by: id,
  act,
  changes,
  number,
  date,
  nominationIds: awardees.map(({ nominationId }) => nominationId),
});

export function compareOldestFirst(a: AmendmentSummary, b: AmendmentSummary): number {
  if (a.date === b.date) return compareDecisionNumbers(a.number, b.number);
  return a.date < b.date ? -1 : 1;
}

/** Selects the amendments of the same decision that came after one, and that concern any of its awardees. */
export function selectLaterAmendments(own: AmendmentSummary, all: readonly AmendmentSummary[]): AmendmentSummary[] {
  const sharesAwardee = ({ nominationIds }: AmendmentSummary) =>
    nominationIds.some((id) => own.nominationIds.includes(id));
  return all.filter((other) => compareOldestFirst(own, other) < 0 && sharesAwardee(other));
}

export const isAmendedBy = ({ amendedBy = [] }: Decision, id: Id): boolean => amendedBy.some(({ by }) => by === id);

export const isRestoredAmendment = ({ restoredAmendments = [] }: Decision, id: Id): boolean =>
  restoredAmendments.some(({ by }) => by === id);

/** After a restore, amendments can arrive in any order, and twice. */
export function withAmendment(original: NumberedDecision, entry: AmendmentSummary): NumberedDecision {
  const others = (original.amendedBy ?? []).filter(({ by }) => by !== entry.by);
  return { ...original, amendedBy: [...others, entry].sort(compareOldestFirst) };
}

/** Copies to a dossier what the corrections of its decision have made of its award. A revocation is final. */
export function withAmendedAward(before: Nomination, original: Decision): Nomination {
  const { formerNames: _formerNames, ...kept } = before;
  const awardee = original.awardees.find(({ nominationId }) => nominationId === before.id);
  const nomination = { ...kept, ...formerNamesIfAny(awardee && listFormerNames(original, awardee)) };

  const amendments = (original.amendedBy ?? []).filter(({ nominationIds }) => nominationIds.includes(nomination.id));
  const last = amendments.find(({ act }) => act === "revoke") ?? amendments.at(-1);
  if (!last) return nomination;

  const amended = { act: last.act, number: formatDecisionNumber(last.number), date: last.date };
  const correction = findCorrection(original, nomination.id);
  return { ...nomination, amended, correction, amendedLine: findAmendedLine(original, nomination.id) };
}

/**
 * Why a decision cannot be amended: it is not published yet, is itself an amendment (amend the original instead), is
 * fully revoked, or already has a pending amendment.
 */
export type AmendmentObstacle = "not-published" | "amends-another" | "revoked" | "pending";

/** Returns the reason why a decision cannot be amended, or undefined if it can. */
export function findAmendmentObstacle(decision: Decision): AmendmentObstacle | undefined {
  if (decision.state !== "published") return "not-published";
  if (decision.amends) return "amends-another";
  if (unrevokedAwardees(decision).length === 0) return "revoked";
  return decision.pending === undefined ? undefined : "pending";
}

/** A picture would vouch for a text that no longer stands, or for a paper that the system did not sign. */
export const isMiniatureFaithful = (status: DecisionLegalStatus, isSignedExternally: boolean): boolean =>
  status === "in-force" && !isSignedExternally;
