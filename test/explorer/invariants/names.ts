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

/** An approved line was reworded by somebody else than its signer, and for nobody who had a namesake by then. */
export function checkRewordedLines({ records, fail }: World, changes: readonly Change[]) {
  for (const { kind, before, after } of changes) {
    if (kind !== "decision" || before?.approval || !after.approval || after.amends) continue;
    const signerId = after.approval.personId;
    for (const { nominationId, nominee, reworded } of after.awardees) {
      if (!reworded) continue;
      if (reworded.by.some((editor) => editor.kind === "person" && editor.personId === signerId))
        fail("a rewording has a second person", "signer", `${signerId} reworded and signed ${after.id}`);
      const hasNamesake = records
        .all("nomination")
        .map((other) => other.nominee)
        .some(
          (other) => other.organisationId === nominee.organisationId && other.name === nominee.name && other.namesake,
        );
      if (hasNamesake) fail("a vote stands", "rewording", `${after.id} rewords ${nominationId}, who has a namesake`);
    }
  }
}
