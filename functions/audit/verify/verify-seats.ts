import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Decision } from "#schemas/decision.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { checkLateAwardRefusals, findLateAwardRefusal } from "../checks/check-award-refusals.rules.ts";
import { checkDeadlines, checkEarlierAwards, checkLegalChanges } from "../checks/check-entries.rules.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { checkAppliedRegulations, checkRegulations } from "../checks/check-regulations.rules.ts";
import { checkSeats, checkSigner } from "../checks/check-seats.rules.ts";
import { loadSeatLog } from "./load-seat-log.ts";
import { tryRead } from "./read-records.ts";

/**
 * Verifies the current holders of decision-making seats, the voting regulations, the legal register and the confirmed
 * earlier awards against the seat log.
 */
export async function verifySeats(
  deps: Pick<Deps, "calendar" | "clock" | "hasher" | "earlierAwards" | "registry" | "seatChanges">,
): Promise<readonly VerificationCheck[]> {
  const today = toLocalDate(deps.clock.now());
  const log = await loadSeatLog(deps);
  const holders = await deps.registry.listHoldersByOrganisation(nationalAllianceId, today);
  const held = holders
    .filter(({ role }) => isDecidingRole(role.role))
    .map(({ person, role }) => ({ ...role, email: person.email }));
  const regulations = await deps.registry.listRegulations();
  return [
    ...checkSeats(log, held, today, deps.hasher),
    checkRegulations(regulations, log.events),
    ...checkLegalChanges(await deps.registry.listLegalChanges(), log.events),
    ...checkDeadlines((await deps.calendar.load()).deadlines, log.events),
    ...checkEarlierAwards(await deps.earlierAwards.listByState("confirmed"), log.events, deps.hasher),
  ];
}

/** Verifies that the manually entered regulations used to count the sessions were approved. */
export async function verifyAppliedRegulations(
  deps: Pick<Deps, "seatChanges">,
  sessions: readonly Session[],
): Promise<readonly VerificationCheck[]> {
  const regulations = sessions.flatMap((session) => session.regulations ?? []);
  if (regulations.length === 0) return [];
  const result = await tryRead("the log of roles", () => loadSeatLog(deps));
  return result.outcome === "read"
    ? [checkAppliedRegulations(regulations, result.found.events)]
    : [{ checked: "Manually entered voting rules.", differences: [result.why] }];
}

/** Verifies that a second person approved each refusal of a dossier that had reached the council. */
export async function verifyLateAwardRefusals(
  deps: Pick<Deps, "seatChanges">,
  records: readonly NominationRecord[],
): Promise<readonly VerificationCheck[]> {
  const refused = records.filter(findLateAwardRefusal);
  if (refused.length === 0) return [];
  const result = await tryRead("the log of roles", () => loadSeatLog(deps));
  return result.outcome === "read"
    ? [checkLateAwardRefusals(refused, result.found.events)]
    : [{ checked: "Refusals.", differences: [result.why] }];
}

/** Verifies that a decision's signer held the signing seat at the time. */
export async function verifySeatOfSigner(
  deps: Pick<Deps, "seatChanges">,
  decision: Decision,
): Promise<readonly VerificationCheck[]> {
  const result = await tryRead("the log of roles", () => loadSeatLog(deps));
  return result.outcome === "read"
    ? checkSigner(decision, result.found, signingSeat)
    : [{ checked: "Signer.", differences: [result.why] }];
}
