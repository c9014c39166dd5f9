import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { keys } from "../keys.ts";
import { indexEditedUnits } from "../search/unit-lookups.ts";
import type { WorkTable } from "../work-table.ts";

/** A merger of alliances is found through the list of alliances instead. */
export const hasMergedUnits = ({ kind, predecessors }: Organisation): boolean =>
  kind !== "provincial-alliance" && predecessors.length > 0;

/**
 * A registry file states a merger on the successor alone. This names that successor on each predecessor that has an
 * end, as the unit's form does. A unit that was split has no single successor, and gets none. Idempotent.
 */
export async function linkMergedUnits(table: WorkTable, units: readonly Organisation[]): Promise<void> {
  const successors = units.filter(hasMergedUnits);
  const predecessorIds = new Set(successors.flatMap(({ predecessors }) => predecessors));
  const predecessors = await table.getMany(Organisation, [...predecessorIds].map(keys.organisation));

  const linked = predecessors.flatMap((unit) => {
    const [successor, second] = successors.filter((one) => one.predecessors.includes(unit.id));
    const lacksLink = unit.until !== undefined && unit.mergedInto === undefined;
    return lacksLink && successor && !second ? { ...unit, mergedInto: successor.id } : [];
  });

  // The search's rows come first, because a repeat skips a unit that has its link.
  await indexEditedUnits(table, linked);
  await mapInBatches(linked, ({ id, mergedInto }) =>
    table.write([{ at: keys.organisation(id), set: { mergedInto }, when: "present" }]),
  );
}
