import { roundPercent } from "#functions/platform/pure/percent.ts";
import type { BenchmarkShare } from "#schemas/catalogue/reports/fairness-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import type { NominationSum } from "#schemas/report-sums.ts";
import { fairnessMessages } from "./fairness.messages.ts";
import type { Fraction } from "./rotation.rules.ts";

/** The shares of first-time nominees and of cooperatives, among all nominated and among those chosen. */
export type NomineeShares = {
  readonly firstTime: { readonly nominated: Fraction; readonly chosen: Fraction };
  readonly cooperative: { readonly nominated: Fraction; readonly chosen: Fraction };
};

/** Computes the shares of first-time nominees and of cooperatives, including their staff. */
export function computeShares(sums: readonly NominationSum[]): NomineeShares {
  const sumOf = (name: Exclude<keyof NominationSum, "allianceId" | "award" | "seasonId">) =>
    sums.reduce((total, sum) => total + (sum[name] ?? 0), 0);
  const [nominated, chosen] = [sumOf("nominated"), sumOf("chosen")];
  return {
    firstTime: {
      nominated: { count: sumOf("firstTime"), of: nominated },
      chosen: { count: sumOf("chosenFirstTime"), of: chosen },
    },
    cooperative: {
      nominated: { count: sumOf("cooperative"), of: nominated },
      chosen: { count: sumOf("chosenCooperative"), of: chosen },
    },
  };
}

export const toRoundedPercent = ({ count, of }: Fraction): number | undefined =>
  of === 0 ? undefined : roundPercent(count, of);

/** Returns whether a fraction is strictly above a benchmark share; undefined if the total is 0. */
export const exceedsShare = ({ count, of }: Fraction, { percent }: BenchmarkShare): boolean | undefined =>
  of === 0 ? undefined : count * 100 > percent * of;

type ShareRow = {
  readonly measure: string;
  readonly part: Fraction;
  readonly percent: number | undefined;
  /** Whether the row has a benchmark. Only the cooperative rows do. */
  readonly compared: boolean;
};

/** Returns the four localised rows of the shares table. */
export function shareRows({ firstTime, cooperative }: NomineeShares, language: Language): ShareRow[] {
  const messages = fairnessMessages[language].shares;
  const row = (group: string, of: string, part: Fraction, compared: boolean): ShareRow => ({
    measure: `${group} – ${of}`,
    part,
    percent: toRoundedPercent(part),
    compared,
  });
  return [
    row(messages.firstTime, messages.nominated, firstTime.nominated, false),
    row(messages.firstTime, messages.chosen, firstTime.chosen, false),
    row(messages.cooperative, messages.nominated, cooperative.nominated, true),
    row(messages.cooperative, messages.chosen, cooperative.chosen, true),
  ];
}
