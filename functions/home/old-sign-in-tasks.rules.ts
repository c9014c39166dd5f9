import type { WorkKind } from "#functions/who-may-act/asked/kinds.messages.ts";

/**
 * A unit's own work, and the call to vote, whose button asks for a code. Other rows may name rival nominees, a tie, or
 * the members who have not voted.
 */
const shownKinds: readonly WorkKind[] = [
  "season",
  "pledge",
  "refusedJoin",
  "draft",
  "pendingSubmission",
  "missedDraft",
  "unofferedDraft",
  "endedUnitDraft",
  "revision",
  "revisionWithoutPlace",
  "facts",
  "report",
  "question",
  "ballot",
];

export const isShownToOldSignIn = ({ kind }: { readonly kind: WorkKind }): boolean => shownKinds.includes(kind);
