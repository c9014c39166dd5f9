import { kindName } from "./disruption.ts";
import type { InjectedFault } from "./run-faults.ts";

export const describeNaming = (namedBy: readonly string[]): string =>
  namedBy.length > 0 ? namedBy.join(" + ") : "NOTHING";

/** Formats a table with each kind of disruption, how often it was played and what named it. */
export function summariseDisruptions(disruptions: readonly InjectedFault[]): string {
  const rows = [...Map.groupBy(disruptions, kindName)]
    .toSorted(([a], [b]) => a.localeCompare(b, "en"))
    .map(([kind, played]) => {
      const namings = Map.groupBy(played, ({ namedBy }) => describeNaming(namedBy));
      const namedBy = [...namings].map(([naming, { length }]) => (namings.size > 1 ? `${naming} (${length})` : naming));
      return { kind, count: String(played.length), namedBy: namedBy.join(", ") };
    });
  const width = Math.max(...rows.map(({ kind }) => kind.length));
  return [{ kind: "Kind", count: "Count", namedBy: "Named by" }, ...rows]
    .map(({ kind, count, namedBy }) => `${kind.padEnd(width)}  ${count.padStart(5)}  ${namedBy}`)
    .join("\n");
}
