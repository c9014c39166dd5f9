import * as providers from "#functions/adapters/providers.ts";
import { archiveDependencies } from "#functions/decisions/archive/archived-decisions.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import { VerifyRecordInput, VerifyRecordOutput, type VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import type { DecisionNumber, Id } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { type AuditSubject, parseAuditSubject } from "./parse-subject.rules.ts";
import { tryRead } from "./read-records.ts";
import { verifyArchive } from "./verify-archive.ts";
import { verifyMissingRecord } from "./verify-checkpoints.ts";
import { verifyNominations } from "./verify-nominations.ts";
import { loadAllDecisionHeads } from "./verify-numbers.ts";
import { verifySeats } from "./verify-seats.ts";
import { verifyMissingDecision } from "./verify-signed.ts";
import { verifyWholeDecision } from "./verify-whole-decision.ts";

const dependencies = [
  ...archiveDependencies,
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.ballotEncryptor,
  providers.participationLog,
  providers.calendar,
  providers.checkpoints,
  providers.checkSignedCopy,
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.earlierAwards,
  providers.files,
  providers.importedAwards,
  providers.mode,
  providers.nominations,
  providers.numbers,
  providers.auditKeyFingerprints,
  providers.registry,
  providers.sealCheck,
  providers.seatChanges,
  providers.sessions,
  providers.signedCopies,
  providers.submissions,
];
type VerifyDeps = DepsFrom<typeof dependencies>;

type Checks = readonly VerificationCheck[];

/**
 * Audits a decision, nomination or session from its stored records, or checks the seat log or seal configuration.
 * Read-only.
 */
async function verifyRecord(deps: VerifyDeps, { asked }: VerifyRecordInput): Promise<VerifyRecordOutput> {
  const subject = parseAuditSubject(asked);
  if (!subject) return { outcome: "unreadable" };

  const result = await tryRead(`the ${subject.called}`, () => verifySubject(deps, subject));
  const checks =
    result.outcome === "read"
      ? result.found
      : [{ checked: `Record of the ${subject.called}.`, differences: [result.why] }];
  if (!checks) return { outcome: "not-found", subject: subject.called };

  const differs = checks.some(({ differences }) => differences.length > 0);
  return {
    outcome: differs ? "differs" : "fits",
    subject: subject.called,
    checks: [...checks, ...(subject.kind === "seal" ? [] : [await reportKeyFingerprints(deps)])],
  };
}

/** Returns undefined if there is no trace of the subject. */
async function verifySubject(deps: VerifyDeps, subject: AuditSubject): Promise<Checks | undefined> {
  switch (subject.kind) {
    case "number":
      return verifyNumber(deps, subject.number, subject.year);
    case "seal":
      return [await checkSealConfiguration(deps)];
    case "decisions":
      return verifyArchive(deps);
    case "seats":
      return verifySeats(deps);
    case "decision":
      return verifyDecisionById(deps, subject.id);
    case "nomination":
      return verifyNominationById(deps, subject.id);
    case "meeting":
      return verifyMeetingById(deps, subject.id);
    case "session":
      return verifySessionById(deps, subject.id);
  }
}

async function verifyNumber(deps: VerifyDeps, number: DecisionNumber, year: number): Promise<Checks | undefined> {
  const decision = await findDecisionByNumber(deps, number, year);
  if (decision) return verifyWholeDecision(deps, decision);
  return (await verifyMissingDecision(deps, number, year)) ?? verifyMissingRecord(deps, `${number}/${year}`);
}

async function verifyDecisionById(deps: VerifyDeps, id: Id): Promise<Checks | undefined> {
  const decision = await deps.decisions.find(id);
  return decision ? verifyWholeDecision(deps, decision) : verifyMissingRecord(deps, id);
}

async function verifyNominationById(deps: VerifyDeps, id: Id): Promise<Checks | undefined> {
  const nomination = await deps.nominations.find(id);
  if (!nomination) return verifyMissingRecord(deps, id);
  return (await verifyNominations(deps, [id])).checks;
}

async function verifyMeetingById(deps: VerifyDeps, id: Id): Promise<Checks | undefined> {
  const meeting = await deps.sessions.findMeeting(id);
  if (!meeting) return undefined;
  const nominationIds = meeting.entries.map(({ nominationId }) => nominationId);
  return (await verifyNominations(deps, nominationIds)).checks;
}

async function verifySessionById(deps: VerifyDeps, id: Id): Promise<Checks | undefined> {
  const session = await deps.sessions.find(id);
  if (!session) return verifyMissingRecord(deps, id);
  const nominationIds = session.candidates.map(({ nominationId }) => nominationId);
  return (await verifyNominations(deps, nominationIds, [id])).checks;
}

/** Finds the decision with a number, even if the number register points to another one. */
async function findDecisionByNumber(
  { decisions, registry }: Pick<Deps, "decisions" | "registry">,
  number: DecisionNumber,
  year: number,
): Promise<Decision | undefined> {
  const hasNumber = (head: DecisionReference) =>
    head.number === number && head.date !== undefined && yearOf(head.date) === year;
  const registered = await decisions.findByNumber(number, year);
  if (registered && hasNumber(registered)) return registered;
  const match = (await loadAllDecisionHeads({ decisions, registry })).find(hasNumber);
  return match && decisions.find(match.id);
}

/** Reports the fingerprints of the keys that the audit relies on, for comparison with an independent copy. */
async function reportKeyFingerprints({
  auditKeyFingerprints,
}: Pick<Deps, "auditKeyFingerprints">): Promise<VerificationCheck> {
  const { decisions, stamps, checkpoints } = await auditKeyFingerprints();
  return {
    checked: `SHA-256 fingerprints of the public keys: decisions ${decisions}; ballot signatures ${stamps}; checkpoints ${checkpoints}.`,
    differences: [],
  };
}

/** Checks that the configured seal, signing key and certificates can be used today. */
async function checkSealConfiguration({
  sealCheck,
  clock,
  mode,
}: Pick<Deps, "clock" | "mode" | "sealCheck">): Promise<VerificationCheck> {
  if (sealCheck) {
    const problems = await sealCheck(clock.now());
    return { checked: "Seal, signing key and certificates, as configured.", differences: [...problems] };
  }

  if (mode === "external") return { checked: "The office signs and seals decisions itself.", differences: [] };
  return { checked: "Seal and certificate are samples without legal force.", differences: [] };
}

export const handler = step({
  name: "verify-record",
  input: VerifyRecordInput,
  output: VerifyRecordOutput,
  run: inject(dependencies, verifyRecord),
});
