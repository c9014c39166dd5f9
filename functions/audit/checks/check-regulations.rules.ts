import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";

/** Checks that each manually entered voting regulation used in a count has a two-person approval in the seat log. */
export function checkAppliedRegulations(
  regulations: readonly VoteRegulation[],
  events: readonly SeatEvent[],
): VerificationCheck {
  const approved = events.flatMap(({ kind, facts }) => (kind === "regulated" ? facts.rule : []));
  return {
    checked: "Manually entered voting rules used to count the sessions, compared with the log.",
    differences: regulations
      .filter((item) => !approved.includes(canonicalJson(item)))
      .map(({ number }) => `${number}: the log has no approval of this rule`),
  };
}

/**
 * Checks that the stored voting regulations are exactly those that the seat log shows as approved and not withdrawn.
 */
export function checkRegulations(
  regulations: readonly VoteRegulation[],
  events: readonly SeatEvent[],
): VerificationCheck {
  const approved = new Map<string, string>();
  for (const { kind, facts } of events) {
    const { regulation = "", rule = "" } = facts;
    if (kind === "regulated") approved.set(regulation, rule);
    if (kind === "withdrawn") approved.delete(regulation);
  }
  const stored = new Map(regulations.map((item) => [item.id, canonicalJson(item)]));
  return {
    checked: `Manually entered voting rules: ${regulations.length}, each compared with its two-person approval in the log.`,
    differences: [...new Set([...approved.keys(), ...stored.keys()])]
      .filter((id) => approved.get(id) !== stored.get(id))
      .map((id) => `${id}: the stored rule differs from the log`),
  };
}
