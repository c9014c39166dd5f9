import { mayHaveBeenFrozen, wasCertainlyFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { buildAnnouncement, isResultOfSession } from "#functions/votes/results/announcement.rules.ts";
import { finalResults, unredactedResults } from "#functions/votes/results/results.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { EventKind } from "#schemas/nominations/event.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { CandidateResult, Session } from "#schemas/votes/session.ts";
import { type NominationRecord, isWithdrawnOrLapsed } from "./check-nominations.rules.ts";
import { listDifferences } from "./differences.rules.ts";

/**
 * Compares a session with its nominees' audit chains: the dossier voted on, and the figures and text of the result.
 * Skips nominees that are not in `records`.
 */
export function checkAnnouncedResults(session: Session, records: readonly NominationRecord[]): VerificationCheck {
  const published = finalResults(session);
  const unredacted = unredactedResults(session);
  const nomineeRecords = records.filter(({ nomination }) =>
    session.candidates.some(({ nominationId }) => nominationId === nomination.id),
  );
  return {
    checked: `List and results of the session, compared with the audit chains of ${withCount(nomineeRecords.length, "nominee")}: the dossier voted on, every figure, the result sentence and which nominees were frozen.`,
    differences: nomineeRecords.flatMap((record) => {
      const [result, full] = [published, unredacted].map((results) =>
        results.find(({ nominationId }) => nominationId === record.nomination.id),
      );
      // Data formats 1 and 2 recorded counts and ranks in the chain regardless of turnout.
      const matchesLegacy =
        !session.rules && full !== undefined && diffAnnouncedResult(session, full, record).length === 0;
      return [
        ...diffListedDossier(session, record),
        ...(result && !matchesLegacy ? diffAnnouncedResult(session, result, record) : []),
        ...(result?.why === "withdrawn" ? diffWithdrawal(session, record) : []),
        ...diffFreeze(session, record),
      ];
    }),
  };
}

function diffListedDossier(session: Session, { nomination, events }: NominationRecord): string[] {
  const listed = session.candidates.find(({ nominationId }) => nominationId === nomination.id);
  if (!listed) return [];
  const submitted = events.find(
    ({ kind, facts }) =>
      (kind === "submitted" || kind === "resubmitted") && facts.version === String(listed.dossierVersion),
  );
  return listDifferences([
    { what: `${listed.name}, award voted on`, recorded: listed.award, found: nomination.award },
    {
      what: `${listed.name}, dossier voted on`,
      recorded: listed.dossierHash,
      found: submitted?.facts.hash,
    },
  ]);
}

function diffAnnouncedResult(session: Session, result: CandidateResult, { events }: NominationRecord): string[] {
  const expected = buildAnnouncement(session, result)?.event;
  const sessionEvents = events.filter((event) => isResultOfSession(event, session.id));
  const [first, ...duplicates] = sessionEvents;

  if (!expected) {
    return first ? [`${result.name}: the chain records a result, but none was decided`] : [];
  }
  if (!first) {
    // No event is expected before the announcement, or for a nomination withdrawn after the count. Older records also
    // lack the `undecided` event.
    const mayBeAbsent = session.state !== "announced" || isWithdrawnOrLapsed(events) || expected.kind === "undecided";
    return mayBeAbsent ? [] : [`${result.name}: the result is missing from the chain`];
  }

  return [
    ...(duplicates.length > 0 ? [`${result.name}: the chain records the result more than once`] : []),
    ...listDifferences([
      { what: `${result.name}, in the chain`, recorded: first.kind, found: expected.kind },
      { what: `${result.name}, announced by`, recorded: first.actor, found: { kind: "body", name: session.bodyName } },
    ]),
    ...diffFacts(result.name, first.facts, expected.facts),
  ];
}

type Facts = Readonly<Record<string, string>>;

function diffFacts(name: string, recorded: Facts, expected: Facts): string[] {
  const facts = new Set([...Object.keys(recorded), ...Object.keys(expected)]);
  return listDifferences(
    [...facts].map((fact) => ({
      what: `${name}, ${fact} in the chain`,
      recorded: recorded[fact],
      found: expected[fact],
    })),
  );
}

/** Events that remove a nomination from a pending vote. */
const leavingEventKinds: readonly EventKind[] = [
  "withdrawn",
  "lapsed",
  "returned",
  "rejected",
  "not-chosen",
  "voted",
  "stage-approved",
  "closed",
];

function diffWithdrawal(session: Session, { nomination, events }: NominationRecord): string[] {
  const marked = session.withdrawn?.find(({ nominationId }) => nominationId === nomination.id);
  const until = marked?.at ?? session.results.at(-1)?.countedAt ?? "";
  const since = session.calledAt ?? session.opensAt;
  const hasLeft = events.some(({ kind, at }) => leavingEventKinds.includes(kind) && since <= at && at <= until);
  return hasLeft ? [] : [`${nomination.nominee.name}: counted as withdrawn, but the chain records no withdrawal`];
}

/**
 * Compares a session with the freeze events in a nominee's chain. A nominee counted or held back as frozen must have
 * been frozen at the time, and one frozen well before a count must have no result in it.
 */
function diffFreeze(
  { results, heldBack, candidates }: Session,
  { nomination: { id }, events }: NominationRecord,
): string[] {
  const name = candidates.find(({ nominationId }) => nominationId === id)?.name ?? id;
  const counted = results.flatMap(({ countedAt, candidates: all }) =>
    all.filter(({ nominationId }) => nominationId === id).map((candidate) => ({ ...candidate, countedAt })),
  );
  const isHeldBack = heldBack?.nominationIds.includes(id) === true;
  return [
    ...counted
      .filter(({ why, countedAt }) => why === "frozen" && !mayHaveBeenFrozen(events, countedAt))
      .map(() => `${name}: counted as frozen, but the chain records no freeze at that time`),
    ...(isHeldBack && !mayHaveBeenFrozen(events, heldBack.at)
      ? [`${name}: held back as frozen, but the chain records no freeze at that time`]
      : []),
    ...counted
      .filter(({ why }) => why !== "frozen" && why !== "withdrawn")
      .filter(({ countedAt }) => wasCertainlyFrozen(events, countedAt))
      .map(() => `${name}: received a result while frozen`),
  ];
}
