import type { Nomination } from "../../../schemas/nomination.ts";
import type { World } from "../../ports/deps.ts";
import type { PlaceInList } from "../../ports/paging.ts";
import { type Counted, countedBefore, countMore } from "../waiting.rules.ts";

/**
 * Counts how many nominations wait for whom while the sweep hands them over. A look at all of them may take more than
 * one run: then the next one counts on.
 */
export const countStandings = ({ clock, standings }: Pick<World, "clock" | "standings">) => {
  let counted: Counted | undefined;
  let isWhole = false;
  return {
    see: async (part: readonly Nomination[], { isFirst, isLast }: PlaceInList): Promise<void> => {
      if (isFirst) counted = new Map();
      counted ??= countedBefore(await standings.begun());
      countMore(counted, part);
      isWhole = isLast;
    },
    keep: async (): Promise<void> => {
      if (!counted) return;
      await standings.keep(isWhole ? "whole" : "begun", clock.now(), [...counted.values()]);
    },
  };
};
