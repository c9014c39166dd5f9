import type { UnreachedRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { type HeldCount, selectOverdueToRemind } from "#functions/work/stalls/held-counts.rules.ts";
import { type HelpFacts, listHelpActions, offerReminder } from "#functions/work/stalls/help.rules.ts";
import {
  type HelpAction,
  listRemedies,
  offerRemedies,
  offerSecondReviewer,
  offerStandIn,
} from "#functions/work/stalls/remedies.rules.ts";
import { findDelay, formatStallReason, stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import { rankStall, type StallKind } from "#schemas/nominations/stage.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awaitsReview, sumCounts, isDecisionBlocked } from "#schemas/rules/open-counts.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { bulkUrl, parseBulkAction } from "../../actions/bulk-action.rules.ts";
import { describeUnreached } from "../desk-row.rules.ts";
import type { StalledRow } from "../desk.rules.ts";
import { planHolderReminder } from "./holder-reminder.rules.ts";

/** A seat, a vote in progress, or all units with a returned dossier. */
export type Holder = {
  readonly key: string;
  readonly name: string;
  readonly seat: Seat | undefined;
  readonly people: readonly Pick<Person, "id" | "name" | "phone">[];
  readonly unreached: readonly UnreachedRecipient[];
  readonly isRemindedToday: boolean;
  readonly isReminderQueued?: boolean;
  /** All that it holds, whatever the board's filter. */
  readonly counts: readonly HeldCount[];
};

/** One reason why a holder's nominations do not move, and what helps. */
export type Cause = {
  readonly kind: StallKind | "held-awardee";
  readonly text: string;
  readonly notes?: readonly string[];
  /** The nominations that this page has read and found stalled for it. There may be more. */
  readonly examples: readonly StalledRow[];
  readonly actions: readonly HelpAction[];
};

export type CauseContext = Omit<HelpFacts, "queueHead" | "stall" | "wait"> & { readonly language: Language };

const rankCause = ({ kind }: Pick<Cause, "kind">): number => rankStall(kind === "held-awardee" ? "recused" : kind);

/** An obstacle keeps a holder from acting, whereas the other causes are the holder's own delay. */
export const isObstacle = (cause: Pick<Cause, "kind">): boolean => rankCause(cause) < rankStall("overdue");

/** Lists a holder's causes, most serious first. `shown` are its counters that pass the board's filter. */
export function listCauses(
  holder: Holder,
  shown: readonly HeldCount[],
  stalled: readonly StalledRow[],
  context: CauseContext,
): Cause[] {
  const ofSeat = shown.length === 0 ? [] : listSeatCauses(holder, context);
  // The counters cover other lateness. A signature's reminder needs the dossier, as does one that no counter has.
  const hasCounter = ({ nomination }: StalledRow) => !isProvincial(nomination) || holder.counts.some(isProvincial);
  const isCounted = (row: StalledRow) =>
    row.stall.kind === "overdue" && hasCounter(row) && (!row.wait.decision || row.wait.work?.kind === "decision");
  const examples = stalled.filter((row) => !isCounted(row) && !ofSeat.some(({ kind }) => kind === row.stall.kind));
  const causes = [...ofSeat, ...listHeldDecisions(shown, context), ...groupExamples(examples, context)];
  const has = (...kinds: readonly Cause["kind"][]) => causes.some(({ kind }) => kinds.includes(kind));
  const undecided = holder.seat !== undefined && !has("undecided") && shown.some(({ mark }) => mark === "undecided");
  if (undecided)
    causes.push({
      kind: "undecided",
      text: stallMessages[context.language].kinds.undecided(),
      examples: [],
      actions: [],
    });
  const late = shown.filter(({ isLate, decision }) => isLate && !decision);
  const obstructed = examples.filter(
    ({ stall, overdue }) => overdue && isObstacle(stall) && stall.kind !== "unreached",
  );
  if (sumCounts(late) > obstructed.length && !has("vacant", "voters", "campaign"))
    causes.push({
      kind: "overdue",
      text: describeDelays(late, context.language),
      examples: [],
      actions: listOverdueActions(holder, context),
    });
  return causes.toSorted((a, b) => rankCause(a) - rankCause(b));
}

function listSeatCauses(holder: Holder, context: CauseContext): Cause[] {
  const { language, now } = context;
  const { seat, people, unreached } = holder;
  const [first] = unreached;
  const kind = seat && people.length === 0 ? "vacant" : first ? "unreached" : undefined;
  if (!kind) return [];
  const handOvers = offerReassignment(holder.key, selectReassignable(holder.counts, context), false);
  return [
    {
      kind,
      text: stallMessages[language].kinds[kind](unreached.map(({ name }) => name).join(", ")),
      notes: describeUnreached(holder, language),
      examples: [],
      actions: offerRemedies(
        listRemedies({ stall: { kind, personId: first?.personId }, seat, handOvers, now }),
        context,
      ),
    },
  ];
}

/** A block is no stall of its own nomination, but it keeps the whole decision from being signed. */
function listHeldDecisions(shown: readonly HeldCount[], { language }: CauseContext): Cause[] {
  const held = shown.flatMap((one) =>
    one.decision && isDecisionBlocked(one.decision, [one]) ? [{ id: one.decision.id, count: one.count }] : [],
  );
  return [...Map.groupBy(held, ({ id }) => id)].map(([id, counts]) => ({
    kind: "held-awardee",
    text: stallMessages[language].heldAwardees(sumCounts(counts)),
    examples: [],
    actions: [{ name: "decision", href: routes.decision(id) }],
  }));
}

/** One button must help a whole group, so its members also share their vote or decision. */
function groupExamples(examples: readonly StalledRow[], context: CauseContext): Cause[] {
  const sorted = examples.toSorted((a, b) => a.stall.since.localeCompare(b.stall.since));
  const groups = Map.groupBy(sorted, ({ stall: { kind, why, names }, wait: { work, seat }, nomination }) =>
    JSON.stringify([
      kind,
      why,
      names,
      seat,
      work?.kind,
      work?.group?.key,
      nomination.clusterId,
      nomination.decisionId,
      isOwnDeskCase(nomination, context.judge),
    ]),
  );
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((first) => {
      const { stall, wait, nomination } = first;
      const actions = listHelpActions({ ...context, wait, stall }).map((action) =>
        group.length > 1 && parseBulkAction(action.name)
          ? { name: action.name, href: bulkUrl(group), isPlain: action.isPlain }
          : action,
      );
      return {
        kind: stall.kind,
        text: formatStallReason(stall, nomination, context.language),
        notes: describeUnreached(first, context.language),
        examples: group,
        actions,
      };
    }),
  );
}

function describeDelays(late: readonly HeldCount[], language: Language): string {
  // A cancelled decision leaves its id on the nominations.
  const groups = [...Map.groupBy(late, (count) => findDelay({ ...count, decisionId: undefined }))];
  const { delays } = stallMessages[language];
  return groups
    .map(([delay, counts]) => delays[delay] + (groups.length > 1 ? ` (${sumCounts(counts)})` : ""))
    .join("; ");
}

function listOverdueActions(holder: Holder, context: CauseContext): HelpAction[] {
  const { judge, returnTo, now } = context;
  const { key, seat, people, counts, isRemindedToday } = holder;
  if (people.some(({ id }) => id === judge.person.id)) return [{ name: "own", href: routes.home() }];
  const overdue = selectOverdueToRemind(counts);
  const { count, refusal } = planHolderReminder(overdue, isRemindedToday, now);
  const reminder = offerReminder(refusal, routes.deskBulkAction(), { act: "remind", holder: key, to: returnTo });
  const steps = overdue.length === 0 ? [] : reminder.map((action) => ({ ...action, count }));
  const handOvers = [
    ...offerReassignment(key, selectReassignable(overdue, context), true),
    ...(overdue.some(isProvincial) ? offerSecondReviewer(seat) : []),
    ...offerStandIn(seat),
  ];
  return offerRemedies(listRemedies({ stall: { kind: "overdue" }, seat, steps, handOvers, now }), context);
}

/** A province's own review can pass only to the desk. */
const selectReassignable = (counts: readonly HeldCount[], { hasDesk }: CauseContext): HeldCount[] =>
  counts.filter((count) => awaitsReview(count) && (hasDesk || !isProvincial(count) || count.role !== "reviewer"));

function offerReassignment(holder: string, counts: readonly HeldCount[], isOverdueOnly: boolean): HelpAction[] {
  const query = new URLSearchParams({ holder, ...(isOverdueOnly && { overdue: "yes" }) });
  return counts.length > 0 ? [{ name: "reassign", href: `${routes.deskBulkAction()}?${query.toString()}` }] : [];
}
