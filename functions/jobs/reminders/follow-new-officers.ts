import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { loadWaits, type WaitDeps } from "#functions/work/stalls/load-waits.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { hasNoReminderLeft } from "#schemas/rules/deadline.rules.ts";

/**
 * The board has one row for all units with a returned dossier, and cannot read their officers. So if a dossier's
 * reminders went to a predecessor, its counter must say that. Returns the nomination as stored. Idempotent.
 */
export async function followNewOfficers(deps: WaitDeps, before: Nomination): Promise<Nomination> {
  const now = deps.clock.now();
  if (before.state !== "returned" || !hasNoReminderLeft(before, now)) return before;

  const [wait] = await loadWaits(deps, [before]);
  const heldSince = wait?.heldSince;
  if (heldSince === undefined || hasNoReminderLeft(before, now, heldSince)) return before;

  return saveEdit(deps, { before, after: { ...before, wait: { ...before.wait, heldSince } }, events: [] });
}
