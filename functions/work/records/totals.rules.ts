import type { TaskRow } from "#functions/who-may-act/asked/task.rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { selectReviewCounts, sumCounts, toOpenCount, isCountBlocked } from "#schemas/rules/open-counts.rules.ts";

type Known = {
  readonly counts: readonly OpenCount[];
  readonly seats: readonly Seat[];
  /** The nominations from which the tasks were derived. */
  readonly loaded: readonly ListedNomination[];
  /** How many nominations lack a submission, by the id of their alliance. */
  readonly unsubmitted: ReadonlyMap<string, number>;
};

/** Gives a row of a cut list its total: its own tasks, and what the counters hold beyond the loaded rows. */
export function withTotal(row: TaskRow, known: Known): TaskRow {
  const total = row.hasMore ? findTotal(row, known) : undefined;
  // The lists and the counters can lag behind each other, and the row then keeps its "at least".
  if (total === undefined || total < row.tasks.length) return row;
  return { ...row, total, tasks: row.tasks.map((task) => ({ ...task, total })) };
}

function findTotal(row: TaskRow, { counts, seats, loaded, unsubmitted }: Known): number | undefined {
  if (row.kind === "submission") return unsubmitted.get(row.nomination?.allianceId ?? "");
  const counted = selectCounts(row, counts, seats);
  if (counted.length === 0) return undefined;
  const all = [...loaded, ...row.tasks.flatMap(({ nomination }) => nomination ?? [])];
  const seen = [...new Map(all.map((one) => [one.id, one])).values()].flatMap((one) => toOpenCount(one) ?? []);
  return row.tasks.length + sumCounts(counted) - selectCounts(row, seen, seats).length;
}

function selectCounts(
  { kind, nomination }: TaskRow,
  counts: readonly OpenCount[],
  seats: readonly Seat[],
): OpenCount[] {
  const active = counts.filter((count) => !isCountBlocked(count));
  if (kind === "review") return selectReviewCounts(active, seats);
  if (kind === "councilSession")
    return active.filter(({ awaited, seasonId }) => awaited === "council-vote" && seasonId === nomination?.seasonId);
  if (kind === "undecided")
    return active.filter(
      ({ mark, seasonId, awaited, clusterId }) =>
        mark === "undecided" &&
        seasonId === nomination?.seasonId &&
        awaited === nomination.route[nomination.current]?.name &&
        (clusterId === undefined || clusterId === nomination.clusterId),
    );
  if (kind !== "dispatch") return [];
  return active.filter(({ allianceId, awaited }) => awaited === "dispatch" && allianceId === nomination?.allianceId);
}
