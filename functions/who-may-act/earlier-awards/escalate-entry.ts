import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { type EscalateDeps, escalateIfSkipped } from "../asked/escalate.ts";
import type { UnitScope } from "./confirmer.rules.ts";
import { earlierAwardWork } from "./earlier-award-work.rules.ts";

/** Gives the desk an entry that waits, if nobody in its province may confirm it. */
export async function escalateEntry(deps: EscalateDeps, scope: UnitScope, entry: EarlierAward): Promise<void> {
  const [work] = earlierAwardWork({ ...scope, entry }, deps.clock.now());
  if (work) await escalateIfSkipped(deps, { type: "earlierAward", id: entry.id, unitId: scope.unit.id }, work);
}
