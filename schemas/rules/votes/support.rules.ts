import type { VoteRule } from "../../votes/vote-rule.ts";

/** A nominee's agreeing votes, and all ballots that answered on it. */
export type Votes = { readonly agree: number; readonly cast: number };

/**
 * Returns the figure by which nominees are ranked, highest first. By dissent, a recused or silent seat
 * moves no rank. A share would: 11/12 beats 10/11 on the same dissent.
 */
export const measureSupport = ({ ranking }: Pick<VoteRule, "ranking">, { agree, cast }: Votes): number =>
  ranking === undefined ? agree : agree - cast;
