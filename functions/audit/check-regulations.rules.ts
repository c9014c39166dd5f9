import type { SeatEvent } from "../../schemas/seat-change.ts";
import type { Check } from "../../schemas/verification.ts";
import type { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { canonical } from "../../schemas/values/audit-chain.ts";

/** Whether the rules entered by hand by which sessions were counted are those that two people had agreed to. */
export const checkCountedBy = (
  regulations: readonly VoteRegulation[],
  events: readonly SeatEvent[],
): Check => {
  const agreed = events.flatMap(({ kind, facts }) => (kind === "regulated" ? facts["rule"] : []));
  return {
    checked: "Rules of votes entered by hand, by which sessions were counted: as the log has them.",
    differences: regulations
      .filter((one) => !agreed.includes(canonical(one)))
      .map(({ number }) => `${number}: nobody agreed to this rule, by the log`),
  };
};

/** Whether those that count for the next sessions are all that were agreed to and not withdrawn, and no others. */
export const checkRegulations = (
  regulations: readonly VoteRegulation[],
  events: readonly SeatEvent[],
): Check => {
  const agreed = new Map<string, string>();
  for (const { kind, facts } of events) {
    const { regulation = "", rule = "" } = facts;
    if (kind === "regulated") agreed.set(regulation, rule);
    if (kind === "withdrawn") agreed.delete(regulation);
  }
  const kept = new Map(regulations.map((one) => [one.id, canonical(one)]));
  return {
    checked: `Rules of votes entered by hand: ${regulations.length}, each as two people agreed to it by the log.`,
    differences: [...new Set([...agreed.keys(), ...kept.keys()])]
      .filter((id) => agreed.get(id) !== kept.get(id))
      .map((id) => `${id}: kept otherwise than the log has it`),
  };
};
