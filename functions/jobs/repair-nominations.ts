import { loadUnitContexts } from "#functions/nominations/concerns/load-unit-contexts.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { mayBeOutdated } from "#functions/nominations/concerns/stored-concerns.rules.ts";
import { recusalBatchSize, refreshReview } from "#functions/nominations/stages/refresh-recusals.ts";
import { findCoveringSession, isOnList } from "#functions/nominations/stages/waiting.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { followUpAwardRefusal } from "#functions/registry/second-approval/ask-for-award-refusal.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { applyLateTimeout } from "./apply-late-timeout.ts";
import { followCouncilDay } from "./follow-council-day.ts";
import { followIntake } from "./follow-intake.ts";
import { followEndedUnit } from "./mergers/follow-ended-unit.ts";
import { moveFromDayOff } from "./move-from-day-off.ts";
import { followPlaces } from "./places/follow-places.ts";
import { followNewOfficers } from "./reminders/follow-new-officers.ts";
import type { SweepDeps } from "./sweep-deps.ts";
import type { SweepSteps } from "./sweep-steps.ts";

/** What the repairs of one batch share. `contextOf` is undefined if the units could not be loaded. */
type Known = {
  readonly unfinished: readonly SessionSummary[];
  readonly contextOf: Awaited<ReturnType<typeof loadUnitContexts>> | undefined;
};

type Repair = {
  /** Names a failure in the log. */
  readonly name: string;
  readonly apply: (deps: SweepDeps, nomination: Nomination, known: Known) => Promise<Nomination | undefined>;
  readonly batchSize?: number;
};

/** What time, or a change elsewhere, can outdate on an open nomination. Each row gets the result of the one before it. */
const repairs: readonly Repair[] = [
  { name: "Follow up refusal", apply: followRefusal },
  { name: "Refresh concerns", apply: refreshOutdatedConcerns },
  { name: "Follow unit", apply: async (deps, one) => followNewOfficers(deps, await followEndedUnit(deps, one)) },
  { name: "Move deadline", apply: moveDeadline },
  { name: "Follow places", apply: (deps, one) => followPlaces(deps, one) },
  { name: "Apply late timeout", apply: (deps, one, { unfinished }) => applyLateTimeout(deps, one, unfinished) },
  // A term that begins or ends overnight, a merger and an import all change who is recused.
  { name: "Refresh recusals", apply: (deps, one) => refreshReview(deps, one), batchSize: recusalBatchSize },
];

/** Applies each repair to a batch of nominations. One whose repair fails goes on as it was. */
export async function repairNominations(
  deps: SweepDeps,
  batch: readonly Nomination[],
  unfinished: readonly SessionSummary[],
  attempt: SweepSteps["attempt"],
): Promise<readonly Nomination[]> {
  const known = { unfinished, contextOf: await attempt("Load units", () => loadUnitContexts(deps, batch)) };

  let current = batch;
  for (const { name, apply, batchSize } of repairs) {
    const repair = async (one: Nomination) => (await attempt(name, () => apply(deps, one, known), one.id)) ?? one;
    current = await mapInBatches(current, repair, batchSize);
  }
  return current;
}

async function followRefusal(deps: SweepDeps, nomination: Nomination): Promise<Nomination | undefined> {
  return nomination.refusal ? followUpAwardRefusal(deps, nomination.id) : nomination;
}

async function refreshOutdatedConcerns(
  deps: SweepDeps,
  nomination: Nomination,
  { unfinished, contextOf }: Known,
): Promise<Nomination | undefined> {
  if (nomination.refusal) return nomination;

  // Every other approval refreshes the concerns itself, but a ballot reads no nomination.
  const session = findCoveringSession(nomination, unfinished);
  const isOnBallot = session?.state === "open" && isOnList(session, nomination);
  if (!isOnBallot && contextOf && !mayBeOutdated(nomination, contextOf(nomination))) return nomination;

  const [refreshed] = await refreshConcerns(deps, [nomination]);
  return refreshed;
}

async function moveDeadline(deps: SweepDeps, nomination: Nomination, { unfinished }: Known): Promise<Nomination> {
  const onWorkingDay = await moveFromDayOff(deps, nomination);
  return followCouncilDay(deps, await followIntake(deps, onWorkingDay), unfinished);
}
