import { planStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import { isAwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { isStage, stages } from "#schemas/catalogue/stages.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { findCountDeadline, isCountPaused } from "#schemas/rules/open-counts.rules.ts";

/** A stage, or the unit's response to a return. */
export type Stop = OpenCount["awaited"];

/**
 * `clear` has nothing waiting for now, `behind` waits for an earlier step, and `later` has not begun. `undone` is
 * preparation that somebody else must do.
 */
export type StepState = "behind" | "clear" | "done" | "late" | "later" | "running" | "undone" | "yours";

/** `isRecused`: they wait at the viewer's seat, but she may appraise none of them. */
export type SeasonCount = HeldCount & { readonly isRecused?: boolean };

export const isVoting = ({ seat, awaited }: HeldCount): boolean => !seat && awaited !== "revision";

/** A vote that has opened has met its counter's deadline, and nobody expects a dossier without a place back. */
export const canBeLate = (count: HeldCount): boolean => !isVoting(count) && findCountDeadline(count) !== "last-day";

/** Finds the earliest deadline that somebody has yet to meet. */
export function findNextDue(counts: readonly HeldCount[]): LocalDate | undefined {
  const inTime = counts.filter((count) => canBeLate(count) && !count.isLate);
  return inTime.flatMap(({ due }) => due ?? []).toSorted()[0];
}

export type SeasonProgress = {
  readonly season: Season;
  readonly today: LocalDate;
  readonly viewer: Viewer;
  /** The season's open dossiers. */
  readonly counts: readonly SeasonCount[];
  readonly hasDossiers: boolean;
};

export const isSeasonFinished = ({ id, closes }: Season, counts: readonly OpenCount[], today: LocalDate): boolean =>
  closes < today && !counts.some(({ seasonId }) => seasonId === id);

/** A returned dossier precedes every stage, because it may have to pass them all again. */
const order: readonly Stop[] = ["revision", ...Object.keys(stages).filter(isStage)];

/** Lists the stages on the routes of a season's awards, and any other place where one of its dossiers waits. */
export function listSeasonStages({ awards, kind, allianceId }: Season, counts: readonly OpenCount[] = []): Stop[] {
  const planned = awards.filter(isAwardCode).flatMap((award): Stop[] => {
    // In a national season, only the Alliance's own units ask for a State award.
    const owner = allianceId === undefined && !isNationalAward(award) ? "unit" : "cooperative";
    return planStageRoute({ award, season: kind, owner });
  });
  return order.filter((stage) => planned.includes(stage) || counts.some(({ awaited }) => awaited === stage));
}

/** Whether a season has awards that end with a submission, or with a province's own decision. */
export const hasPapers = (season: Season): boolean => listSeasonStages(season).includes("dispatch");

export const awaitsViewer = (count: SeasonCount, viewer: Viewer): boolean =>
  !(isCountPaused(count) || count.isRecused) &&
  count.seat !== undefined &&
  findViewerSeat(viewer, [count.seat.role], count.seat.organisationId) !== undefined;

export function judgeStage(stage: Stop, { season, today, viewer, counts, hasDossiers }: SeasonProgress): StepState {
  const here = counts.filter(({ awaited }) => awaited === stage);
  if (here.some(({ isLate }) => isLate)) return "late";
  if (here.length > 0) return here.some((count) => awaitsViewer(count, viewer)) ? "yours" : "running";
  if (!hasDossiers) return "later";
  if (today <= season.closes) return "clear";
  return counts.some(({ awaited }) => order.indexOf(awaited) < order.indexOf(stage)) ? "behind" : "done";
}
