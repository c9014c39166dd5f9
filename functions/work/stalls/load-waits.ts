import { isStandInAwaited } from "#functions/decisions/sign/signature-work.rules.ts";
import { votingScopes } from "#functions/nominations/stages/desk-actions.rules.ts";
import { loadNamedInterruption } from "#functions/nominations/turn/load-named.ts";
import { findStageTurn, findTurn, listPossibleSeats } from "#functions/nominations/turn/turn.rules.ts";
import { findUnreachedRecipients } from "#functions/platform/mails/unreached.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { UndeliveredMails } from "#functions/ports/mail.ts";
import { maySeeSession } from "#functions/votes/session/session-body.rules.ts";
import { mayDoWork, type NamedPerson, selectNamedPeople } from "#functions/who-may-act/asked/task.rules.ts";
import { findConflictingAwardees } from "#functions/who-may-act/signer-conflicts.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole, SeatHolder } from "#schemas/registry/registry.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { findHeldSince } from "#schemas/rules/deadline.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { seatKey, signingSeat } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { findStageWork } from "../kinds.rules.ts";
import { type DossierDeps, type KnownRecords, loadDossiers } from "../records/load-dossiers.ts";
import { loadRemindersOfDay } from "./reminded-today.ts";
import { type DossierWait, findUnreachedHolders } from "./stall.rules.ts";

export type WaitDeps = DossierDeps & Pick<Deps, "clock" | "mailRecords">;

export type WaitOptions = KnownRecords & {
  readonly undelivered?: UndeliveredMails | Promise<UndeliveredMails> | undefined;
  /** Also look up whom the desk may remind: who has had today's reminder, and who may not sign. */
  readonly withReminders?: boolean;
  /** Look up only who may not sign. */
  readonly withSigners?: boolean;
  /** Who will read it, unless only the desk can. She learns of a tie only if she may see its session. */
  readonly viewer?: Viewer;
};

/** Loads what each nomination waits for, and who holds that work. The reads share two batches, unless a stage is interrupted. */
export async function loadWaits<Item extends ListedNomination>(
  deps: WaitDeps,
  nominations: readonly Item[],
  options: WaitOptions = {},
): Promise<DossierWait<Item>[]> {
  const now = deps.clock.now();
  const organisationIds = new Set(nominations.flatMap(listPossibleSeats).map(({ organisationId }) => organisationId));
  const [dossiers, { holders, remindedIds, queuedIds }, organisations, undelivered] = await Promise.all([
    loadDossiers(deps, nominations, options),
    loadHolders(deps, nominations, options),
    deps.registry.findOrganisations([...organisationIds]),
    options.undelivered,
  ]);

  const signers = (options.withReminders ?? options.withSigners) ? (holders.get(seatKey(signingSeat)) ?? []) : [];
  const [conflicts, interruptions] = await Promise.all([
    loadSignerConflicts(deps, dossiers, signers),
    Promise.all(dossiers.map((dossier) => loadInterruption(deps, dossier, options))),
  ]);

  return dossiers.map((dossier, index) => {
    const work = findStageWork(dossier, now);
    const unsigned = work?.kind === "sign" ? dossier.decision : undefined;
    const turn = findStageTurn(dossier, now);
    const seat = turn?.seat;

    const held = (seat && holders.get(seatKey(seat))) ?? [];
    const ids = held.map(({ person }) => person.id);
    const isBarredFromSigning = ({ person }: SeatHolder) =>
      work?.kind === "sign" && conflicts.has(`${dossier.nomination.decisionId} ${person.id}`);
    const eligible = held.filter((holder) => mayDoWork(work, holder) && !isBarredFromSigning(holder));

    const named = interruptions[index] ?? {
      turn,
      organisation: organisations.find(({ id }) => id === seat?.organisationId),
      people: putEligibleFirst(selectNamedPeople(work, held), eligible),
    };

    return {
      ...dossier,
      ...named,
      work,
      seat,
      holders: held.map(({ person }) => person),
      appointedOn: held.map(({ role }) => role.from),
      // A signer with a conflict of interest gets no reminder.
      heldSince: findHeldSince((unsigned ? eligible : held).map(({ role }) => role.from)),
      eligible: eligible.map(({ person }) => person),
      awaitsStandIn: unsigned && eligible.some(({ role }) => isStandInAwaited(role, unsigned, now)),
      unreached: findUnreachedHolders(dossier.nomination, ids, undelivered, now),
      unreachedVoters: findUnreachedRecipients((turn?.session && undelivered?.get(turn.session.id)) ?? [], now),
      isRemindedToday: eligible.length > 0 && eligible.every(({ person }) => remindedIds.has(person.id)),
      isReminderQueued: eligible.some(({ person }) => queuedIds.has(person.id)),
    };
  });
}

function loadInterruption(deps: WaitDeps, dossier: DossierRecord, { viewer, seats }: WaitOptions) {
  const { session, cluster } = dossier.vote ?? {};
  const hidesTie =
    viewer && session && (viewer.hasOldSignIn ?? !maySeeSession(viewer, session, cluster ? [cluster] : []));
  return loadNamedInterruption(deps, dossier.nomination, findTurn({ ...dossier, hidesTie }, deps.clock.now()), seats);
}

/** A stand-in who may not sign is not the first to call. */
function putEligibleFirst(people: readonly NamedPerson[], eligible: readonly SeatHolder[]): NamedPerson[] {
  const isEligible = ({ id }: NamedPerson) => eligible.some(({ person }) => person.id === id);
  return people.toSorted((a, b) => Number(isEligible(b)) - Number(isEligible(a)));
}

/** Returns the decision's id and the person's id for each signer with a conflict of interest. */
async function loadSignerConflicts(
  deps: WaitDeps,
  dossiers: readonly DossierRecord[],
  signers: readonly SeatHolder[],
): Promise<ReadonlySet<string>> {
  const unsigned = new Set(dossiers.flatMap(({ decision }) => (decision?.state === "waiting" ? [decision] : [])));
  const pairs = [...unsigned].flatMap((decision) =>
    signers.map(async ({ person }) => {
      const awardees = await findConflictingAwardees(deps, decision, person);
      return awardees.length > 0 ? [`${decision.id} ${person.id}`] : [];
    }),
  );
  return new Set((await Promise.all(pairs)).flat());
}

async function loadHolders(
  { clock, mailRecords, registry }: WaitDeps,
  nominations: readonly ListedNomination[],
  { seats: offices, withReminders }: WaitOptions,
) {
  const today = toLocalDate(clock.now());
  const wanted = new Map(nominations.flatMap(listPossibleSeats).map((seat) => [seatKey(seat), seat]));

  const loadSeats = async (seats: readonly PersonRole[]) => {
    const held = seats.filter((seat) => wanted.has(seatKey(seat)) && isInForce(seat, today));
    const ids = held.map(({ personId }) => personId);
    const [people, reminders] = await Promise.all([
      registry.findPeople(ids),
      withReminders ? loadRemindersOfDay(mailRecords, [...new Set(ids)], today) : [],
    ]);
    const holders = held.flatMap((role) => {
      const person = people.find(({ id }) => id === role.personId);
      return person ? [{ person, role }] : [];
    });
    return { holders, reminders };
  };

  const unknown = [...wanted.values()].filter(({ role }) => !offices || role === "officer");
  const organisationIds = [...new Set(unknown.map(({ organisationId }) => organisationId))];
  const parts = await Promise.all([
    loadSeats(offices ?? []),
    Promise.all(organisationIds.map(registry.listSeatsByOrganisation)).then((seats) =>
      loadSeats(seats.flat().filter(({ role }) => !offices || role === "officer")),
    ),
  ]);

  const delivered = parts.flatMap(({ reminders }) => reminders).filter(({ state }) => state !== "bounced");
  return {
    holders: Map.groupBy(
      parts.flatMap(({ holders }) => holders),
      ({ role }) => seatKey(role),
    ),
    remindedIds: new Set(delivered.map(({ personId }) => personId)),
    queuedIds: new Set(delivered.filter(({ state }) => state === "pending").map(({ personId }) => personId)),
  };
}

const maxQueueRead = 20;

/** A vote is one task however many wait for it, and the first in its queue counts its reminders. */
export async function findQueueHead(
  { nominations }: Pick<Deps, "nominations">,
  nomination: ListedNomination,
): Promise<ListedNomination | undefined> {
  const [scope] = votingScopes(nomination);
  if (!scope) return undefined;
  const { seasonId, body, clusterId } = scope;
  const { items } = await nominations.listByStage(seasonId, `${body}-vote`, {
    clusterId,
    limit: maxQueueRead,
  });
  return items.find((one) => !isBlocked(one));
}
