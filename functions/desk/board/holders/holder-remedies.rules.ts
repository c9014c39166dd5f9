import { hasExpiredMail } from "#functions/platform/mails/unreached.rules.ts";
import { type HeldCount, selectOverdueToRemind } from "#functions/work/stalls/held-counts.rules.ts";
import { correctMisleadingSteps, offerReminder } from "#functions/work/stalls/help.rules.ts";
import {
  type HelpAction,
  listRemedies,
  offerRemedies,
  offerSecondReviewer,
  offerStandIn,
} from "#functions/work/stalls/remedies.rules.ts";
import type { Stall } from "#schemas/nominations/stage.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awaitsReview } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { planHolderReminder } from "./holder-reminder.rules.ts";
import type { CauseContext, Holder } from "./holder.rules.ts";

/** Lists what helps a seat that is vacant, or whose people no email reaches. */
export function listSeatActions(
  holder: Holder,
  stall: Pick<Stall, "kind" | "mail" | "personId">,
  context: CauseContext,
): HelpAction[] {
  const { judge, now } = context;
  const { key, seat, people, counts } = holder;
  const handOvers = offerReassignment(key, selectReassignable(counts, context), false);
  const isOwnSeat = people.some(({ id }) => id === judge.person.id);
  const steps = stall.mail === "expired" && !isOwnSeat ? offerHolderReminder(holder, context) : [];
  return offerRemedies(listRemedies({ stall, seat, steps, handOvers, now }), context);
}

export function listOverdueActions(holder: Holder, context: CauseContext): HelpAction[] {
  const { judge, now } = context;
  const { key, seat, people, counts } = holder;
  if (people.some(({ id }) => id === judge.person.id)) return [{ name: "own", href: routes.home() }];
  const overdue = selectOverdueToRemind(counts);
  const steps = offerHolderReminder(holder, context);
  const missedInProvince = overdue.filter(isProvincial).flatMap(({ due }) => due ?? []);
  const handOvers = [
    ...offerReassignment(key, selectReassignable(overdue, context), true),
    ...offerSecondReviewer(holder, missedInProvince),
    ...offerStandIn(seat),
  ];
  return offerRemedies(listRemedies({ stall: { kind: "overdue" }, seat, steps, handOvers, now }), context);
}

function offerHolderReminder(holder: Holder, { returnTo, now }: CauseContext): HelpAction[] {
  const { key, seat, unreached, counts } = holder;
  const overdue = selectOverdueToRemind(counts);
  if (overdue.length === 0) return [];

  const { count, refusal } = planHolderReminder(overdue, holder, now);
  // The units share a row, and its reminder leaves out those who have had their last.
  const replacesExpired = refusal === "enough" && seat !== undefined && hasExpiredMail(unreached);
  const fields = { act: "remind", holder: key, to: returnTo };
  const reminder = offerReminder(replacesExpired ? undefined : refusal, routes.deskBulkAction(), fields);
  return correctMisleadingSteps(reminder, holder).map((action) => ({ ...action, count }));
}

/** A province's own review can pass only to the desk. */
const selectReassignable = (counts: readonly HeldCount[], { hasDesk }: CauseContext): HeldCount[] =>
  counts.filter((count) => awaitsReview(count) && (hasDesk || !isProvincial(count) || count.role !== "reviewer"));

function offerReassignment(holder: string, counts: readonly HeldCount[], isOverdueOnly: boolean): HelpAction[] {
  const query = new URLSearchParams({ holder, ...(isOverdueOnly && { overdue: "yes" }) });
  return counts.length > 0 ? [{ name: "reassign", href: `${routes.deskBulkAction()}?${query.toString()}` }] : [];
}
