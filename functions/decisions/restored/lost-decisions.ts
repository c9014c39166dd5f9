import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { NumberInYear } from "#schemas/documents/produced-document.ts";
import type { DecisionNumber, Instant } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { restoreNoticeSeconds } from "#schemas/runtime/operation.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { type ArchiveDeps, listArchivedNumbers, uniqueNumbers } from "../archive/archived-decisions.ts";
import { loadNumberedFiles } from "../archive/signed-file.ts";
import { type RepeatedDecision, selectRepeatedAwardees } from "./repeated-awardees.rules.ts";

type LostDecisionDeps = ArchiveDeps & Pick<Deps, "clock" | "decisions">;
type LostNumberDeps = LostDecisionDeps & Pick<Deps, "mode" | "numbers" | "operation">;

/**
 * Lists the signed decisions that a restore took from the tables, and that this draft would repeat. Ask
 * `findEarlierIssue` too, because a draft that regains its own number repeats nothing.
 */
export async function listRepeatedDecisions(deps: LostDecisionDeps, draft: Decision): Promise<RepeatedDecision[]> {
  const unrecorded = await mapInBatches(listYearsAround(draft.openedAt, deps.clock.now()), async (year) =>
    selectUnrecorded(deps, year, await listArchivedInYear(deps, year)),
  );
  const files = await mapInBatches(unrecorded.flat(), (number) => loadNumberedFiles(deps, number));

  return files.flat().flatMap(({ paper: { number, date, record } }) => {
    const awardees = record ? selectRepeatedAwardees(draft, record) : [];
    const original = record?.amends?.decisionId === draft.id ? record.amends : undefined;
    return awardees.length === 0
      ? []
      : { number, date, awardees, original, isSameDraft: record?.decisionId === draft.id };
  });
}

/** Lists the used numbers that have neither a record nor a file. Empty unless the data was recently restored. */
export async function listLostNumbers(deps: LostNumberDeps): Promise<NumberInYear[]> {
  const now = deps.clock.now();
  const { isHeld, liveSince } = await deps.operation.load();
  const isRecentlyRestored = isHeld || (liveSince !== undefined && now < addSeconds(liveSince, restoreNoticeSeconds));
  if (!isRecentlyRestored) return [];

  const lost = await mapInBatches(listYearsAround(now, now), (year) => listLostInYear(deps, year));
  return uniqueNumbers(lost.flat());
}

async function listLostInYear(deps: LostNumberDeps, year: number): Promise<NumberInYear[]> {
  const [claimed, archived] = await Promise.all([deps.numbers.list(year), listArchivedInYear(deps, year)]);
  const withoutFile = claimed.filter((number) => !archived.includes(number));
  const lost = await selectUnrecorded(deps, year, withoutFile);
  // The office's register also numbers other papers, so its gaps mean nothing.
  if (deps.mode === "external") return lost;

  const known = [...claimed, ...archived];
  return lost.flatMap((last) => [...listGapBelow(last.number, known).map((number) => ({ number, year })), last]);
}

/** A restore reserves only the last of several lost numbers in a row. */
function listGapBelow(last: DecisionNumber, known: readonly DecisionNumber[]): number[] {
  if (typeof last === "string") return [];

  const lower = known.filter((number) => typeof number === "number").filter((number) => number < last);
  const first = Math.max(0, ...lower) + 1;
  return Array.from({ length: last - first }, (_, index) => first + index);
}

async function listArchivedInYear(deps: ArchiveDeps, year: number): Promise<DecisionNumber[]> {
  return (await listArchivedNumbers(deps, year)).map(({ number }) => number);
}

async function selectUnrecorded(
  { decisions }: Pick<Deps, "decisions">,
  year: number,
  numbers: readonly DecisionNumber[],
): Promise<NumberInYear[]> {
  const ids = await decisions.listIdsByNumber(year, numbers);
  return numbers.filter((_, index) => ids[index] === undefined).map((number) => ({ number, year }));
}

/** Begins a year early, because work that was lost in December is repeated in January. */
function listYearsAround(from: Instant, to: Instant): number[] {
  const first = yearOf(toLocalDate(from)) - 1;
  return Array.from({ length: yearOf(toLocalDate(to)) - first + 1 }, (_, index) => first + index);
}
