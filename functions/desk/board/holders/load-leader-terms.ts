import type { Deps } from "#functions/ports/deps.ts";
import type { HeldCount } from "#functions/work/stalls/held-counts.rules.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { planLateReminders } from "./holder-reminder.rules.ts";

/**
 * Loads today's officers of the units whose bloc is late, which the list of offices lacks. It reads only the units that
 * seem to have had their reminders, because those may have gone to a predecessor.
 */
export async function loadLeaderTerms(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  counts: readonly HeldCount[],
): Promise<PersonRole[]> {
  const now = clock.now();
  const ofLeaders = counts.filter(({ seat }) => seat?.role === "officer");
  const reminders = planLateReminders(ofLeaders, () => undefined, now);
  const unitIds = new Set(
    ofLeaders.filter(({ holder }) => reminders.get(holder)?.refusal).map(({ placeId }) => placeId),
  );

  const terms = await Promise.all([...unitIds].map((id) => registry.listSeatsByOrganisation(id)));
  return terms.flat().filter((term) => term.role === "officer" && isInForce(term, toLocalDate(now)));
}
