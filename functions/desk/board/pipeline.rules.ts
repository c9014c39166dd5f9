import { nationalStageNames, type StageName } from "../../../schemas/catalogue/stages.ts";
import type { ListedNomination } from "../../../schemas/nominations/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import type { WaitingTotals } from "../../../schemas/nominations/stage.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { isOverdue } from "./desk-filter.rules.ts";

export type PipelineColumn = {
  /** The value of the board's stage filter. */
  readonly stage: StageName | "returned";
  readonly count: number;
  readonly overdue: number;
};

type Waiting = {
  readonly stage: PipelineColumn["stage"] | undefined;
  readonly count: number;
  readonly isLate: boolean;
};

/** Counts a list that holds every open nomination. */
export function countListed(nominations: readonly ListedNomination[], now: Instant) {
  return sumByStage(
    nominations.map((nomination) => ({
      stage:
        nomination.state === "returned" ? "returned" : nomination.route[nomination.current]?.name,
      count: 1,
      isLate: isOverdue(nomination, now),
    })),
  );
}

/** Counts from the sweep's totals, which cost one read at any size. */
export function countSwept(waiting: WaitingTotals["totals"], now: Instant) {
  return sumByStage(
    waiting.map(({ awaited, count, due }) => ({
      stage: awaited === "revision" ? "returned" : awaited,
      count,
      isLate: due !== undefined && due < toLocalDate(now),
    })),
  );
}

function sumByStage(waiting: readonly Waiting[]): readonly PipelineColumn[] {
  const sum = (items: readonly Waiting[]) => items.reduce((total, { count }) => total + count, 0);
  return (["returned", ...nationalStageNames] as const).map((stage) => {
    const here = waiting.filter((item) => item.stage === stage);
    return { stage, count: sum(here), overdue: sum(here.filter(({ isLate }) => isLate)) };
  });
}

const maxSheets = 18;

/** Scales all piles alike, and keeps a sheet for any count above zero. */
export function countSheets(count: number, columns: readonly PipelineColumn[]): number {
  const highest = Math.max(maxSheets, ...columns.map((column) => column.count));
  return Math.ceil((count * maxSheets) / highest);
}
