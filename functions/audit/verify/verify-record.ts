import * as providers from "#functions/adapters/providers.ts";
import { archiveDependencies } from "#functions/decisions/archive/archived-decisions.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { step } from "#functions/serving/step.ts";
import { VerifyRecordInput, VerifyRecordOutput, type VerificationCheck } from "#schemas/audit/verification.ts";
import type { Decision, DecisionReference } from "#schemas/decision.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { parseAuditSubject } from "./parse-subject.rules.ts";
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

/**
 * Audits a decision, nomination or session from its stored records, or checks the seat log or seal configuration.
 * Read-only.
 */
async function verifyRecord(
  deps: DepsFrom<typeof dependencies>,
  { asked }: VerifyRecordInput,
): Promise<VerifyRecordOutput> {
  const subject = parseAuditSubject(asked);
  if (!subject) return { outcome: "unreadable" };
  const { decisions, nominations, sessions } = deps;
  const runChecks = async (): Promise<readonly VerificationCheck[] | undefined> => {
    switch (subject.kind) {
      case "number": {
        const decision = await findDecisionByNumber(deps, subject.number, subject.year);
        return decision
          ? verifyWholeDecision(deps, decision)
          : ((await verifyMissingDecision(deps, subject.number, subject.year)) ??
              (await verifyMissingRecord(deps, `${subject.number}/${subject.year}`)));
      }
      case "seal":
        return [await checkSealConfiguration(deps)];
      case "decisions":
        return verifyArchive(deps);
      case "seats":
        return verifySeats(deps);
      case "decision": {
        const decision = await decisions.find(subject.id);
        return decision ? verifyWholeDecision(deps, decision) : verifyMissingRecord(deps, subject.id);
      }
      case "nomination": {
        const nomination = await nominations.find(subject.id);
        return nomination
          ? (await verifyNominations(deps, [subject.id])).checks
          : verifyMissingRecord(deps, subject.id);
      }
      case "meeting": {
        const ids = (await sessions.findMeeting(subject.id))?.entries.map(({ nominationId }) => nominationId);
        return ids && (await verifyNominations(deps, ids)).checks;
      }
      case "session": {
        const session = await sessions.find(subject.id);
        const ids = session?.candidates.map(({ nominationId }) => nominationId);
        return ids ? (await verifyNominations(deps, ids, [subject.id])).checks : verifyMissingRecord(deps, subject.id);
      }
    }
  };
  const result = await tryRead(`the ${subject.called}`, runChecks);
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
const checkSealConfiguration = async ({
  sealCheck,
  clock,
  mode,
}: Pick<Deps, "clock" | "mode" | "sealCheck">): Promise<VerificationCheck> =>
  sealCheck
    ? {
        checked: "Seal, signing key and certificates, as configured.",
        differences: [...(await sealCheck(clock.now()))],
      }
    : {
        checked:
          mode === "external"
            ? "The office signs and seals decisions itself."
            : "Seal and certificate are samples without legal force.",
        differences: [],
      };

export const handler = step({
  name: "verify-record",
  input: VerifyRecordInput,
  output: VerifyRecordOutput,
  run: inject(dependencies, verifyRecord),
});
