import { earliestDate } from "#functions/decisions/external/signing.rules.ts";
import { mayHaveBeenFrozen, wasCertainlyFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { formatDecisionNumber, yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { Session } from "#schemas/votes/session.ts";
import { findLateAwardRefusal } from "./check-award-refusals.rules.ts";
import { isWithdrawnOrLapsed, type NominationRecord } from "./check-nominations.rules.ts";
import { listDifferences } from "./differences.rules.ts";

type DecisionEvidence = {
  readonly decision: Decision;
  /** The session that the decision refers to, or undefined if it is missing. */
  readonly session: Session | undefined;
  /** The nominations of the awardees and of the session's other chosen nominees. */
  readonly records: readonly NominationRecord[];
  /** The recomputed digest of the awardees' audit chains up to the approval. */
  readonly chains: string;
};

/**
 * Checks that a decision's awardees are exactly the chosen nominees, and that their audit chains record the decision.
 */
export function checkDecision(evidence: DecisionEvidence): VerificationCheck {
  const { decision, session } = evidence;
  return {
    checked: `Decision: ${withCount(decision.awardees.length, "awardee")}, compared with the vote result and their audit chains; date, tally digest and audit digest compared with their sources.`,
    differences: [
      ...diffApprovalAndDigests(evidence),
      ...(decision.sessionId !== undefined && !session
        ? [`the session ${decision.sessionId} that it is based on is missing`]
        : []),
      ...(session ? diffAwardeesWithVote(decision, session, evidence.records) : []),
      ...decision.awardees.flatMap((awardee) => diffAwardee(evidence, awardee)),
    ],
  };
}

function diffApprovalAndDigests({ decision, session, chains }: DecisionEvidence): string[] {
  const { approval, tallyDigest, chainHead, number, state } = decision;
  const isUnsigned = (state === "waiting" || state === "cancelled") && number === undefined;
  return [
    ...(approval || isUnsigned ? [] : ["the decision has no approval"]),
    ...diffDate(decision),
    ...listDifferences([
      { what: "audit digest", recorded: chainHead, found: chainHead && chains },
      { what: "tally digest", recorded: tallyDigest, found: session?.results.at(-1)?.digest },
    ]),
  ];
}

function diffDate(decision: Decision): string[] {
  const { approval, date, signedCopy } = decision;
  if (date === undefined) return [];
  if (!signedCopy)
    return listDifferences([{ what: "date", recorded: date, found: approval && toLocalDate(approval.at) }]);
  const isInRange = earliestDate(decision) <= date && date <= toLocalDate(signedCopy.confirmer.at);
  return isInRange ? [] : [`the date ${date} is not between the approval and the confirmation`];
}

function diffAwardeesWithVote(decision: Decision, session: Session, records: readonly NominationRecord[]): string[] {
  const { awardees, award } = decision;
  const chosen = finalResults(session).filter((result) => result.award === award && result.outcome === "chosen");
  const awardeeIds = new Set(awardees.map(({ nominationId }) => nominationId));
  return [
    ...awardees
      .filter((item) => !chosen.some(({ nominationId }) => nominationId === item.nominationId))
      .map(({ nominee }) => `${nominee.name} is an awardee but was not chosen`),
    ...chosen
      .filter(({ nominationId }) => !awardeeIds.has(nominationId))
      // Skip nominees withdrawn between the vote and the signature, or frozen and left for another
      // decision.
      .filter(({ nominationId }) => !hasWithdrawn(records, nominationId))
      // `checkLateAwardRefusals` compares these with the log.
      .filter(
        ({ nominationId }) => !records.some((one) => one.nomination.id === nominationId && findLateAwardRefusal(one)),
      )
      .filter(({ nominationId }) => !isDeferredToOtherDecision(decision, records, nominationId))
      .map(({ name }) => `${name} was chosen but is not an awardee`),
    ...(awardeeIds.size === awardees.length ? [] : ["an awardee is listed twice"]),
  ];
}

const hasWithdrawn = (records: readonly NominationRecord[], id: string): boolean =>
  records.some(({ nomination, events }) => nomination.id === id && isWithdrawnOrLapsed(events));

/**
 * Whether a nominee was frozen when the decision was drafted, was last listed in another draft, or received the award
 * in another decision.
 */
function isDeferredToOtherDecision(
  { id, openedAt }: Decision,
  records: readonly NominationRecord[],
  nominationId: string,
): boolean {
  const events = records.find(({ nomination }) => nomination.id === nominationId)?.events ?? [];
  const isOtherDecision = ({ kind, facts }: NominationEvent) => kind === "decided" && facts.decision !== id;
  const lastDraft = events.findLast(({ kind }) => kind === "decision-drafted")?.facts.decision ?? id;
  return mayHaveBeenFrozen(events, openedAt) || lastDraft !== id || events.some(isOtherDecision);
}

function diffAwardee(
  { decision, records }: DecisionEvidence,
  { nominationId, nominee }: Decision["awardees"][number],
): string[] {
  const record = records.find(({ nomination }) => nomination.id === nominationId);
  if (!record) return [`${nominee.name}: the nomination ${nominationId} is missing`];
  const { nomination, events } = record;

  const signedAt = decision.approval?.at;
  const wasFrozenAtSigning = signedAt !== undefined && !decision.amends && wasCertainlyFrozen(events, signedAt);
  const expectsNumber = decision.state === "published" && !hasWithdrawn(records, nominationId);

  return [
    ...(wasFrozenAtSigning ? [`${nominee.name}: was frozen when the decision was signed`] : []),
    ...listDifferences([
      { what: `${nominee.name}: nominee`, recorded: nominee, found: nomination.nominee },
      { what: `${nominee.name}: award`, recorded: decision.award, found: nomination.award },
    ]),
    ...(expectsNumber ? diffNumberInChain(decision, nominee.name, events) : []),
  ];
}

function diffNumberInChain({ id, number }: Decision, name: string, events: readonly NominationEvent[]): string[] {
  const decided = events.find(({ facts }) => facts.decision === id && "number" in facts);
  return listDifferences([
    {
      what: `${name}: number in the chain`,
      recorded: number && formatDecisionNumber(number),
      found: decided?.facts.number,
    },
  ]);
}

/** The decision numbers of one year, from 1 up to a given number. */
type NumberSeries = {
  readonly year: number;
  /** Set if the office's register numbered some. It also numbers decisions that are not awards. */
  readonly only?: readonly DecisionNumber[] | undefined;
  /** The decision registered for each number. */
  readonly given: readonly (DecisionReference | undefined)[];
  /** All known decisions, in any state. */
  readonly all: readonly DecisionReference[];
  /** The numbers that have a file in the archive. */
  readonly archived?: readonly DecisionNumber[];
};

/** Checks that a year's decision numbers have no gaps or duplicates. */
export const checkNumberSeries = ({ year, only, given, all, archived = [] }: NumberSeries): VerificationCheck => ({
  checked: `Numbers of ${year} ${only ? `that the system has used, up to this one (${only.length})` : `from 1 to ${given.length}`}: each belongs to exactly one decision.`,
  differences: given.flatMap((decision, index) => {
    const number = only?.[index] ?? index + 1;
    const name = formatDecisionNumber(number);
    if (!decision && archived.includes(number))
      return [`${name} was issued and its file is in the archive, but the tables lack it`];
    if (!decision) return [`${name} is a gap: no decision is registered for it`];
    const decisionIds = new Set(
      [decision, ...all].filter((item) => item.number === number && isInYear(item, year)).map(({ id }) => id),
    );
    return [
      ...(decision.number === number && isInYear(decision, year)
        ? []
        : [`${name} is registered for ${decision.id}, which has a different number`]),
      ...(decisionIds.size > 1 ? [`${name} is used by ${[...decisionIds].sort().join(" and ")}`] : []),
    ];
  }),
});

export const isInYear = ({ date }: DecisionReference, year: number): boolean =>
  date !== undefined && yearOf(date) === year;
