import { decisionCaption } from "#functions/decisions/document/decision-names.rules.ts";
import { chooseUnreached, type UnreachedRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { type HeldCount, isHolderLate, isObstructed, isUndecided } from "#functions/work/stalls/held-counts.rules.ts";
import { listHelpActions } from "#functions/work/stalls/help.rules.ts";
import type { HelpAction } from "#functions/work/stalls/remedies.rules.ts";
import type { StallCause } from "#functions/work/stalls/stall-cause.rules.ts";
import { findDelay, formatStallReason, stallMessages } from "#functions/work/stalls/stalls.messages.ts";
import type { Decision } from "#schemas/decision.ts";
import { rankStall } from "#schemas/nominations/stage.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import {
  isCountBlocked,
  isCountStopped,
  isDecisionBlocked,
  sumCounts,
  toOpenCount,
} from "#schemas/rules/open-counts.rules.ts";
import { findPause } from "#schemas/rules/pauses.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { bulkUrl, parseBulkAction } from "../../actions/bulk-action.rules.ts";
import { operationMessages } from "../alerts/operation.messages.ts";
import { deskMessages } from "../desk.messages.ts";
import type { StalledRow } from "../desk.rules.ts";
import { listOverdueActions, listSeatActions } from "./holder-remedies.rules.ts";
import { type CauseContext, hasVacantSeat, type Holder } from "./holder.rules.ts";

/** One reason why a holder's nominations do not move, and what helps. */
export type Cause = {
  readonly kind: StallCause["kind"] | "held-awardee" | "vote-obstacle";
  readonly text: string;
  /** Names its one nomination for screen readers, if it has no example. */
  readonly about?: string;
  /** The decision that an awardee on hold blocks. */
  readonly decisionId?: string;
  readonly notes?: readonly string[];
  /** The nominations that this page has read and found stalled for it. There may be more. */
  readonly examples: readonly StalledRow[];
  readonly actions: readonly HelpAction[];
};

function rankCause({ kind }: Pick<Cause, "kind">): number {
  if (kind === "no-bloc") return rankStall("no-cluster");
  if (kind === "vote-obstacle") return rankStall("places");
  const isHold = kind === "held-awardee" || kind === "objection" || kind === "refusal";
  return rankStall(isHold ? "recused" : kind);
}

/** An obstacle keeps a holder from acting, whereas the other causes are the holder's own delay. */
export const isObstacle = (cause: Pick<Cause, "kind">): boolean => rankCause(cause) < rankStall("overdue");

/** Lists a holder's causes, most serious first. `shown` are its counters that pass the board's filter. */
export function listCauses(
  holder: Holder,
  shown: readonly HeldCount[],
  stalled: readonly StalledRow[],
  context: CauseContext,
): Cause[] {
  // A coming lack of quorum already names the voters who were not reached.
  const isShort = stalled.some(({ stall }) => stall.kind === "short");
  const ofSeat = shown.length === 0 || isShort ? [] : listSeatCauses(holder, context);
  const examples = stalled.filter(
    (row) => !isCountedDelay(row, holder) && !ofSeat.some(({ kind }) => kind === row.stall.kind),
  );
  const found = [...ofSeat, ...listHeldDecisions(shown, context), ...groupExamples(examples, context)];
  const counted = [...listVoteCauses(shown, found, context), ...listDelays(holder, shown, found, context)];

  return [...found, ...counted].toSorted((a, b) => rankCause(a) - rankCause(b));
}

/** Whether a counter shows that its nominations are stalled, so that none of them needs to be read. */
export const isCountStalled = (count: HeldCount, holder: Holder): boolean =>
  count.isLate ||
  isUndecided(count) ||
  isObstructed(count) ||
  lacksBloc(count) ||
  (hasVacantSeat(holder) && !isCountStopped(count));

/** The counters cover most lateness. A signature's reminder needs the dossier, as does one that no counter has. */
function isCountedDelay({ stall, nomination, wait }: StalledRow, { counts }: Holder): boolean {
  if (wait.turn?.interruption) return false;

  const hasCounter = !isProvincial(nomination) || counts.some(isProvincial);
  return stall.kind === "overdue" && hasCounter && (!wait.decision || wait.work?.kind === "decision");
}

/** Lists what the counters show to keep a vote from deciding, unless it was `found` in a dossier. */
function listVoteCauses(shown: readonly HeldCount[], found: readonly Cause[], { language }: CauseContext): Cause[] {
  const { kinds, delays, obstructed } = stallMessages[language];
  const obstacle: Cause = { kind: "vote-obstacle", text: obstructed, examples: [], actions: [] };
  const noBloc: Cause = { kind: "no-bloc", text: delays.noBloc, examples: [], actions: [{ name: "blocBy" }] };
  const undecided: Cause = { kind: "undecided", text: kinds.undecided(), examples: [], actions: [] };
  const isUndecidedFound = found.some(({ kind }) => kind === "undecided");
  const foundObstructed = found
    .flatMap(({ examples }) => examples)
    .filter(({ nomination }) => findPause(nomination) === "vote-obstacle");

  return [
    ...(sumCounts(shown.filter(isObstructed)) > foundObstructed.length ? [obstacle] : []),
    ...(shown.some(lacksBloc) ? [noBloc] : []),
    ...(shown.some(isUndecided) && !isUndecidedFound ? [undecided] : []),
  ];
}

const lacksBloc = (count: HeldCount): boolean =>
  isProvincial(count) && count.awaited === "cluster-vote" && count.clusterId === undefined && !isCountBlocked(count);

/** Lateness is a cause of its own unless an obstacle explains all of it. */
function listDelays(
  holder: Holder,
  shown: readonly HeldCount[],
  found: readonly Cause[],
  context: CauseContext,
): Cause[] {
  const late = shown.filter((count) => isHolderLate(count) && !count.decision);
  const obstructed = found
    .flatMap(({ examples }) => examples)
    .filter(({ nomination }) => !findPause(nomination))
    .filter(({ stall, overdue }) => overdue && isObstacle(stall) && stall.kind !== "unreached");
  const cannotAct = found.some(({ kind }) => kind === "vacant" || kind === "voters" || kind === "campaign");
  if (cannotAct || sumCounts(late) <= obstructed.length) return [];

  const text = describeDelays(late, context.language);
  return [{ kind: "overdue", text, examples: [], actions: listOverdueActions(holder, context) }];
}

function listSeatCauses(holder: Holder, context: CauseContext): Cause[] {
  const { language } = context;
  const { unreached } = holder;
  const chosen = chooseUnreached(unreached);
  const isVacant = hasVacantSeat(holder);
  if (!isVacant && !chosen) return [];

  const kind = isVacant ? "vacant" : "unreached";
  return [
    {
      kind,
      text: stallMessages[language].kinds[kind](unreached.map(({ name }) => name).join(", ")),
      notes: explainUnreached(unreached, language),
      examples: [],
      actions: listSeatActions(holder, { kind, personId: chosen?.personId, mail: chosen?.mail }, context),
    },
  ];
}

/** Adds what the cause's text and its remedy lack: why a mailbox refused, and whose email never left beside a bounce. */
function explainUnreached(unreached: readonly UnreachedRecipient[], language: Language): string[] {
  const advised = chooseUnreached(unreached)?.mail;
  return unreached.flatMap(({ name, mail, failure }) => {
    if (mail !== "bounced") return mail === advised ? [] : [deskMessages[language].mail[mail](name)];
    return failure ? [`${name}: ${operationMessages[language].failures[failure]}`] : [];
  });
}

/** A block is no stall of its own nomination, but it keeps the whole decision from being signed. */
function listHeldDecisions(shown: readonly HeldCount[], { language }: CauseContext): Cause[] {
  const held = shown.filter((one) => one.decision && isDecisionBlocked(one.decision, [one]));
  const decisions = new Map(held.flatMap(({ decision }) => (decision ? [[decision.id, decision] as const] : [])));
  return [...decisions].map(([id, decision]) => ({
    kind: "held-awardee",
    decisionId: id,
    text: stallMessages[language].heldAwardees(sumCounts(held.filter(({ decisionId }) => decisionId === id))),
    notes: [describeDraft(decision, language)],
    examples: [],
    actions: [{ name: "decision", href: routes.decision(id) }],
  }));
}

/** A draft has no number, and one award can have several, so its first awardee tells it apart. */
function describeDraft(decision: Decision, language: Language): string {
  const [first = "", ...others] = decision.awardees.map(({ nominee }) => labelNominee(nominee));
  return deskMessages[language].waiting.draft(decisionCaption(decision, language), first, others.length);
}

/** One button must help a whole group, so its members also share their vote or decision. */
function groupExamples(examples: readonly StalledRow[], context: CauseContext): Cause[] {
  const sorted = examples.toSorted((a, b) => a.stall.since.localeCompare(b.stall.since));
  const groups = Map.groupBy(
    sorted,
    ({ stall: { kind, why, names, sessionId }, wait: { work, seat, turn }, nomination }) =>
      JSON.stringify([
        kind,
        why,
        names,
        seat,
        work?.kind,
        sessionId ?? work?.group?.key,
        // The council votes on the nominations of all clusters at once.
        toOpenCount(nomination)?.clusterId,
        nomination.decisionId,
        // Each block is ended on a page of its own.
        turn?.waitsFor === "hold" && kind === "overdue" && nomination.id,
        turn?.interruption?.subject?.id,
        isOwnDeskCase(nomination, context.judge),
      ]),
  );
  return [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map((first) => {
      const { stall, wait } = first;
      const actions = listHelpActions({ ...context, wait, stall }).map((action) =>
        group.length > 1 && parseBulkAction(action.name)
          ? { name: action.name, href: bulkUrl(group), isPlain: action.isPlain }
          : action,
      );
      return {
        kind: stall.kind,
        text: formatStallReason(stall, wait, context.language),
        notes: stall.kind === "unreached" ? explainUnreached(first.unreached, context.language) : [],
        examples: group,
        actions,
      };
    }),
  );
}

function describeDelays(late: readonly HeldCount[], language: Language): string {
  // A cancelled decision leaves its id on the nominations.
  const groups = [...Map.groupBy(late, findDelay)];
  const { delays } = stallMessages[language];
  return groups
    .map(([delay, counts]) => delays[delay] + (groups.length > 1 ? ` (${sumCounts(counts)})` : ""))
    .join("; ");
}
