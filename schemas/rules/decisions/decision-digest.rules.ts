import { Decision } from "../../decision.ts";
import { digestWithout } from "../../values/audit-chain.ts";

/**
 * Excluded from the digest: later amendments, which their own digests cover, what is copied from the signed file, and
 * workflow bookkeeping.
 */
const fieldsExcludedFromDigest = [
  "amendedBy",
  "restoredAmendments",
  "pending",
  "signedPlaces",
  "signedMode",
  "version",
  "taskToken",
  "resumed",
  "runs",
] as const;

/** Returns a digest of the content of a published or cancelled decision; undefined in any other state. */
export const endedDecisionDigest = (decision: Decision, sha256: (text: string) => string): string | undefined =>
  decision.state === "published" || decision.state === "cancelled"
    ? digestWithout(withoutNameAnswers(Decision.parse(decision)), fieldsExcludedFromDigest, sha256)
    : undefined;

/** The desk may change them after publication. */
function withoutNameAnswers(decision: Decision): Decision {
  return { ...decision, awardees: decision.awardees.map(({ nameAnswers: _nameAnswers, ...awardee }) => awardee) };
}
