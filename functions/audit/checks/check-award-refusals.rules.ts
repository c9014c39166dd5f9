import { hasCouncilVote } from "#functions/nominations/stages/routes.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";

/** Finds the refusal that needed two people. Earlier releases let one person refuse a dispatch, also a bloc's winner. */
export const findLateAwardRefusal = ({ nomination, events }: NominationRecord): NominationEvent | undefined =>
  events.find(
    ({ kind, facts }) =>
      kind === "rejected" &&
      ("proposal" in facts ||
        (hasCouncilVote(nomination.route) && (facts.stage === "council-vote" || facts.stage === "decision"))),
  );

export function checkLateAwardRefusals(
  refused: readonly NominationRecord[],
  log: readonly SeatEvent[],
): VerificationCheck {
  const isApproved = (record: NominationRecord) => {
    const refusal = findLateAwardRefusal(record);
    const proposerId = refusal?.actor.kind === "person" ? refusal.actor.personId : undefined;
    return log.some(
      ({ kind, facts, actor }) =>
        kind === "refusal-approved" &&
        facts.nomination === record.nomination.id &&
        facts.proposal === refusal?.facts.proposal &&
        actor.kind === "person" &&
        actor.personId !== proposerId,
    );
  };
  return {
    checked: `${withCount(refused.length, "refusal")} that needed two people, each compared with its second person’s approval in the log of roles.`,
    differences: refused
      .filter((record) => !isApproved(record))
      .map(({ nomination }) => `${nomination.nominee.name} was refused, but the log holds no second person’s approval`),
  };
}
