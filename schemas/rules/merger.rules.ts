import type { LocalDate } from "../primitives.ts";
import type { Organisation } from "../registry.ts";
import type { SeatProposal } from "../seat-change.ts";
import { shortDate } from "../values/dates.ts";

/** The alliance that shall come, and what those are called whose place it takes. */
export type Merger = NonNullable<SeatProposal["merges"]>;

/** `Liên minh A; Liên minh B → Liên minh C, 01/07/2025`. */
export const mergerLine = ({ heir, before }: Merger): string =>
  `${before.join("; ")} → ${heir.name}, ${shortDate(heir.from)}`;

/** How the log names a merger. */
export const mergerFacts = (merger: Merger, reason: string): Readonly<Record<string, string>> => ({
  organisation: merger.heir.id,
  merges: mergerLine(merger),
  reason,
  ...(merger.undone && { undone: "yes" }),
});

/** Whether an alliance takes the place of others on a later day, so that their merger can be taken back. */
export const isToCome = (
  { predecessors, from }: Pick<Organisation, "from" | "predecessors">,
  today: LocalDate,
): boolean => predecessors.length > 0 && today < from;
