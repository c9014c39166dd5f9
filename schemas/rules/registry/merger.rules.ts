import type { LocalDate } from "../../primitives.ts";
import type { Organisation } from "../../registry/registry.ts";
import type { Proposal } from "../../registry/seat-change.ts";
import type { SeatEventFacts } from "../../registry/seat-event-facts.ts";
import { formatShortDate } from "../../values/dates.ts";

/** A merger of alliances: the successor (`heir`) and the names of the alliances it replaces (`before`). */
export type Merger = NonNullable<Proposal["merges"]>;

/** Formats a merger as one line, for example `Liên minh A; Liên minh B → Liên minh C, 01/07/2025`. */
export const formatMerger = ({ heir: successor, before: predecessorNames }: Merger): string =>
  `${predecessorNames.join("; ")} → ${successor.name}, ${formatShortDate(successor.from)}`;

export const mergerLogFacts = (merger: Merger, reason: string): SeatEventFacts["merged"] => ({
  organisation: merger.heir.id,
  merges: formatMerger(merger),
  reason,
  ...(merger.undone && { undone: "yes" }),
});

/**
 * Returns whether an alliance is the successor in a merger that has not taken effect yet and can therefore be
 * cancelled.
 */
export const isPendingMerger = (
  { predecessors, from }: Pick<Organisation, "from" | "predecessors">,
  today: LocalDate,
): boolean => predecessors.length > 0 && today < from;
