import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Prose, type Id } from "../../../schemas/primitives.ts";
import type { PlacePool } from "../../../schemas/rules/rounds.rules.ts";

/** What the chair may choose from: the tied nominees who are still here, and the places left. */
export type ChairPaper = {
  readonly offered: readonly Id[];
  readonly places: number;
  /** Where places are divided by kind: the offered nominees of each kind, and how many of them to choose. */
  readonly pools?: readonly PlacePool[];
};

/** What can be wrong with the chair's form. */
export type ChairError = "count" | "kinds" | "reason-missing" | "reason-long";

/** What a chair chose and why, or what is wrong with it. */
type ReadChairChoice =
  | { readonly outcome: "complete"; readonly chosen: Id[]; readonly reason: string }
  | {
      readonly outcome: "incomplete";
      readonly errors: readonly ChairError[];
    };

/** Reads the chair's form: exactly as many of those offered as there are places, and a reason. */
export const readChairChoice = (
  { offered, places, pools = [] }: ChairPaper,
  typed: { readonly chosen: readonly string[]; readonly reason: string },
): ReadChairChoice => {
  const reason = Prose.parse(typed.reason);
  const chosen = offered.filter((id) => typed.chosen.includes(id));
  const fits = chosen.length === places && typed.chosen.length === places;
  const fitsKinds = pools.every(
    (pool) => chosen.filter((id) => pool.nominationIds.includes(id)).length === pool.places,
  );
  const errors = [
    ...(fits ? [] : (["count"] as const)),
    ...(fits && !fitsKinds ? (["kinds"] as const) : []),
    ...(reason === "" ? (["reason-missing"] as const) : []),
    ...(reason.length > sessionRules.longestWhy ? (["reason-long"] as const) : []),
  ];
  return errors.length > 0
    ? { outcome: "incomplete", errors }
    : { outcome: "complete", chosen, reason };
};
