import type { ListedNomination } from "../../../schemas/nominations/nomination.ts";
import type { OpenCount } from "../../../schemas/nominations/stage.ts";
import type { Seat } from "../../../schemas/registry/registry.ts";
import { selectReviewCounts, sumCounts, toOpenCount } from "../../../schemas/rules/open-counts.rules.ts";
import type { TaskRow } from "../task.rules.ts";

type Known = {
  readonly counts: readonly OpenCount[];
  readonly seats: readonly Seat[];
  /** The nominations from which the tasks were derived. */
  readonly loaded: readonly ListedNomination[];
};

/** Gives a row of a cut list its total: its own tasks, and what the counters hold beyond the loaded rows. */
export function withTotal(row: TaskRow, { counts, seats, loaded }: Known): TaskRow {
  const counted = row.hasMore ? selectCounts(row, counts, seats) : [];
  if (counted.length === 0) return row;
  const all = [...loaded, ...row.tasks.flatMap(({ nomination }) => nomination ?? [])];
  const seen = [...new Map(all.map((one) => [one.id, one])).values()].flatMap((one) => toOpenCount(one) ?? []);
  const unseen = sumCounts(counted) - selectCounts(row, seen, seats).length;
  // The lists lag behind the counters, so the row keeps its "at least".
  if (unseen < 0) return row;
  const total = row.tasks.length + unseen;
  return { ...row, total, tasks: row.tasks.map((task) => ({ ...task, total })) };
}

function selectCounts(
  { kind, nomination }: TaskRow,
  counts: readonly OpenCount[],
  seats: readonly Seat[],
): OpenCount[] {
  const active = counts.filter(({ mark }) => mark !== "held");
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
  if (kind !== "submission" && kind !== "dispatch") return [];
  return counts.filter(
    ({ submission, allianceId, awaited }) =>
      submission === "missing" &&
      allianceId === nomination?.allianceId &&
      (awaited === "dispatch") === (kind === "dispatch"),
  );
}
