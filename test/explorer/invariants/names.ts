import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";

/** A unit is printed with the name that it has when the decision is approved. */
export function checkPrintedNames({ records, fail }: World, changes: readonly Change[]) {
  for (const { kind, before, after } of changes) {
    if (kind !== "decision" || before?.approval || !after.approval || after.amends) continue;
    for (const { nominee, organisationName, renamed } of after.awardees) {
      const unit = records.find("organisation", nominee.organisationId);
      const printed =
        nominee.kind === "individual" ? (renamed?.workplace ?? organisationName) : (renamed?.name ?? nominee.name);
      if (unit?.calledBefore?.includes(printed))
        fail("a decision prints current names", nominee.kind, `${after.id} prints ${printed} for ${unit.name}`);
    }
  }
}
