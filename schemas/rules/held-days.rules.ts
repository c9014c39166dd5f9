import type { Nomination } from "../nominations/nomination.ts";
import type { Instant } from "../primitives.ts";
import { type DeadlineExtension, findStepStart } from "../values/wait.ts";
import { dueAfterWorkingDays, extendedDueDate, type TimedStage, workingDaysBetween } from "../values/working-days.ts";
import { type BlockFields, isBlocked, onHoldSince } from "./blocks.rules.ts";

export type HeldNomination = BlockFields & Pick<Nomination, "wait">;

/**
 * Counts the working days for which the present blocks have stopped a stage's clock. Blocks may overlap, so the days
 * before the last lifted one are left out: they were given back then.
 */
export function countHeldDays(nomination: HeldNomination, openedAt: Instant, at: Instant): number {
  const { state, noted, wait } = nomination;
  const duplicateSince = isBlocked({ state, noted }) ? (wait?.duplicateSince ?? openedAt) : undefined;
  const [blockedAt = at] = [onHoldSince(nomination), duplicateSince].filter((one) => one !== undefined).toSorted();
  const liftedAt = wait?.extensions?.findLast(({ reason }) => reason === "hold-lifted")?.at ?? openedAt;
  return Math.max(0, Math.min(...[blockedAt, liftedAt, openedAt].map((from) => workingDaysBetween(from, at))));
}

/** Gives a holder the held working days back, and at least the time that a late holder gets. */
export function buildHoldExtension(
  blocked: HeldNomination,
  stage: TimedStage,
  at: Instant,
): Omit<DeadlineExtension, "from"> {
  const heldDays = countHeldDays(blocked, stage.openedAt, at);
  const due = heldDays > 0 ? dueAfterWorkingDays(stage.due, heldDays) : stage.due;
  const to = extendedDueDate({ ...stage, due }, at, findStepDays(blocked));
  return { at, to, reason: "hold-lifted", ...(heldDays > 0 && { heldDays }) };
}

/** These begin a new step within a stage, with that step's full time. */
const fullTimeReasons: ReadonlySet<DeadlineExtension["reason"]> = new Set([
  "decision-drafted",
  "external-signing",
  "place-added",
]);

/** Undefined if the stage's own days apply. */
function findStepDays({ wait }: HeldNomination): number | undefined {
  const start = findStepStart(wait);
  return start && fullTimeReasons.has(start.reason) ? workingDaysBetween(start.at, start.to) : undefined;
}
