import type { Nomination } from "../../schemas/nomination.ts";
import type { Waiting } from "../../schemas/stage.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";

/** Names what waits together. */
const keyOf = ({ seasonId, awaited, placeId, since, due = "" }: Omit<Waiting, "count">): string =>
  [seasonId, awaited, placeId, since, due].join(" ");

/** How many wait for the same since the same day, by their key. */
export type Counted = Map<string, Waiting>;

/** What was counted before, to be gone on with. */
export const countedBefore = (waiting: readonly Waiting[]): Counted =>
  new Map(waiting.map((one) => [keyOf(one), one]));

/** Adds open nominations to what was counted. */
export const countMore = (counted: Counted, nominations: readonly Nomination[]): void => {
  for (const nomination of nominations) {
    const waiting = waitingOf(nomination);
    if (!waiting) continue;
    const key = keyOf(waiting);
    counted.set(key, { ...waiting, count: (counted.get(key)?.count ?? 0) + 1 });
  }
};

const waitingOf = (nomination: Nomination): Omit<Waiting, "count"> | undefined => {
  const { seasonId, allianceId, holder, route, current, state, since, due } = nomination;
  const stage = route[current]?.name;
  if (!holder || !stage) return undefined;
  const isBack = state === "returned";
  return {
    seasonId,
    awaited: isBack ? "revision" : stage,
    since: dayOf(since),
    placeId: isBack ? allianceId : holder.organisationId,
    ...(due !== undefined && !isFrozen(nomination) && { due: dayOf(due) }),
  };
};
