import { nationalStageNames, type StageName } from "../../../schemas/catalogue/stages.ts";
import type { OpenCount } from "../../../schemas/nominations/stage.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { isCountOverdue, sumCounts } from "../../../schemas/rules/open-counts.rules.ts";
import { isCoveredBySession, type SessionScope } from "../../nominations/stages/waiting.rules.ts";
import type { DeskFilter } from "./desk-filter.rules.ts";

export type PipelineColumn = {
  /** The value of the board's stage filter. */
  readonly stage: StageName | "returned";
  readonly count: number;
  readonly overdue: number;
  readonly held: number;
  /** Stalled for a reason other than lateness. */
  readonly stalled: number;
};

const toColumn = ({ awaited }: OpenCount): PipelineColumn["stage"] => (awaited === "revision" ? "returned" : awaited);

const isInSession = (count: OpenCount, sessions: readonly SessionScope[]): boolean =>
  count.awaited !== "revision" && isCoveredBySession(sessions, count, count.awaited);

const isUndecided = ({ mark, awaited }: OpenCount): boolean => mark === "undecided" && awaited !== "revision";

/** Selects what a session left undecided, and no new one has taken up. */
export const selectUndecided = (counts: readonly OpenCount[], sessions: readonly SessionScope[]): OpenCount[] =>
  counts.filter((count) => isUndecided(count) && !isInSession(count, sessions));

/** Counts the stalls that the counters can see: what is overdue or undecided, and not being voted on. */
export const countStalled = (counts: readonly OpenCount[], sessions: readonly SessionScope[], now: Instant): number =>
  sumCounts(
    counts.filter((count) => (isUndecided(count) || isCountOverdue(count, now)) && !isInSession(count, sessions)),
  );

export function buildPipeline(
  counts: readonly OpenCount[],
  stalled: readonly OpenCount[],
  now: Instant,
): PipelineColumn[] {
  return (["returned", ...nationalStageNames] as const).map((stage) => {
    const here = counts.filter((count) => toColumn(count) === stage);
    return {
      stage,
      count: sumCounts(here),
      overdue: sumCounts(here.filter((count) => isCountOverdue(count, now))),
      held: sumCounts(here.filter(({ mark }) => mark === "held")),
      stalled: sumCounts(stalled.filter((count) => toColumn(count) === stage)),
    };
  });
}

export const isCountable = ({ name, province, frozenOnly }: DeskFilter): boolean =>
  name.trim() === "" && province.trim() === "" && !frozenOnly;

/** Undefined for a filter that the counters cannot answer. */
export function selectMatches(counts: readonly OpenCount[], filter: DeskFilter, now: Instant): OpenCount[] | undefined {
  const { season, stage, overdueOnly } = filter;
  if (!isCountable(filter)) return undefined;
  return counts.filter(
    (count) =>
      (season === "" || count.seasonId === season) &&
      (stage === "" || toColumn(count) === stage) &&
      (!overdueOnly || isCountOverdue(count, now)),
  );
}

const maxSheets = 18;

/** Scales all piles alike, and keeps a sheet for any count above zero. */
export function countSheets(count: number, columns: readonly PipelineColumn[]): number {
  const highest = Math.max(maxSheets, ...columns.map((column) => column.count));
  return Math.ceil((count * maxSheets) / highest);
}
