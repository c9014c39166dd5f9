import { Decision } from "../decision.ts";
import { digestWithout } from "../values/audit-chain.ts";

/** What later decisions do to one, which theirs prove, and what only keeps it going. */
const notItsOwn = ["amendedBy", "pending", "version", "taskToken", "resumed", "runs"] as const;

/** One digest over all that a decision says, once it was published or cancelled; nothing before. */
export const endedDecisionDigest = (
  decision: Decision,
  sha256: (text: string) => string,
): string | undefined =>
  decision.state === "published" || decision.state === "cancelled"
    ? digestWithout(Decision.parse(decision), notItsOwn, sha256)
    : undefined;
