import type { Instant } from "#schemas/primitives.ts";
import { workingDayStart, workingSecondsBetween } from "#schemas/values/working-days.ts";
import type { SessionHead } from "#schemas/votes/session.ts";

/** The time in which no signer is emailed, unless he asks for his link or the desk reminds him. */
export type Proofreading = {
  readonly vote: Pick<SessionHead, "id" | "title">;
  readonly endsAt: Instant;
  readonly isOver: boolean;
};

const minProofreadingSeconds = 4 * 3600;

/**
 * Returns until when the desk proofreads a vote's drafts: the first working morning that leaves her four working hours
 * after the count. Undefined for a vote that opened at once, whose signer is asked at once.
 */
export function findProofreadingEnd({
  calledAt,
  results,
}: Pick<SessionHead, "calledAt" | "results">): Instant | undefined {
  const countedAt = results.at(-1)?.countedAt;
  if (calledAt === undefined || countedAt === undefined) return undefined;

  const nextMorning = workingDayStart(countedAt, 1);
  const isEnough = workingSecondsBetween(countedAt, nextMorning) >= minProofreadingSeconds;
  return isEnough ? nextMorning : workingDayStart(countedAt, 2);
}
