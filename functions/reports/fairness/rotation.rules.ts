import { fairnessRules } from "#schemas/catalogue/reports/fairness-rules.ts";
import { sum } from "#schemas/values/sum.ts";

/** One award in one year. `member` is the id of the winning province's alliance. */
export type AwardWin = { readonly year: number; readonly member: string };

/** A fraction: `count` out of `of`. */
export type Fraction = { readonly count: number; readonly of: number };

/** Statistics on how awards rotated among a cluster's members over the years. */
export type RotationStats = {
  /** Awards per year for each member, in the given member order. */
  readonly rows: readonly { readonly member: string; readonly counts: readonly number[] }[];
  /** Total awards in the period. */
  readonly awards: number;
  /**
   * Awards to a member that had none in the preceding years, out of the comparable awards: those with any award on
   * record in the preceding years.
   */
  readonly rested: Fraction;
  /** The longest streak of consecutive years with an award, and the members that achieved it. */
  readonly longestRun: { readonly years: number; readonly members: readonly string[] };
  /**
   * Award years after the first in which no member won again while another still had none. `strict` is true if that
   * holds for all of them, and undefined if there are too few years or members.
   */
  readonly turns: Fraction & { readonly strict: boolean | undefined };
};

/** Computes rotation statistics for a cluster. Wins before the period are used only for comparison. */
export function computeRotation(
  members: readonly string[],
  years: readonly number[],
  wins: readonly AwardWin[],
): RotationStats {
  const won = countWins(members, wins);
  const wonIn = (member: string, year: number) => won.get(member)?.get(year) ?? 0;
  const rows = members.map((member) => ({
    member,
    counts: years.map((year) => wonIn(member, year)),
  }));
  return {
    rows,
    awards: sum(rows.flatMap(({ counts }) => counts)),
    rested: restedFraction(members, years, wonIn),
    longestRun: findLongestRun(members, years, wonIn),
    turns: analyseTurns(
      members,
      years.map((year) => new Set(members.filter((member) => wonIn(member, year) > 0))),
    ),
  };
}

type WonIn = (member: string, year: number) => number;

function countWins(members: readonly string[], wins: readonly AwardWin[]) {
  const won = new Map(members.map((member) => [member, new Map<number, number>()]));
  for (const { member, year } of wins) {
    const counts = won.get(member);
    counts?.set(year, (counts.get(year) ?? 0) + 1);
  }
  return won;
}

function restedFraction(members: readonly string[], years: readonly number[], wonIn: WonIn): Fraction {
  const precedingYears = (year: number) =>
    Array.from({ length: fairnessRules.restYears }, (_, offset) => year - 1 - offset);
  const isRested = (member: string, year: number) =>
    precedingYears(year).every((earlier) => wonIn(member, earlier) === 0);
  const comparable = years.filter((year) => !members.every((member) => isRested(member, year)));
  const countAwards = (predicate: (member: string, year: number) => boolean) =>
    sum(
      comparable.flatMap((year) =>
        members.filter((member) => predicate(member, year)).map((member) => wonIn(member, year)),
      ),
    );
  return { count: countAwards(isRested), of: countAwards(() => true) };
}

function findLongestRun(
  members: readonly string[],
  years: readonly number[],
  wonIn: WonIn,
): RotationStats["longestRun"] {
  const runs = members.map((member) => {
    let longest = 0;
    let running = 0;
    for (const year of years) {
      running = wonIn(member, year) > 0 ? running + 1 : 0;
      longest = Math.max(longest, running);
    }
    return { member, longest };
  });
  const maxYears = Math.max(0, ...runs.map(({ longest }) => longest));
  return {
    years: maxYears,
    members: runs.filter(({ longest }) => maxYears > 0 && longest === maxYears).map((run) => run.member),
  };
}

function analyseTurns(members: readonly string[], byYear: readonly ReadonlySet<string>[]): RotationStats["turns"] {
  const awarded = byYear.filter((winners) => winners.size > 0);
  let roundWinners: ReadonlySet<string> = new Set();
  let conformingYears = 0;
  for (const [index, winners] of awarded.entries()) {
    const repeatWinners = [...winners].filter((member) => roundWinners.has(member));
    const stillWaiting = members.filter((member) => !roundWinners.has(member));
    // A repeat winner starts the next round, provided that this year completes the current one.
    const conforms = repeatWinners.length === 0 || stillWaiting.every((member) => winners.has(member));
    if (conforms && index > 0) conformingYears += 1;
    const updatedWinners = conforms ? new Set([...roundWinners, ...winners]) : winners;
    roundWinners = members.every((member) => updatedWinners.has(member))
      ? new Set(conforms ? repeatWinners : [])
      : updatedWinners;
  }
  const of = Math.max(0, awarded.length - 1);
  const hasEnoughData = awarded.length >= fairnessRules.minRotationYears && members.length > 1;
  return { count: conformingYears, of, strict: hasEnoughData ? conformingYears === of : undefined };
}
