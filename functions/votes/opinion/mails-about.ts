import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Session, Voter } from "../../../schemas/session.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry.ts";
import { ballotAddress, ballotLink } from "../ballot-link.ts";
import { candidatesOf } from "../../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import { seatedIn } from "../seats.ts";
import type { OpinionReader } from "../session-body.rules.ts";
import type { SessionReader } from "../session.mails.ts";
import { opinionEntered, toCompare } from "./opinion.mails.ts";
import { standingOf } from "./opinion.rules.ts";

/** What mails about a paper are made of. */
export type TellingOfPapers = Pick<
  World,
  "ballotBoxes" | "clock" | "mailer" | "publicUrl" | "registry" | "seating"
>;

/**
 * The mails to everybody whom a paper concerns after somebody has read it: the member; whoever may compare;
 * and the other reader, where the two do not agree. Nobody is told the same twice.
 */
export const mailsAbout =
  (world: TellingOfPapers) =>
  async (
    session: Session,
    member: Voter,
    opinion: WrittenOpinion,
    reader: OpinionReader,
  ): Promise<Mail[]> => {
    const mails = [
      await toMember(world, session, member, opinion),
      ...(await toReaders(world, session, member, opinion, reader)),
    ];
    const written = await Promise.all(mails.map(({ id }) => world.mailer.has(id)));
    return mails.filter((_mail, at) => written[at] !== true);
  };

/** It is written whether or not the member has voted; only what it says depends on that. */
const toMember = async (
  world: TellingOfPapers,
  listed: Session,
  member: Voter,
  opinion: WrittenOpinion,
): Promise<Mail> => {
  const { id, round } = listed;
  const session = await seatedIn(world)(listed, round);
  const asked = session.electorate.some(({ personId }) => personId === member.personId);
  const voted = await world.ballotBoxes.hasVoted(id, round, member.personId);
  const { entered: first, compared: second, ready } = opinion;
  const entered = {
    opinion,
    name: (await readerOf(world, first.by)).name,
    ...(ready !== undefined && second && { other: (await readerOf(world, second.by)).name }),
  };
  return asked && !voted
    ? {
        ...opinionEntered(session, member, entered, { ballot: ballotAddress(world.publicUrl) }),
        link: ballotLink(session, member),
      }
    : opinionEntered(session, member, entered, { session: `${world.publicUrl}/sessions/${id}` });
};

const toReaders = async (
  world: TellingOfPapers,
  session: Session,
  member: Voter,
  opinion: WrittenOpinion,
  reader: OpinionReader,
): Promise<Mail[]> => {
  const url = `${world.publicUrl}/sessions/${session.id}/opinions/${member.personId}`;
  const asked = { member: member.name, url };
  const { entered, compared, differing = [] } = opinion;
  switch (standingOf(opinion)) {
    case "agreed":
      return [];
    case "entered": {
      const because = { enteredBy: (await readerOf(world, entered.by)).name };
      const others = await whoMayCompare(world, session, member);
      return others.map((to) => toCompare(session, to, opinion, { ...asked, because }));
    }
    case "differs": {
      const other = reader === "enters" ? compared : entered;
      const to = await readerOf(world, other?.by ?? entered.by);
      const names = candidatesOf(session, session.round)
        .filter(({ nominationId }) => differing.includes(nominationId))
        .map(({ name }) => name);
      return [toCompare(session, to, opinion, { ...asked, because: { differing: names } })];
    }
  }
};

const readerOf = async (
  { registry }: Pick<World, "registry">,
  personId: string,
): Promise<SessionReader> => {
  const person = await registry.person(personId);
  return { personId, name: person?.name ?? personId, email: person?.email ?? "" };
};

/** For a cluster the desk; for the council its chair, or the other members when it is the chair's paper. */
const whoMayCompare = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  session: Session,
  { personId: member }: Voter,
): Promise<SessionReader[]> => {
  if (session.body === "cluster") {
    const seat = { role: "desk", organisationId: nationalAllianceId } as const;
    return (await registry.holdersOf(seat, dayOf(clock.now()))).map(asReader);
  }
  const others = asHeld(session).electorate.filter(({ personId }) => personId !== member);
  const chairs = others.filter(({ role }) => role === "council-chair");
  return chairs.length > 0 ? chairs : others;
};

const asReader = ({ person: { id, name, email } }: SeatHolder): SessionReader => ({
  personId: id,
  name,
  email,
});
