import type { Amendment, DecisionReference } from "#schemas/decision.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { GrantSum } from "#schemas/report-sums.ts";
import type { DecisionNumberAndDate } from "#schemas/rules/decisions/decision-citation.rules.ts";
import { compareDecisionNumbers } from "#schemas/rules/decisions/decision-number.rules.ts";
import { compareNames } from "#schemas/values/name-order.ts";
import { firstDayOfPeriod, lastDayOfPeriod, type ResultsPeriod } from "./period.rules.ts";

/** Something that affects the awards of a period and may postdate a copy of its report. */
export type LaterChange =
  | {
      readonly kind: "amendment";
      readonly date: LocalDate;
      readonly by: DecisionNumberAndDate;
      readonly amends: Amendment;
    }
  | {
      readonly kind: "merger";
      readonly date: LocalDate;
      readonly from: readonly string[];
      readonly into: string;
    };

type ChangeData = {
  readonly period: ResultsPeriod;
  readonly today: LocalDate;
  readonly alliances: readonly Organisation[];
  readonly granted: readonly GrantSum[];
  readonly decisions: readonly DecisionReference[];
};

/**
 * Lists, oldest first, the amendments of a period's decisions that were issued after it ended, and the mergers of its
 * honoured provinces. A merger within the period is listed too, because it may have been entered afterwards.
 */
export function listLaterChanges({ period, today, alliances, granted, decisions }: ChangeData): LaterChange[] {
  const [firstDay, lastDay] = [firstDayOfPeriod(period), lastDayOfPeriod(period)];
  if (today <= lastDay) return [];
  const amendments = decisions
    .toSorted((a, b) => compareDecisionNumbers(a.number ?? 0, b.number ?? 0))
    .flatMap(({ number, date, amends }): LaterChange[] =>
      amends &&
      number !== undefined &&
      date !== undefined &&
      date > lastDay &&
      firstDay <= amends.date &&
      amends.date <= lastDay
        ? [{ kind: "amendment", date, by: { number, date }, amends }]
        : [],
    );
  const honoured = new Set(granted.map(({ province }) => province));
  const mergers = alliances
    .filter(({ from }) => firstDay < from && from <= today)
    .toSorted((a, b) => compareNames(a.province, b.province))
    .flatMap(({ from: date, province: into, predecessors }): LaterChange[] => {
      const from = alliances
        .filter(({ id }) => predecessors.includes(id))
        .map(({ province }) => province)
        .sort(compareNames);
      return from.some((province) => honoured.has(province)) ? [{ kind: "merger", date, from, into }] : [];
    });
  return [...amendments, ...mergers].sort((a, b) => a.date.localeCompare(b.date));
}

/** Counts the awards that were revoked after their period ended. */
export const countRevokedLater = (changes: readonly LaterChange[]): number =>
  changes.reduce(
    (count, change) =>
      count + (change.kind === "amendment" && change.amends.act === "revoke" ? change.amends.lines.length : 0),
    0,
  );
