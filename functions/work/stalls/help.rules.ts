import { isSigningWork } from "#functions/decisions/external/signing-work.rules.ts";
import {
  findSignerReminderRefusal,
  type SignerReminderRefusal,
} from "#functions/decisions/sign/signature-work.rules.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { findResponsibleSeat, isLate, listRequests, type Work } from "#functions/who-may-act/asked/task.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Stall } from "#schemas/nominations/stage.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import type { RoleName, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { hasNoReminderLeft } from "#schemas/rules/deadline.rules.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isOwnDeskCase, type Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { appointPath, type ReminderRefusal, standInPath } from "#schemas/work/obligation.ts";
import type { DossierWait } from "./stall.rules.ts";
import { stallMessages } from "./stalls.messages.ts";

/** Something that helps a waiting nomination: a link, a form to post, or a note on who can act. */
export type HelpAction = {
  readonly name: keyof typeof stallMessages.vi.actions;
  readonly href?: string;
  /** If set, the action is a form that posts these fields to `href`. */
  readonly fields?: Readonly<Record<string, string>>;
  /** How many nominations a reminder names, if it goes to a holder of several. */
  readonly count?: number;
};

/** Adds the localised text to each action. */
export const labelHelpActions = (
  actions: readonly HelpAction[],
  language: Language,
): (HelpAction & { readonly text: string })[] =>
  actions.map((action) => ({ ...action, text: labelAction(action, stallMessages[language]) }));

const labelAction = ({ name, count = 1 }: HelpAction, messages: typeof stallMessages.vi): string =>
  name === "remind" && count > 1 ? messages.remindAll(count) : messages.actions[name];

export type HelpFacts = {
  readonly wait: DossierWait;
  readonly stall: Stall | undefined;
  /** The first nomination that waits for the same vote, which counts the reminders of all. */
  readonly queueHead?: ListedNomination | undefined;
  readonly isAdministrator: boolean;
  readonly judge: Judge;
  /** The page to return to after a reminder. */
  readonly returnTo: string;
  readonly now: Instant;
};

const decidingActions: ReadonlySet<HelpAction["name"]> = new Set(["reassign", "refuse", "endUnplaced"]);

/** Lists what a viewer at the desk can do for a waiting nomination, the most helpful action first. */
export function listHelpActions(facts: HelpFacts): readonly HelpAction[] {
  const isOwnCase = isOwnDeskCase(facts.wait.nomination, facts.judge);
  return listDeskActions(facts).filter(({ name }) => !(isOwnCase && decidingActions.has(name)));
}

function listDeskActions(facts: HelpFacts): readonly HelpAction[] {
  const { nomination, work } = facts.wait;
  if (!work || work.blockedBy === "hold") return listRemedies(facts);
  // A silent province's own season never passes to the national desk.
  if (facts.stall?.kind === "overdue" && isProvincial(nomination)) return [{ name: "phone" }];
  const reassign = {
    name: "reassign",
    href: routes.deskNominationReassign(nomination.id),
  } as const;
  const actions = [
    ...listRemedies(facts),
    ...withoutOwnReminder(facts, listNextSteps(facts, work)),
    ...(work.kind === "review" && !(facts.isAdministrator && needsSecondReviewer(facts)) ? [reassign] : []),
    ...listStandIn(facts, work),
  ];
  const isNote = ({ name }: HelpAction) => name === "phone" || name === "remindedToday";
  return [...actions.filter((action) => !isNote(action)), ...actions.filter(isNote)];
}

/** No other province may take a province's own review, and there may be no desk to take it. */
const needsSecondReviewer = ({ wait, stall }: HelpFacts): boolean =>
  stall?.kind === "recused" && isProvincial(wait.nomination);

const needsOtherSigner = ({ wait, stall }: HelpFacts): boolean =>
  stall?.kind === "recused" && wait.work?.kind === "sign";

/** Someone who holds the work is led to it, instead of being offered a reminder or their own phone. */
function withoutOwnReminder({ wait, judge }: HelpFacts, steps: readonly HelpAction[]) {
  if (!wait.eligible.some(({ id }) => id === judge.person.id)) return steps;
  return steps.map((step): HelpAction =>
    ["remind", "remindedToday", "phone"].includes(step.name) ? { name: "own", href: routes.home() } : step,
  );
}

/** Lists the actions that remove the cause of a stall. */
function listRemedies(facts: HelpFacts): HelpAction[] {
  const { wait, stall, isAdministrator } = facts;
  const { nomination, seat, work } = wait;
  if (stall?.kind === "voters" || stall?.kind === "recusals") return listVoterRemedies(facts);
  // No cluster may be able to take it: each has voted, or the system serves one province.
  if (stall?.kind === "no-cluster" && work?.href !== undefined)
    return [
      { name: "cluster", href: work.href },
      { name: "endUnplaced", href: routes.deskNominationRefuse(nomination.id) },
    ];
  if (seat && needsSecondReviewer(facts))
    return [
      isAdministrator
        ? { name: "appointSecond", href: appointPath(seat.organisationId, seat.role) }
        : { name: "appointBy" },
    ];
  if (seat && needsOtherSigner(facts)) return offerStandIn(seat, isAdministrator);
  if (stall?.kind !== "adrift") return listRegistryRemedies(seat, stall, isAdministrator);
  const fields = { n: `${nomination.id} ${nominationFormId(nomination)}`, act: "run" };
  return [{ name: "run", href: routes.deskBulkAction(), fields }];
}

/** A council gets another member. A cluster gets a member's missing voter, or else another member. */
function listVoterRemedies({ wait: { vote }, stall, isAdministrator, now }: HelpFacts): HelpAction[] {
  const { cluster, seats = [] } = vote ?? {};
  const note = stall?.kind === "recusals" ? [{ name: "addVoters" } as const] : [];
  const appoint = (role: RoleName, organisationId: string): HelpAction =>
    isAdministrator ? { name: "appointVoter", href: appointPath(organisationId, role) } : { name: "appointVoterBy" };
  if (!cluster) return [appoint("council-member", nationalAllianceId), ...note];
  const voters = seats.filter((seat) => seat.role === "cluster-voter" && isInForce(seat, toLocalDate(now)));
  const unrepresented = cluster.members.find((id) => !voters.some(({ organisationId }) => organisationId === id));
  return [
    ...(unrepresented === undefined ? [] : [appoint("cluster-voter", unrepresented)]),
    { name: "addMember", href: routes.registryCluster(cluster.year, cluster.id) },
    ...note,
  ];
}

/** Lists the corrections of the registry that remove a cause. They help all that the seat holds. */
export function listRegistryRemedies(
  seat: Seat | undefined,
  stall: Pick<Stall, "kind" | "personId" | "sessionId"> | undefined,
  isAdministrator: boolean,
): HelpAction[] {
  if (stall?.kind === "vacant" && seat) {
    const href = appointPath(seat.organisationId, seat.role);
    return [isAdministrator || seat.role === "officer" ? { name: "appoint", href } : { name: "appointBy" }];
  }
  if (stall?.personId === undefined) return [];
  const { personId, sessionId } = stall;
  const canCorrect = isAdministrator || (seat?.role === "officer" && sessionId === undefined);
  return [
    ...(sessionId === undefined ? [] : [{ name: "session", href: routes.session(sessionId) } as const]),
    canCorrect ? { name: "address", href: routes.registryPerson(personId) } : { name: "addressBy" },
  ];
}

/** Lists the step that the desk can take itself, or the reminder to the person who must. */
function listNextSteps(facts: HelpFacts, work: Work): HelpAction[] {
  const { wait, stall, queueHead, returnTo, now } = facts;
  const { nomination, decision, eligible, unreached } = wait;
  if (isSigningWork(work)) return [{ name: "decision", href: routes.decision(work.subject.id) }];
  if (work.kind === "sign" && decision) {
    const href = routes.decision(decision.id);
    const signer = {
      hasSigner: eligible.length > 0,
      hasBounced: unreached.some(({ mail }) => mail === "bounced"),
      // This nomination is not on hold, and the other awardees are not read here. The handler checks them all.
      isBlocked: false,
    };
    const fields = { form: String(decision.version) };
    return [
      ...offerReminder(findSignerReminderRefusal(decision, signer, now), routes.decisionRemind(decision.id), fields),
      { name: "decision", href },
    ];
  }
  if (work.blockedBy === "places") return [{ name: "refuse", href: routes.deskNominationRefuse(nomination.id) }];
  if (work.blockedBy || work.kind === "cluster") return [];
  const { href } = listRequests(work, now).find((task) => findResponsibleSeat(task)?.role === "desk") ?? {};
  if (href !== undefined) {
    if (work.kind === "blocMeeting") return [{ name: "meeting", href }];
    const vote = stall?.kind === "undecided" ? "vote" : "openVote";
    return [{ name: work.kind === "decision" ? "draft" : vote, href }];
  }
  const refusal = findReminderRefusal(wait, queueHead, now);
  const fields = { form: nominationFormId(nomination), to: returnTo };
  // Those who were consulted get a reminder of their own.
  const isOffered = refusal === "before" && stall?.kind === "asked";
  return offerReminder(isOffered ? undefined : refusal, routes.deskNominationRemind(nomination.id), fields);
}

export function offerReminder(
  refusal: SignerReminderRefusal | undefined,
  href: string,
  fields: Readonly<Record<string, string>>,
): HelpAction[] {
  if (refusal === "enough") return [{ name: "phone" }];
  if (refusal === "before") return [{ name: "remindedToday" }];
  return refusal ? [] : [{ name: "remind", href, fields }];
}

function listStandIn(facts: HelpFacts, work: Work): HelpAction[] {
  const { seat, holders } = facts.wait;
  // For a signer who must step aside, a stand-in is already offered as the remedy.
  const isNeeded = isLate(work, facts.now) && !needsOtherSigner(facts);
  return seat && holders.length > 0 && !work.blockedBy && isNeeded ? offerStandIn(seat, facts.isAdministrator) : [];
}

/** An administrator can name a stand-in for the desk or the chairman once they are late. */
export function offerStandIn(seat: Seat, isAdministrator: boolean): HelpAction[] {
  if (isAdministrator && (seat.role === "desk" || seat.role === "chairman"))
    return [{ name: "standIn", href: standInPath(seat) }];
  return seat.role === "chairman" ? [{ name: "standInBy" }] : [];
}

/** Whether the desk's reminder applies to a kind of stage. A signature has one of its own. */
export const isRemindable = (work: Work | undefined): work is Work =>
  work !== undefined &&
  !work.blockedBy &&
  !work.isOptional &&
  work.kind !== "sign" &&
  !isSigningWork(work) &&
  work.kind !== "decision";

/** Says why the desk cannot remind a stage's holders now. */
export function findReminderRefusal(
  { nomination, work, eligible, isRemindedToday }: DossierWait,
  queueHead: ListedNomination | undefined,
  now: Instant,
): ReminderRefusal | undefined {
  if (!isRemindable(work)) return "changed";
  if (eligible.length === 0 && work.responsible.length === 1) return "unheld";
  if (isRemindedToday) return "before";
  return [nomination, ...(queueHead ? [queueHead] : [])].every((one) => mayRemindAgain(one, now))
    ? undefined
    : "enough";
}

/** The day's reminder may be repeated even if it was the last, in case it bounced. */
export const mayRemindAgain = (nomination: ListedNomination, now: Instant): boolean =>
  !hasNoReminderLeft(nomination, now) || wasRemindedToday(nomination, now);

export const wasRemindedToday = ({ wait }: Pick<Nomination, "wait">, now: Instant): boolean =>
  (wait?.remindedAt ?? []).some((at) => toLocalDate(at) === toLocalDate(now));
