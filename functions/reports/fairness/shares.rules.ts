import type { NamedShare } from "../../../schemas/catalogue/fairness-rules.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { NominationSum } from "../../../schemas/report-sums.ts";
import { fairnessWords } from "./fairness.messages.ts";
import type { Part } from "./rotation.rules.ts";

/** Parts of those who were nominated, and of those of them who were chosen. */
export type Shares = {
  readonly firstTime: { readonly nominated: Part; readonly chosen: Part };
  readonly cooperative: { readonly nominated: Part; readonly chosen: Part };
};

/** Adds up first-time nominees and cooperatives, people who work in one included. */
export const shares = (sums: readonly NominationSum[]): Shares => {
  const all = (name: Exclude<keyof NominationSum, "allianceId" | "award" | "seasonId">) =>
    sums.reduce((total, sum) => total + sum[name], 0);
  const [nominated, chosen] = [all("nominated"), all("chosen")];
  return {
    firstTime: {
      nominated: { count: all("firstTime"), of: nominated },
      chosen: { count: all("chosenFirstTime"), of: chosen },
    },
    cooperative: {
      nominated: { count: all("cooperative"), of: nominated },
      chosen: { count: all("chosenCooperative"), of: chosen },
    },
  };
};

/** Whole percent, halves up; undefined of nothing. For reading only: comparing is done in counts. */
export const percentOf = ({ count, of }: Part): number | undefined =>
  of === 0 ? undefined : Math.floor((200 * count + of) / (2 * of));

/** Whether a part is strictly more than a named share; undefined of nothing. */
export const exceeds = ({ count, of }: Part, { percent }: NamedShare): boolean | undefined =>
  of === 0 ? undefined : count * 100 > percent * of;

/** One share as it is shown. */
type ShareRow = {
  readonly measure: string;
  readonly part: Part;
  readonly percent: number | undefined;
  /** Cooperatives are compared with a named share; first-time nominees with nothing. */
  readonly compared: boolean;
};

/** The four shares, each named by what it is a share of. */
export const shareRows = ({ firstTime, cooperative }: Shares, language: Language): ShareRow[] => {
  const words = fairnessWords[language].shares;
  const row = (what: string, of: string, part: Part, compared: boolean): ShareRow => ({
    measure: `${what} – ${of}`,
    part,
    percent: percentOf(part),
    compared,
  });
  return [
    row(words.firstTime, words.nominated, firstTime.nominated, false),
    row(words.firstTime, words.chosen, firstTime.chosen, false),
    row(words.cooperative, words.nominated, cooperative.nominated, true),
    row(words.cooperative, words.chosen, cooperative.chosen, true),
  ];
};
