import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import type { Interruption } from "#functions/nominations/turn/interruption.rules.ts";
import { needsAdministratorToCorrect } from "#functions/who-may-act/person-correction.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Stall, StallKind } from "#schemas/nominations/stage.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { councilDayPath } from "#schemas/routes/season-path.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import type { AwaitedApproval } from "#schemas/work/awaited-approval.ts";
import { appointPath, seatKey, standInPath } from "#schemas/work/obligation.ts";
import type { DossierWait } from "./stall.rules.ts";
import type { stallMessages } from "./stalls.messages.ts";

/** Something that helps a waiting nomination: a link, a form to post, or a note on who can act. */
export type HelpAction = {
  readonly name: keyof typeof stallMessages.vi.actions | "awaitsApproval";
  readonly href?: string;
  /** If set, the action is a form that posts these fields to `href`. */
  readonly fields?: Readonly<Record<string, string>>;
  /** How many nominations a reminder names, if it goes to a holder of several. */
  readonly count?: number;
  readonly approvers?: readonly string[];
  /** It would not end the stall now, so it is never the main button. */
  readonly isPlain?: boolean | undefined;
};

/** The desk and the administrators may both send a remedy, unless it says otherwise. */
export type Remedy = HelpAction & {
  readonly isForAdministrators?: boolean;
  /** What the desk reads in place of an administrator's remedy. */
  readonly advice?: HelpAction["name"] | undefined;
  /** What it changes in the registry. */
  readonly changes?: Omit<AwaitedApproval, "approvers">;
};

type RemedyFacts = {
  readonly stall: Pick<Stall, "hasOtherSeat" | "kind" | "mail" | "personId" | "sessionId">;
  readonly seat: Seat | undefined;
  /** Absent if the stall is that of all that a seat holds. */
  readonly wait?: DossierWait;
  /** The desk's own next step, or the reminder to the person who must take it. */
  readonly steps?: readonly Remedy[];
  /** The ways to give the work to somebody else. */
  readonly handOvers?: readonly Remedy[];
  readonly now: Instant;
};

const chase = ({ steps = [], handOvers = [] }: RemedyFacts): Remedy[] => [...steps, ...handOvers];

/** A reminder would reach only the other holders, or wait like the email before it. */
const handOver = ({ steps = [], handOvers = [] }: RemedyFacts): Remedy[] => [
  ...handOvers,
  ...steps.map((step) => (step.name === "remind" ? { ...step, isPlain: true } : step)),
];

/** Each kind's remedies, the most helpful first. */
const remediesByKind: Record<StallKind, (facts: RemedyFacts) => Remedy[]> = {
  adrift: (facts) => [...runAgain(facts), ...chase(facts)],
  // No cluster may be able to take it: each has voted, or the system serves one province.
  "no-cluster": ({ wait }) =>
    wait?.work?.href === undefined
      ? []
      : [
          { name: "cluster", href: wait.work.href },
          { name: "endUnplaced", href: routes.deskNominationRefuse(wait.nomination.id) },
        ],
  campaign: chase,
  voters: (facts) => [addVoter(facts), ...offerMeeting(facts)],
  recusals: (facts) =>
    facts.wait?.nomination.wait?.isShareOutOfReach
      ? bringShareInReach(facts)
      : [addVoter(facts), { name: "addVoters" }, ...offerMeeting(facts)],
  places: chase,
  conference: (facts) => [...chase(facts), { name: "askForConference" }],
  vacant: (facts) => [...appoint("appoint", facts), ...chase(facts)],
  recused: (facts) =>
    facts.wait?.work?.kind === "sign"
      ? [...offerStandIn(facts.seat), ...(facts.steps ?? [])]
      : [...appointSecondReviewer(facts), ...chase(facts)],
  // The outage in which an email expired may be over, so a reminder can leave.
  unreached: (facts) => [
    ...reachRecipient(facts),
    ...(facts.stall.mail === "expired" ? chase(facts) : handOver(facts)),
  ],
  short: (facts) => [...reachRecipient(facts), ...extendSession(facts)],
  undecided: chase,
  // A silent province's own season never passes to the national desk.
  overdue: (facts) => (isInProvince(facts) ? chaseSilentReviewer(facts) : [...chase(facts), ...offerCouncilDay(facts)]),
  begun: chase,
  asked: chase,
};

export const listRemedies = (facts: RemedyFacts): Remedy[] => remediesByKind[facts.stall.kind](facts);

/** The holder's own delays, of which the reminders take care. */
const delays: ReadonlySet<StallKind> = new Set(["overdue", "begun", "asked"]);

/** Whether a stall lasts until an administrator acts. An email that never left is the operator's to mend. */
export function needsAdministrator(
  { stall, wait }: { readonly stall: Stall; readonly wait: DossierWait },
  { hasDesk, now }: { readonly hasDesk: boolean; readonly now: Instant },
): boolean {
  if (delays.has(stall.kind) || (stall.personId !== undefined && stall.mail !== "bounced")) return false;
  return !hasDesk || listRemedies({ stall, seat: wait.seat, wait, now })[0]?.isForAdministrators === true;
}

export type RemedyReader = { readonly isAdministrator: boolean; readonly approvals: readonly AwaitedApproval[] };

/** Puts a note in place of each remedy that the viewer may not send, and before each that awaits its approval. */
export const offerRemedies = (remedies: readonly Remedy[], { isAdministrator, approvals }: RemedyReader) =>
  remedies.flatMap(({ isForAdministrators, advice, changes, ...action }): HelpAction[] => {
    const maySend = isAdministrator || !isForAdministrators;
    const isSame = (key: "personId" | "seat", approval: AwaitedApproval) =>
      changes?.[key] !== undefined && changes[key] === approval[key];
    const { approvers } = approvals.find((one) => isSame("seat", one) || isSame("personId", one)) ?? {};
    if (approvers) return [{ name: "awaitsApproval", approvers }, ...(maySend ? [{ ...action, isPlain: true }] : [])];
    if (maySend) return [action];
    return advice ? [{ name: advice }] : [];
  });

/** Lists what ends an interruption that is late. The stage's remedies would not help. */
export function listInterruptionRemedies(kind: Interruption["kind"], nominationId: string): Remedy[] {
  const remedies: Partial<Record<Interruption["kind"], Remedy[]>> = {
    objection: [{ name: "objection", href: routes.deskNominationObjections(nominationId) }],
    duplicate: [{ name: "duplicate", href: routes.deskNominationDuplicate(nominationId) }],
    refusal: [{ name: "refusal", href: routes.deskNominationRefuse(nominationId) }],
    score: [{ name: "score", href: routes.nominationScoreCorrection(nominationId) }],
    tie: [{ name: "phoneChair" }],
  };
  return remedies[kind] ?? [];
}

const isInProvince = ({ wait }: RemedyFacts): boolean => wait !== undefined && isProvincial(wait.nomination);

/** The desk appoints the officers of cooperatives, but not those of an alliance or of a national unit. */
export const mayDeskAppoint = ({ role, organisationId }: Seat, allianceId: string | undefined): boolean =>
  role === "officer" && allianceId !== organisationId && allianceId !== nationalAllianceId;

function runAgain({ wait }: RemedyFacts): Remedy[] {
  if (!wait) return [];
  const fields = { n: `${wait.nomination.id} ${nominationFormId(wait.nomination)}`, act: "run" };
  return [{ name: "run", href: routes.deskBulkAction(), fields }];
}

const appointment = (name: HelpAction["name"], seat: Seat): Remedy => ({
  name,
  href: appointPath(seat.organisationId, seat.role),
  isForAdministrators: true,
  advice: name === "appointVoter" ? "appointVoterBy" : "appointBy",
  changes: { seat: seatKey(seat) },
});

const appoint = (name: "appoint" | "appointSecond", { seat, wait }: RemedyFacts): Remedy[] =>
  seat ? [{ ...appointment(name, seat), isForAdministrators: !mayDeskAppoint(seat, wait?.nomination.allianceId) }] : [];

/** No other province may take a province's own review, and the desk's appraisal belongs with the desk. */
const appointSecondReviewer = (facts: RemedyFacts): Remedy[] =>
  isInProvince(facts) || isBarredDesk(facts) ? appoint("appointSecond", facts) : [];

/** A dossier that nominates a member of the desk is better reassigned than judged by her new colleague. */
function isBarredDesk({ seat, wait, now }: RemedyFacts): boolean {
  if (seat?.role !== "desk" || !wait) return false;

  const judges = wait.holders.map((person) => ({
    person,
    seats: [{ ...seat, personId: person.id, from: toLocalDate(now) }],
  }));
  return !judges.some((judge) => isOwnDeskCase(wait.nomination, judge));
}

function chaseSilentReviewer({ wait, steps = [], now }: RemedyFacts): Remedy[] {
  if (!wait) return [];
  const missedDay = toLocalDate(wait.nomination.due ?? now);
  return [...steps, ...offerSecondReviewer({ ...wait, people: wait.eligible }, [missedDay])];
}

/** The vote may be late only because the council has yet to meet. */
function offerCouncilDay({ wait }: RemedyFacts): Remedy[] {
  if (wait?.work?.kind !== "councilSession") return [];
  const name = wait.work.councilMeets === undefined ? "enterCouncilDay" : "moveCouncilDay";
  return [{ name, href: councilDayPath(wait.nomination.seasonId) }];
}

type LateHolder = Pick<DossierWait, "appointedOn" | "seat"> & {
  readonly people: readonly Pick<Person, "id" | "phone">[];
};

/**
 * Lets an administrator give a province's own seasons another reviewer. If one was added after the missed deadlines,
 * only a call remains, and that needs a number.
 */
export function offerSecondReviewer(
  { seat, people, appointedOn = [] }: LateHolder,
  missedDays: readonly LocalDate[],
): Remedy[] {
  if (seat?.role !== "reviewer" || missedDays.length === 0) return [];

  const wasAdded = people.length > 1 && appointedOn.some((day) => missedDays.every((missed) => missed < day));
  if (!wasAdded) return [appointment("appointSecond", seat)];

  const [first] = people;
  if (!first || people.some(({ phone }) => phone)) return [];
  return [{ name: "addPhone", href: routes.registryPerson(first.id), isForAdministrators: true }];
}

/** A council gets another member. A cluster gets a member's missing voter, or else another member. */
function addVoter({ wait, now }: RemedyFacts): Remedy {
  const { cluster, seats = [] } = wait?.vote ?? {};
  if (!cluster) return appointment("appointVoter", { role: "council-member", organisationId: nationalAllianceId });
  const voters = seats.filter((seat) => seat.role === "cluster-voter" && isInForce(seat, toLocalDate(now)));
  const unrepresented = cluster.members.find((id) => !voters.some(({ organisationId }) => organisationId === id));
  return unrepresented === undefined
    ? { name: "addMember", href: routes.registryCluster(cluster.year, cluster.id) }
    : appointment("appointVoter", { role: "cluster-voter", organisationId: unrepresented });
}

/** There may be no alliance to add, because the other clusters have voted, or mergers have left none. */
function offerMeeting(facts: RemedyFacts): Remedy[] {
  return addVoter(facts).name === "addMember" ? [{ name: "meetInstead" }] : [];
}

/** One more voter may suffice, but a cluster that has begun to vote takes no new member. */
function bringShareInReach(facts: RemedyFacts): Remedy[] {
  const regulation: Remedy = { name: "regulation", href: routes.newRegulation() };
  const voter = addVoter(facts);
  return voter.name === "appointVoter" ? [voter, regulation] : [regulation];
}

/** Only a bounce suggests that the address is wrong. */
function reachRecipient(facts: RemedyFacts): Remedy[] {
  const { mail } = facts.stall;
  if (mail === "bounced") return correctAddress(facts);
  if (mail === undefined) return [{ name: "phoneUnreached" }];
  return [{ name: mail === "waiting" ? "mailWaits" : "mailExpired" }];
}

function correctAddress({ stall, seat }: RemedyFacts): Remedy[] {
  const { personId, sessionId, hasOtherSeat = false } = stall;
  if (personId === undefined) return [];
  const isForAdministrators = sessionId !== undefined || hasOtherSeat || !seat || needsAdministratorToCorrect([seat]);
  const href = routes.registryPerson(personId);
  return [{ name: "address", href, isForAdministrators, advice: "addressBy", changes: { personId } }];
}

/** Only its own organisers may extend a bloc's session. */
const extendSession = (facts: RemedyFacts): Remedy[] =>
  facts.stall.sessionId === undefined || isInProvince(facts)
    ? []
    : [{ name: "session", href: routes.sessionExtend(facts.stall.sessionId) }];

/** An administrator can name a stand-in for the desk or the chairman. */
export function offerStandIn(seat: Seat | undefined): Remedy[] {
  if (seat?.role !== "desk" && seat?.role !== "chairman") return [];
  const advice = seat.role === "chairman" ? "standInBy" : undefined;
  const changes = { seat: seatKey(seat) };
  return [{ name: "standIn", href: standInPath(seat), isForAdministrators: true, advice, changes }];
}
