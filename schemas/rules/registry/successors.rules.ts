import type { LocalDate } from "../../primitives.ts";
import type { Organisation } from "../../registry/registry.ts";
import { isInForce } from "../../values/dates.ts";

/**
 * Maps the id of each alliance that was merged away by `day` to its successor in force on that day, following chains of
 * mergers.
 */
export function successorsOn(alliances: readonly Organisation[], day: LocalDate): ReadonlyMap<string, Organisation> {
  const directSuccessors = new Map(
    alliances.flatMap((successor) => successor.predecessors.map((predecessor) => [predecessor, successor] as const)),
  );
  return new Map(
    alliances.flatMap((predecessor) => {
      const seen = new Set<string>();
      let current: Organisation | undefined = predecessor;
      while (current && !isInForce(current, day) && !seen.has(current.id)) {
        seen.add(current.id);
        current = directSuccessors.get(current.id);
      }
      return current && current !== predecessor && isInForce(current, day) ? [[predecessor.id, current]] : [];
    }),
  );
}

/** Finds the alliance that covers a province on a day, also if that province has been merged into another. */
export function findCurrentAlliance(
  alliances: readonly Organisation[],
  province: string,
  day: LocalDate,
): Organisation | undefined {
  const successors = successorsOn(alliances, day);
  return alliances
    .filter((one) => one.province === province)
    .map((one) => successors.get(one.id) ?? one)
    .find((one) => isInForce(one, day));
}
