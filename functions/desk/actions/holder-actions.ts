import { canReassignStage } from "#functions/nominations/stages/desk-actions.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { returnedHolder, selectOverdueToRemind } from "#functions/work/stalls/held-counts.rules.ts";
import { wasRemindedToday } from "#functions/work/stalls/help.rules.ts";
import { loadHeldCounts } from "#functions/work/stalls/load-held-counts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { type PersonRole, Seat } from "#schemas/registry/registry.ts";
import { hasNoReminderLeft } from "#schemas/rules/deadline.rules.ts";
import { sumCounts } from "#schemas/rules/open-counts.rules.ts";
import { findPause } from "#schemas/rules/pauses.rules.ts";
import type { OpenScope } from "#schemas/rules/provincial.rules.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { loadHeldNominations } from "../board/holders/holder-queue.ts";
import { maxBulkSelection } from "./bulk-action.rules.ts";
import { type RemindDeps, type RemindResult, sendReminders } from "./remind.ts";

/** Leaves the page time to send the emails. */
const recordBudgetSeconds = 10;

/** A seat gets one email however many it holds. Each unit gets its own, and a second press reaches the next. */
const maxReminded = { ofSeat: 500, ofUnits: 100 };

/** A row of the board. */
type HolderOnBoard = { readonly holder: string; readonly scope: OpenScope };

/** Returns undefined for the units with a returned dossier. */
function parseHolder(key: string): Seat | undefined {
  if (key === returnedHolder) return undefined;
  const [role, organisationId] = key.split("@");
  const seat = Seat.safeParse({ role, organisationId });
  if (!seat.success) throw new NotFound("The holder named in the request is not a seat");
  return seat.data;
}

/** Lists the first reviews of a holder that can be reassigned: one more than a bulk action takes, if more wait. */
export async function listReassignableIds(
  deps: RemindDeps,
  { holder, scope }: HolderOnBoard,
  isOverdueOnly: boolean,
): Promise<string[]> {
  const query = {
    seat: parseHolder(holder),
    scope,
    isOverdueOnly,
    isWanted: canReassignStage,
    limit: maxBulkSelection + 1,
  };
  return (await loadHeldNominations(deps, query)).map(({ id }) => id);
}

/** Reminds a holder of all that is overdue, and records that on the oldest nominations first. */
export async function remindOfOverdue(
  deps: RemindDeps,
  { holder, scope }: HolderOnBoard,
  by: PersonRole,
  startedAt: Instant = deps.clock.now(),
): Promise<RemindResult> {
  const now = deps.clock.now();
  const seat = parseHolder(holder);
  const limit = seat ? maxReminded.ofSeat : maxReminded.ofUnits;
  const mayRemindUnit = (one: Nomination) => !wasRemindedToday(one, now) && !hasNoReminderLeft(one, now);
  const overdue = await loadHeldNominations(deps, {
    seat,
    scope,
    isOverdueOnly: true,
    isWanted: (one) => !findPause(one) && (seat !== undefined || mayRemindUnit(one)),
    limit,
  });

  const mayBeCut = seat !== undefined && overdue.length === limit;
  const total = mayBeCut ? await countOverdueToRemind(deps, { holder, scope }) : 0;

  return sendReminders(deps, overdue, by, {
    deadline: addSeconds(startedAt, recordBudgetSeconds),
    total: total > limit ? total : undefined,
  });
}

async function countOverdueToRemind(deps: RemindDeps, { holder, scope }: HolderOnBoard): Promise<number> {
  const counts = await loadHeldCounts(deps, await deps.nominations.countOpen(), {}, scope);
  return sumCounts(selectOverdueToRemind(counts.filter((count) => count.holder === holder)));
}
