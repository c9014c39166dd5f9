import type { LocalDate } from "../primitives.ts";
import type { Organisation } from "../registry.ts";
import { inForce } from "../values/dates.ts";

/** For each alliance that is no more on a day, the one that stands in its place, also after several mergers. */
export const heirsOn = (
  alliances: readonly Organisation[],
  day: LocalDate,
): ReadonlyMap<string, Organisation> => {
  const next = new Map(
    alliances.flatMap((heir) => heir.predecessors.map((before) => [before, heir] as const)),
  );
  return new Map(
    alliances.flatMap((before) => {
      const seen = new Set<string>();
      let stands: Organisation | undefined = before;
      while (stands && !inForce(stands, day) && !seen.has(stands.id)) {
        seen.add(stands.id);
        stands = next.get(stands.id);
      }
      return stands && stands !== before && inForce(stands, day) ? [[before.id, stands]] : [];
    }),
  );
};
