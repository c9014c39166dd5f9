import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mandate, Succession } from "#schemas/ballots/ballot-box.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { withCurrentHolders, withSeatHolder } from "#schemas/rules/votes/current-voters.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { SeatHandover } from "#schemas/votes/session-actions.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { ballotUrlTemplate, buildBallotLink } from "../ballot/ballot-link.ts";
import { updateSession } from "../session/update-session.ts";
import { buildMandateEndedMail, buildSeatHandoverMail } from "./seats.mails.ts";
import {
  exceedsHandoverLimit,
  findSuccessionObstacle,
  listLatestHandovers,
  withSuccessors,
  type SuccessionObstacle,
} from "./seats.rules.ts";
import { updateSeating, loadRecusals } from "./seats.ts";
import { listSessionsOfSeat } from "./sessions-of-seat.ts";

/** A seat handover: the seat, its previous and next holders, and the person who records it. */
type SeatHandOver = {
  readonly seat: Seat;
  readonly from: string;
  readonly next: Person;
  readonly by: string;
};

/**
 * Whether a seat's new holder took over its vote in the current round (`exchanged`), or why not. `closed`: the round no
 * longer accepts ballots.
 */
type VoteTransfer = {
  readonly handover: SeatHandover;
  readonly outcome: "exchanged" | "already-cast" | "closed" | SuccessionObstacle;
};

type SessionHandoverResult = {
  readonly session: Session;
  readonly outcome: VoteTransfer["outcome"];
};

/**
 * Records a seat handover in every open session where the seat votes, and transfers its vote to the new holder where
 * allowed. The session record does not reveal whether the previous holder had voted. Idempotent.
 */
export async function handOverSeatInSessions(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "publicUrl" | "registry" | "seating" | "sessions">,
  handOver: SeatHandOver,
): Promise<SessionHandoverResult[]> {
  const handOverInSession = async (session: Session): Promise<SessionHandoverResult | undefined> => {
    const recorded = await recordHandover(deps, session, handOver);
    if (!recorded) return undefined;
    const transfers = await transferSeatVotes(deps, recorded.session);
    const transfer = transfers.find(({ handover }) => handover.memberId === recorded.memberId);
    if (!transfer) return undefined;
    await notifySuccessor(deps, recorded.session, transfer);
    return { session: recorded.session, outcome: transfer.outcome };
  };

  const open = (await listSessionsOfSeat(deps, handOver.seat)).filter(({ state }) => state === "open");
  const results = await mapInBatches(open, async ({ id }) => {
    const session = await deps.sessions.find(id);
    return session?.state === "open" ? handOverInSession(session) : undefined;
  });
  return results.filter((item) => item !== undefined);
}

/** Adds a handover to a session's record, once. Undefined if the seat has no vote there, or the vote has ended. */
export async function recordHandover(
  deps: Pick<Deps, "clock" | "registry" | "sessions">,
  session: Session,
  handOver: SeatHandOver,
): Promise<{ readonly session: Session; readonly memberId: string } | undefined> {
  const listedVoter = findListedSeat(session, handOver);
  if (!listedVoter) return undefined;

  const handover = await buildHandover(deps, session, listedVoter, handOver);
  const saved = await updateSession(deps, session, (latest) =>
    latest.state !== "open" || currentHolderId(latest, listedVoter) === handover.personId
      ? undefined
      : { ...latest, passed: [...(latest.passed ?? []), handover] },
  );

  const recorded = saved ?? (await deps.sessions.find(session.id));
  return recorded?.state === "open" ? { session: recorded, memberId: listedVoter.personId } : undefined;
}

/**
 * Finds the seat's entry in the electorate: the one held by the previous holder or, on a retry, already handed to the
 * new one.
 */
function findListedSeat(session: Session, { seat, from, next }: SeatHandOver): Voter | undefined {
  const sameSeat = session.electorate.filter(
    ({ role, organisationId }) => role === seat.role && organisationId === seat.organisationId,
  );
  return (
    sameSeat.find((listedVoter) => currentHolderId(session, listedVoter) === from) ??
    sameSeat.find(
      (listedVoter) => listedVoter.personId !== next.id && currentHolderId(session, listedVoter) === next.id,
    )
  );
}

const currentHolderId = (session: Session, listedVoter: Voter): string | undefined =>
  withCurrentHolders({ ...session, electorate: [listedVoter] }).electorate[0]?.personId;

async function buildHandover(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
  listedVoter: Voter,
  { next, by }: SeatHandOver,
): Promise<SeatHandover> {
  const at = deps.clock.now();
  const seats = await deps.registry.listSeatsByPerson(next.id, toLocalDate(at));
  return {
    by,
    at,
    memberId: listedVoter.personId,
    personId: next.id,
    name: next.name,
    email: next.email,
    recusedFrom: await loadRecusals(
      deps,
      { personId: next.id, name: next.name },
      [listedVoter, ...seats],
      session.candidates,
      session,
    ),
  };
}

/**
 * Transfers the vote of each handed-over seat to its current holder for the current round, unless the seat has already
 * voted. Idempotent, and called again whenever a round opens.
 */
export async function transferSeatVotes(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">,
  session: Session,
): Promise<VoteTransfer[]> {
  const transfers: VoteTransfer[] = [];
  for (const handover of listLatestHandovers(session)) {
    transfers.push({ handover, outcome: await transferSeatVote(deps, session, handover) });
  }
  return transfers;
}

const transferSeatVote = (
  deps: Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">,
  storedSession: Session,
  handover: SeatHandover,
): Promise<VoteTransfer["outcome"]> =>
  updateSeating(deps, storedSession, async ({ session, successions, mandates, seatingVersion }) => {
    const { memberId: seat, personId, name, email, recusedFrom, at } = handover;
    const member = session.electorate[storedSession.electorate.findIndex((item) => item.personId === seat)];
    if (!member) return "closed";
    if (member.personId === personId) {
      const existing = successions.findLast((item) => item.personId === personId);
      await notifyDeputy(deps, session, existing);
      return "exchanged";
    }

    if (exceedsHandoverLimit(storedSession, handover)) return "one-hand";
    const obstacle = findSuccessionObstacle({ session, member, next: handover, mandates });
    if (obstacle !== undefined) return obstacle;
    if (wouldHoldTwoSeats(storedSession, successions, { ...handover, memberId: member.personId })) return "is-member";

    const deputy = mandates.find(({ memberId }) => memberId === member.personId);
    const succession: Succession = {
      sessionId: session.id,
      round: session.round,
      memberId: member.personId,
      personId,
      name,
      email,
      recusedFrom,
      at,
      ...(deputy && { ended: omitRoundKey(deputy) }),
    };

    const outcome = await deps.seating.transferSeat(succession, deps.clock.now(), seatingVersion);
    if (outcome === "already-cast" || outcome === "changed") return outcome;

    await notifyDeputy(deps, session, succession);
    return "exchanged";
  });

/** A person who handed over another seat in this round would regain that seat's vote together with this one. */
function wouldHoldTwoSeats(session: Session, successions: readonly Succession[], next: SeatHandover): boolean {
  const others = successions.filter(({ memberId }) => memberId !== next.personId);
  const voterIds = withSuccessors(session, [...others, next]).electorate.map(({ personId }) => personId);
  return new Set(voterIds).size < voterIds.length;
}

const omitRoundKey = ({ sessionId: _session, round: _round, ...mandate }: Mandate) => mandate;

/** Notifies a deputy that the mandate ended because the member handed over the seat. */
async function notifyDeputy(
  { mailer }: Pick<Deps, "mailer">,
  session: Session,
  succession: Succession | undefined,
): Promise<void> {
  const ended = succession?.ended;
  if (!ended || ended.deputyId === succession.personId) return;
  await mailer.send(buildMandateEndedMail(session, ended, { passed: succession.name }));
}

/**
 * Emails a seat's new holder, and no one else, once per round: a ballot link, a notice that the seat has already voted,
 * or the reason it cannot vote.
 */
export async function notifySuccessor(
  deps: Pick<Deps, "mailer" | "publicUrl">,
  session: Session,
  { handover, outcome }: VoteTransfer,
): Promise<void> {
  const listedVoter = session.electorate.find(({ personId }) => personId === handover.memberId);
  if (!listedVoter || outcome === "closed") return;
  const voter = withSeatHolder(listedVoter, handover);
  await deps.mailer.send(
    outcome === "exchanged"
      ? {
          ...buildSeatHandoverMail(session, voter, listedVoter.name, {
            ballot: ballotUrlTemplate(deps.publicUrl),
          }),
          link: buildBallotLink(session, voter),
        }
      : buildSeatHandoverMail(session, voter, listedVoter.name, { outcome }),
  );
}
