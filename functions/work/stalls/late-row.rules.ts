import {
  groupTasks,
  type LateCount,
  sortByUrgency,
  type Task,
  type TaskRow,
} from "#functions/who-may-act/asked/task.rules.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { sumCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** Takes the dossiers that another row covers out of the row of late ones, and drops that row if none is left. */
export function listLateDossiersOnce(rows: readonly TaskRow[], now: Instant): readonly TaskRow[] {
  const lateRow = rows.find(({ lateCounts }) => lateCounts);
  if (!lateRow?.lateCounts) return rows;

  const otherRows = rows.filter((row) => row !== lateRow);
  const otherTasks = otherRows.flatMap(({ tasks }) => tasks);
  const lateCounts = lateRow.lateCounts
    .map((late) => ({ ...late, count: late.count - countCovered(late, otherTasks) }))
    .filter(({ count }) => count > 0);
  const total = sumCounts(lateCounts);
  if (total === lateRow.total) return rows;

  const tasks = lateRow.tasks
    .filter(({ since }) => lateCounts.some(({ due }) => due === toLocalDate(since)))
    .map((task) => ({ ...task, total, lateCounts }));
  return sortByUrgency([...otherRows, ...groupTasks(tasks, now)], now);
}

/** A task on a decision covers all of its awardees. */
function countCovered(late: LateCount, tasks: readonly Task[]): number {
  if (tasks.some(({ subject }) => subject.id === late.decision?.id)) return late.count;

  const nominations = tasks.filter(endsDelay).flatMap(({ nomination }) => nomination ?? []);
  return new Set(nominations.filter((one) => isCountedIn(late, one)).map(({ id }) => id)).size;
}

/** Other work on a late dossier, such as its province's submission, leaves it late. */
const endsDelay = ({ isStage, stalledSince }: Task): boolean => isStage === true || stalledSince !== undefined;

const counterKeys = [
  "seasonId",
  "allianceId",
  "award",
  "awaited",
  "role",
  "placeId",
  "clusterId",
  "decisionId",
  "since",
  "mark",
  "heldSince",
] as const;

export function isCountedIn(count: LateCount, nomination: ListedNomination): boolean {
  const own = toOpenCount(nomination);
  if (!own) return false;

  // A decision has its own deadline, which replaces that of its counter.
  const hasDeadline = count.decision !== undefined || own.due === count.due;
  const hasReminders = own.remindedOn?.join() === count.remindedOn?.join();
  return hasDeadline && hasReminders && counterKeys.every((key) => own[key] === count[key]);
}
