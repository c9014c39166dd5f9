import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Decision } from "#schemas/decision.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { RoleName, Seat, Person, SeatHolder } from "#schemas/registry/registry.ts";
import { isOwnDeskCase, type Judge } from "#schemas/rules/registry/own-case.rules.ts";
import type { Obligation, Party } from "#schemas/work/obligation.ts";
import type { WorkKind } from "./kinds.messages.ts";

/** An obligation of a kind that has labels. */
export type Work = Obligation<WorkKind>;

/** Dossiers that are late since one day. Those of a late tie have no counter, and so only these two fields. */
export type LateCount = Pick<OpenCount, "count" | "due"> & Partial<OpenCount> & { readonly decision?: Decision };

/** Work with what its list knows about it. */
export type ListedWork = Work & {
  /** The list was cut. */
  readonly hasMore?: boolean | undefined;
  /** How many there are in all, if the list was cut and the counters know. */
  readonly total?: number | undefined;
  /** What `total` adds up, for the work of chasing late dossiers. */
  readonly lateCounts?: readonly LateCount[];
  /** The last role that the sweep has asked. Only it knows in which seats nobody may act. */
  readonly escalatedTo?: RoleName | undefined;
};

/** Work as it is put to one party. */
export type Task = ListedWork & {
  /** It came to this party because someone before them did not act. */
  readonly isPassedOn: boolean;
  /** It came to this party because nobody before them may do it. */
  readonly isUnheld?: boolean;
  /** Its nomination is this party's own case, which they may move along but not decide. */
  readonly isOwnCase?: boolean;
};

/** Tasks of one kind and group, most urgent first. The row's own fields are the first task's. */
export type TaskRow = Task & {
  readonly contacts?: readonly { name: string; email: string; phone: string | undefined }[];
  readonly tasks: readonly Task[];
};

/** Returns when work passed on from a silent party, if it has. */
export function findPassOnTime({ deadline, isStage, takesOver }: Work, now: Instant): Instant | undefined {
  const at = deadline?.passedOn?.at ?? (isStage ? undefined : deadline?.passesOn?.at);
  return takesOver && at !== undefined && at <= now ? at : undefined;
}

/** Whether the work's clock is stopped: nobody is late, and nothing passes on. */
export const isPaused = ({ blockedBy }: Work): boolean =>
  blockedBy === "hold" || blockedBy === "publication" || blockedBy === "session" || blockedBy === "score";

export const isLate = (work: Work, now: Instant): boolean =>
  work.deadline !== undefined && work.deadline.due < now && !work.isOptional && !isPaused(work);

/** Whether work is late although no dossier stalls for it. */
export const isLateWithoutStall = (work: Work, now: Instant): boolean =>
  !work.isStage && work.stalledSince === undefined && isLate(work, now);

/** Lists work as it is put to those responsible, then to each seat that has taken it over. */
export function listRequests(work: ListedWork, now: Instant): Task[] {
  const { blockedBy, takesOver = [], deadline, escalatedTo, isStage, since } = work;
  if (blockedBy) return [];

  const passedOnAt = findPassOnTime(work, now);
  const passes = countPasses(work, passedOnAt);
  const asked = takesOver.slice(0, isStage ? passes : Math.max(passes, countSeatsUpTo(work, escalatedTo)));
  const askedAt = latest([deadline?.askedAt, passedOnAt]) ?? since;

  // Work other than a stage passes on only once by silence. The sweep skipped any other seat because nobody there may
  // act.
  const followsSilence = (index: number) =>
    isStage === true || deadline?.passedOn !== undefined || (passes > 0 && index === asked.length - 1);

  return [
    { ...work, isPassedOn: wasMovedAfterSilence(work) },
    ...asked.map(({ seat, ...request }, index) => ({
      ...work,
      ...request,
      responsible: [seat],
      // Only the last seat was asked when the work passed on; the others keep their earlier time.
      deadline: deadline && index === asked.length - 1 ? { ...deadline, askedAt } : deadline,
      isPassedOn: followsSilence(index),
      isUnheld: !followsSilence(index),
    })),
  ];
}

/** Counts the seats to which work has passed because of silence. */
function countPasses(work: Work, passedOnAt: Instant | undefined): number {
  const recorded = work.deadline?.passedOn;
  if (recorded) return countSeatsUpTo(work, recorded.to);
  return passedOnAt ? 1 : 0;
}

/** Counts the seats that take the work over, up to and including the one with this role; 0 if none has it. */
function countSeatsUpTo({ takesOver = [] }: Work, role: RoleName | undefined): number {
  return takesOver.findIndex(({ seat }) => seat.role === role) + 1;
}

/** A silent province's review is moved instead of shared, so that the desk is responsible for it. */
function wasMovedAfterSilence(work: Work): boolean {
  if (work.deadline?.extensions?.at(-1)?.reason !== "passed-on") return false;
  const role = findResponsibleSeat(work)?.role;
  return role !== "officer" && (work.kind === "blocSession" || role === "desk");
}

/** Returns work as the viewer's task, if they are asked and can do it now. */
export function toTask(work: ListedWork, viewer: Judge, now: Instant): Task | undefined {
  if (work.mayAct?.(viewer) === false || (work.decides && isOwnDeskCase(work.decides, viewer))) return undefined;
  const task = listRequests(work, now).find(({ responsible }) => responsible.some((party) => isParty(viewer, party)));
  return task?.nomination && isOwnDeskCase(task.nomination, viewer) ? { ...task, isOwnCase: true } : task;
}

function isParty(viewer: Viewer, party: Party): boolean {
  if ("personId" in party) return party.personId === viewer.person.id;
  if ("email" in party) return party.email.toLowerCase() === viewer.person.email.toLowerCase();
  return findViewerSeat(viewer, [party.role], party.organisationId) !== undefined;
}

/** Returns the first seat that is responsible. Work that waits for named people has none. */
export const findResponsibleSeat = ({ responsible }: Work): Seat | undefined =>
  responsible.find((party) => "role" in party);

/** A person who must act. A stand-in comes with the names of those whom she replaces. */
export type NamedPerson = Person & { readonly standsInFor?: readonly string[] };

/** Selects the holders to name as those who must do some work. */
export function selectNamedPeople(work: Work | undefined, holders: readonly SeatHolder[]): NamedPerson[] {
  const asked = holders.filter((holder) => mayDoWork(work, holder));
  return namePeople(asked, holders);
}

/** Names those who are asked, or all of the seat's holders if nobody is. Stand-ins come first, since they are present. */
export function namePeople(asked: readonly SeatHolder[], holders: readonly SeatHolder[]): NamedPerson[] {
  const named = asked.length > 0 ? asked : holders;
  const standIns = named
    .filter(({ role }) => role.isStandIn)
    .map((standIn) => ({ ...standIn.person, standsInFor: listAbsentNames(standIn, holders) }));
  return [...standIns, ...named.filter(({ role }) => !role.isStandIn).map(({ person }) => person)];
}

/** A stand-in replaces the holder who named her. One whom an administrator named stands in for the whole seat. */
function listAbsentNames({ role: term }: SeatHolder, holders: readonly SeatHolder[]): string[] {
  const regular = holders.filter(({ role }) => !role.isStandIn).map(({ person }) => person);
  const principal = regular.find(({ id }) => id === term.givenBy?.[0]);
  return principal ? [principal.name] : regular.map(({ name }) => name);
}

export const mayDoWork = (work: Work | undefined, { person, role }: SeatHolder): boolean =>
  work?.mayAct?.({ person, seats: [role] }) !== false;

/** Groups tasks into rows. Urgent work comes first, then stalled work, oldest first; the rest is by deadline. */
export function groupTasks(tasks: readonly Task[], now: Instant): TaskRow[] {
  // Several lists can hold one record.
  const unique = Map.groupBy(
    appointInsteadOfStandIn(tasks),
    ({ kind, subject, href }) => `${kind} ${subject.id} ${href}`,
  );
  const merged = [...unique.values()].flatMap((same) => {
    // Only the copy from the sweep's escalation knows that a seat was skipped.
    const reason = same.some(({ isUnheld }) => isUnheld) && { isPassedOn: false, isUnheld: true };
    return same.slice(0, 1).map((first) => ({ ...first, ...reason }));
  });
  const rows = Map.groupBy(sortByUrgency(merged, now), ({ kind, group }) => `${kind} ${group?.key}`);
  return [...rows.values()].flatMap((row) =>
    row.slice(0, 1).map((first) => ({
      ...first,
      tasks: row,
      // Stalled tasks are in the order of their stalls, so the first need not be due first.
      deadline: first.stalledSince === undefined ? first.deadline : sortByDeadline(row)[0]?.deadline,
      href: row.length > 1 || first.hasMore ? (first.listHref ?? first.href) : first.href,
      isPassedOn: row.some(({ isPassedOn }) => isPassedOn),
      hasMore: row.some(({ hasMore }) => hasMore),
    })),
  );
}

/** Sorts by deadline, and then by age. The oldest work need not be due first, because a hold moves a deadline. */
export function sortByDeadline<One extends Work>(work: readonly One[]): One[] {
  const sortKey = ({ deadline, since }: Work) => (deadline ? `0 ${deadline.due} ${since}` : `1 ${since}`);
  return work.toSorted((a, b) => sortKey(a).localeCompare(sortKey(b)));
}

/** A stand-in covers an absence. If the signer's seat is empty, its vacancy takes that task's place and urgency. */
function appointInsteadOfStandIn(tasks: readonly Task[]): Task[] {
  const vacancy = tasks.find(({ subject }) => subject.vacantRole === "chairman");
  const standIn = vacancy && tasks.find(({ kind }) => kind === "standIn");
  if (!standIn) return [...tasks];
  const others = tasks.filter((task) => task !== vacancy && task.kind !== "standIn");
  return [{ ...vacancy, deadline: standIn.deadline }, ...others];
}

export const sortByUrgency = <One extends Task>(tasks: readonly One[], now: Instant): One[] =>
  tasks.toSorted((a, b) => urgencyKey(a, now).localeCompare(urgencyKey(b, now)));

function urgencyKey({ deadline, stalledSince, isOptional, isUrgent }: Task, now: Instant): string {
  const due = deadline?.due;
  if (isUrgent) return `0 0 ${due}`;
  if (isOptional) return `3 ${due}`;
  const blockedSince = stalledSince ?? (due !== undefined && due < now ? due : undefined);
  if (blockedSince !== undefined) return `0 ${blockedSince}`;
  return due === undefined ? "2" : `1 ${due}`;
}

/** Returns the last time that work was worth a digest: when it was asked for, or a reminder fell due. */
export function findNewsTime({ digest, deadline, since }: Work, now: Instant): Instant | undefined {
  if (digest === "never") return undefined;
  const asked = digest === "reminders-only" ? [] : [deadline?.askedAt ?? since];
  return latest([...asked, ...(deadline?.reminders ?? [])].filter((at) => at <= now));
}

const latest = (times: readonly (Instant | undefined)[]): Instant | undefined =>
  times
    .filter((at) => at !== undefined)
    .toSorted()
    .at(-1);

export const markCut = (work: readonly Work[], hasMore: boolean): ListedWork[] =>
  work.map((one) => ({ ...one, hasMore }));

export const dueOf = ({ deadline, since }: Work): Instant => deadline?.due ?? since;

/** Groups the late work that stalls no dossier into rows, regardless of who is responsible. */
export const listLateWork = (work: readonly ListedWork[], now: Instant): TaskRow[] =>
  groupTasks(
    work.filter((one) => isLateWithoutStall(one, now)).flatMap((one) => listRequests(one, now).slice(0, 1)),
    now,
  );
