import type { VoteRule } from "../../votes/vote-rule.ts";

/** A nominee's agreeing votes, and all ballots that answered on it. */
export type Votes = { readonly agree: number; readonly cast: number };

/**
 * Returns the figure by which nominees are ranked, highest first. With `ranking` it counts the ballots that did not
 * agree, so a recused or silent seat moves no rank. A share would put 11/12 above 10/11, although each has one such
 * ballot.
 */
export const measureSupport = ({ ranking }: Pick<VoteRule, "ranking">, { agree, cast }: Votes): number =>
  ranking === undefined ? agree : agree - cast;
