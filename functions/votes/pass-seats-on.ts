import type { Mandate, Succession } from "../../schemas/ballots/ballot-box.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import type { SeatPassing } from "../../schemas/session-acts.ts";
import type { Session, Voter } from "../../schemas/session.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import type { World } from "../ports/deps.ts";
import { alterSession } from "./alter-session.ts";
import { ballotAddress, ballotLink } from "./ballot-link.ts";
import { mandateEnded, seatPassed } from "./seats.mails.ts";
import { asHeld, heldBy } from "../../schemas/rules/current-voters.rules.ts";
import { isOneHand, mayNotSucceed, withSuccessors, type NotSucceeding } from "./seats.rules.ts";
import { changeSeats, recusalsOf } from "./seats.ts";

/** Who hands a seat over to whom, and who records it. */
type SeatHandOver = {
  readonly seat: Seat;
  readonly from: string;
  readonly next: Person;
  readonly by: string;
};

/** Whose vote a passed seat is in the round that is open; `closed`: it takes no ballots now. */
type Exchanged = {
  readonly passing: SeatPassing;
  readonly outcome: "exchanged" | "already-cast" | "closed" | NotSucceeding;
};

/** An open session of which a passed seat is a member, and whose vote it is now. */
type PassedSeat = {
  readonly session: Session;
  readonly outcome: Exchanged["outcome"];
};

/**
 * Makes the next holder of a seat its voter in every session that is open. What is recorded with the
 * session is the same whether or not the person before had voted. Safe to repeat.
 */
export const passSeatsOn =
  (
    world: Pick<
      World,
      "ballotBoxes" | "clock" | "mailer" | "publicUrl" | "registry" | "seating" | "sessions"
    >,
  ) =>
  async (handOver: SeatHandOver): Promise<PassedSeat[]> => {
    const passSeat = async (session: Session): Promise<PassedSeat | undefined> => {
      const listed = seatIn(session, handOver);
      if (!listed) return undefined;
      const passing = await passingOf(world, session, listed, handOver);
      const recorded =
        (await alterSession(world)(session, (latest) =>
          latest.state !== "open" || holderOf(latest, listed) === passing.personId
            ? undefined
            : { ...latest, passed: [...(latest.passed ?? []), passing] },
        )) ?? (await world.sessions.find(session.id));
      if (recorded?.state !== "open") return undefined;
      const exchanged = (await exchangeSeats(world)(recorded)).find(
        (one) => one.passing.memberId === listed.personId,
      );
      if (!exchanged) return undefined;
      await tellSuccessor(world)(recorded, exchanged);
      return { session: recorded, outcome: exchanged.outcome };
    };

    const body = bodyOf(handOver.seat);
    const open = body
      ? (await world.sessions.unfinished()).filter(
          (one) => one.state === "open" && one.body === body,
        )
      : [];
    const passed = await fewAtOnce(open, async ({ id }) => {
      const session = await world.sessions.find(id);
      return session?.state === "open" ? passSeat(session) : undefined;
    });
    return passed.filter((one) => one !== undefined);
  };

/** Which bodies the holder of a seat votes in, if in any. */
const bodyOf = ({ role }: Seat): Session["body"] | undefined => {
  if (role === "cluster-voter") return "cluster";
  return role === "council-member" || role === "council-chair" ? "council" : undefined;
};

/** The seat as the list names it: held by whoever hands over, or passed to the next before. */
const seatIn = (session: Session, { seat, from, next }: SeatHandOver): Voter | undefined => {
  const of = session.electorate.filter(
    ({ role, organisationId }) => role === seat.role && organisationId === seat.organisationId,
  );
  return (
    of.find((listed) => holderOf(session, listed) === from) ??
    of.find((listed) => listed.personId !== next.id && holderOf(session, listed) === next.id)
  );
};

const holderOf = (session: Session, listed: Voter): string | undefined =>
  asHeld({ ...session, electorate: [listed] }).electorate[0]?.personId;

const passingOf = async (
  world: Pick<World, "clock" | "registry">,
  { candidates }: Session,
  listed: Voter,
  { next, by }: SeatHandOver,
): Promise<SeatPassing> => {
  const at = world.clock.now();
  const seats = await world.registry.seatsOf(next.id, dayOf(at));
  return {
    by,
    at,
    memberId: listed.personId,
    personId: next.id,
    name: next.name,
    email: next.email,
    recusedFrom: await recusalsOf(world)([listed, ...seats], candidates),
  };
};

/**
 * Makes whoever holds a passed seat now its voter in the open round, unless a ballot was cast for
 * it. Safe to repeat, and asked again whenever a round opens: there the then holder votes.
 */
export const exchangeSeats =
  (world: Pick<World, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">) =>
  async (session: Session): Promise<Exchanged[]> => {
    const last = new Map((session.passed ?? []).map((passing) => [passing.memberId, passing]));
    const exchanged: Exchanged[] = [];
    for (const passing of last.values()) {
      exchanged.push({ passing, outcome: await exchangeSeat(world, session, passing) });
    }
    return exchanged;
  };

const exchangeSeat = (
  world: Pick<World, "ballotBoxes" | "clock" | "mailer" | "seating" | "sessions">,
  listed: Session,
  passing: SeatPassing,
): Promise<Exchanged["outcome"]> =>
  changeSeats(world)(listed, async ({ session, successions, mandates, seen }) => {
    const { memberId: seat, personId, name, email, recusedFrom, at } = passing;
    const member = session.electorate[listed.electorate.findIndex((one) => one.personId === seat)];
    if (!member) return "closed";
    if (member.personId === personId) {
      const before = successions.findLast((one) => one.personId === personId);
      await tellDeputy(world, session, before);
      return "exchanged";
    }
    if (isOneHand(listed, passing)) return "one-hand";
    const why = mayNotSucceed({ session, member, next: passing, mandates });
    if (why !== undefined) return why;
    // Who gave another seat away in this round would get its vote back with this one.
    const others = successions.filter(({ memberId }) => memberId !== personId);
    const next = { ...passing, memberId: member.personId };
    const after = withSuccessors(listed, [...others, next]).electorate.map((one) => one.personId);
    if (new Set(after).size < after.length) return "is-member";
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
      ...(deputy && { ended: ofMember(deputy) }),
    };
    const outcome = await world.seating.passOn(succession, world.clock.now(), seen);
    if (outcome === "already-cast" || outcome === "changed") return outcome;
    await tellDeputy(world, session, succession);
    return "exchanged";
  });

const ofMember = ({ sessionId: _session, round: _round, ...mandate }: Mandate) => mandate;

/** The deputy's link does nothing any more, because the member who gave it holds the seat no more. */
const tellDeputy = async (
  { mailer }: Pick<World, "mailer">,
  session: Session,
  succession: Succession | undefined,
): Promise<void> => {
  const ended = succession?.ended;
  if (!ended || ended.deputyId === succession.personId) return;
  await mailer.send(mandateEnded(session, ended, { passed: succession.name }));
};

/**
 * Tells whoever took a seat over whose vote it is in the open round, and nobody else, once: with a
 * link to the ballot; or that one was cast before; or why this seat does not vote any more.
 */
export const tellSuccessor =
  (world: Pick<World, "mailer" | "publicUrl">) =>
  async (session: Session, { passing, outcome }: Exchanged): Promise<void> => {
    const listed = session.electorate.find(({ personId }) => personId === passing.memberId);
    if (!listed || outcome === "closed") return;
    const voter = heldBy(listed, passing);
    await world.mailer.send(
      outcome === "exchanged"
        ? {
            ...seatPassed(session, voter, listed.name, { ballot: ballotAddress(world.publicUrl) }),
            link: ballotLink(session, voter),
          }
        : seatPassed(session, voter, listed.name, { outcome }),
    );
  };
