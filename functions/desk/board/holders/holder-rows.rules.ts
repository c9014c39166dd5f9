import type { ListedWork } from "#functions/who-may-act/asked/task.rules.ts";
import { type HeldCount, type HolderFacts, toHeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { sumCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import type { StalledRow } from "../desk.rules.ts";
import { type Cause, isCountStalled, isObstacle, listCauses } from "./causes.rules.ts";
import type { CauseContext, Holder } from "./holder.rules.ts";

/** A holder's row of the board. Its figures follow the board's filter. */
export type HolderRow = Holder & {
  readonly shown: readonly HeldCount[];
  readonly late: number;
  /** How many are stalled without being late. */
  readonly stalled: number;
  readonly earliestDue: LocalDate | undefined;
  readonly causes: readonly Cause[];
};

/** Stands for the holder of a nomination whose workflow has opened no stage. */
const systemHolder = "system";

/** Returns the key of the row that has a nomination. */
export function findHolderKey(nomination: ListedNomination, facts: HolderFacts): string {
  const count = toOpenCount(nomination);
  return count ? toHeldCount(count, facts).holder : systemHolder;
}

type Selection = {
  readonly isShown: (count: HeldCount) => boolean;
  readonly stalledByHolder: ReadonlyMap<string, readonly StalledRow[]>;
  readonly holderFacts: HolderFacts;
};

/** Obstacles come first, then the most late nominations, then the oldest. */
export function buildHolderRows(
  holders: readonly Holder[],
  { isShown, stalledByHolder, holderFacts }: Selection,
  context: CauseContext,
): HolderRow[] {
  return holders
    .map((holder) => {
      const shown = holder.counts.filter(isShown);
      const found = stalledByHolder.get(holder.key) ?? [];
      return {
        ...holder,
        shown,
        late: sumCounts(shown.filter(({ isLate }) => isLate)),
        stalled: countStalled(holder, shown, found, holderFacts),
        earliestDue: findMostUrgent(shown)?.due,
        causes: listCauses(holder, shown, found, context),
      };
    })
    .filter(({ shown, causes }) => shown.length + causes.length > 0)
    .toSorted(
      (a, b) =>
        Number(b.causes.some(isObstacle)) - Number(a.causes.some(isObstacle)) ||
        b.late - a.late ||
        (a.earliestDue ?? "9").localeCompare(b.earliestDue ?? "9") ||
        a.name.localeCompare(b.name, "vi"),
    );
}

/** Adds the stalls that were `found` in dossiers to those that the counters show, and leaves out the late. */
function countStalled(
  holder: Holder,
  shown: readonly HeldCount[],
  found: readonly StalledRow[],
  facts: HolderFacts,
): number {
  const counted = shown.filter((count) => isCountStalled(count, holder) && !count.isLate);
  const uncounted = found.filter(({ nomination }) => {
    // A national board has no counters of a province's own season.
    const hasCounter = shown.some(({ seasonId }) => seasonId === nomination.seasonId);
    const count = hasCounter ? toOpenCount(nomination) : undefined;
    return !count || !isCountStalled(toHeldCount(count, facts), holder);
  });
  return sumCounts(counted) + uncounted.length;
}

/** Leaves out the work on each interruption that a row already gives as a cause. */
export function withoutShownInterruptions(work: readonly ListedWork[], rows: readonly HolderRow[]): ListedWork[] {
  const stalled = rows.flatMap(({ causes }) => causes).flatMap(({ examples }) => examples);
  const kindById = new Map(stalled.map(({ nomination, wait }) => [nomination.id, wait.turn?.interruption?.kind]));
  return work.filter(({ kind, subject }) => kindById.get(subject.id) !== kind);
}

export const findMostUrgent = (counts: readonly HeldCount[]): HeldCount | undefined =>
  counts.toSorted((a, b) => Number(b.isLate) - Number(a.isLate) || (a.due ?? "9").localeCompare(b.due ?? "9"))[0];

export const needsAttention = ({ late, causes }: HolderRow): boolean => late + causes.length > 0;
