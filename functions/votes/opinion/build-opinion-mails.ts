import type { Deps } from "#functions/ports/deps.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { leaderSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { ballotUrlTemplate, buildBallotLink } from "../ballot/ballot-link.ts";
import { loadRoundElectorate } from "../seats/seats.ts";
import { loadOverseerSeat, loadSessionCluster } from "../session/find-session.ts";
import { loadSeatedMembers } from "../session/seated-members.ts";
import { getOpinionReaderRole, type OpinionReaderRole } from "../session/session-body.rules.ts";
import type { SessionMailRecipient } from "../session/session.mails.ts";
import { buildOpinionEnteredMail, buildCheckOpinionMail } from "./opinion.mails.ts";
import { getOpinionStatus, isOwnOpinion } from "./opinion.rules.ts";

export type OpinionMailDeps = Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "publicUrl" | "registry" | "seating">;

/**
 * Builds the emails that follow a reading of a written opinion: to the member, to possible second readers, and to the
 * other reader if the two readings differ. Omits emails that were already queued.
 */
export async function buildOpinionMails(
  deps: OpinionMailDeps,
  session: Session,
  member: Voter,
  opinion: WrittenOpinion,
  reader: OpinionReaderRole,
): Promise<Mail[]> {
  const mails = [
    await buildMemberMail(deps, session, member, opinion),
    ...(await buildReaderMails(deps, session, member, opinion, reader)),
  ];
  const alreadyQueued = await Promise.all(mails.map(({ id }) => deps.mailer.has(id)));
  return mails.filter((_mail, index) => alreadyQueued[index] !== true);
}

/** Always sent, whether or not the member has voted. Only its content differs. */
async function buildMemberMail(
  deps: OpinionMailDeps,
  storedSession: Session,
  member: Voter,
  opinion: WrittenOpinion,
): Promise<Mail> {
  const { id, round } = storedSession;
  const session = await loadRoundElectorate(deps, storedSession, round);
  const isSeated = (await loadSeatedMembers(deps, session, [member])).length > 0;
  const isVoter = isSeated && session.electorate.some(({ personId }) => personId === member.personId);
  const voted = await deps.ballotBoxes.hasVoted(id, round, member.personId);

  const { entered: first, compared: second, ready } = opinion;
  const entered = {
    opinion,
    name: (await loadRecipient(deps, first.by)).name,
    ...(ready !== undefined && second && { other: (await loadRecipient(deps, second.by)).name }),
  };

  const mayStillVote = isVoter && !voted;
  if (mayStillVote) {
    const mail = buildOpinionEnteredMail(session, member, entered, { ballot: ballotUrlTemplate(deps.publicUrl) });
    return { ...mail, link: buildBallotLink(session, member), keepsLinks: true };
  }

  const sessionUrl = isSeated ? `${deps.publicUrl}${routes.session(id)}` : undefined;
  return buildOpinionEnteredMail(session, member, entered, { session: sessionUrl });
}

async function buildReaderMails(
  deps: OpinionMailDeps,
  session: Session,
  member: Voter,
  opinion: WrittenOpinion,
  reader: OpinionReaderRole,
): Promise<Mail[]> {
  const url = `${deps.publicUrl}${routes.sessionOpinion(session.id, member.personId)}`;
  const details = { member: member.name, url };
  const { entered, compared, differing = [] } = opinion;
  switch (getOpinionStatus(opinion)) {
    case "agreed":
      return [];
    case "entered": {
      const because = { enteredBy: (await loadRecipient(deps, entered.by)).name };
      const others = await loadSecondReaders(deps, session, member, entered);
      return others.map((to) => buildCheckOpinionMail(session, to, opinion, { ...details, because }));
    }
    case "differs": {
      const other = reader === "enters" ? compared : entered;
      const role = reader === "enters" ? "compares" : "enters";
      const same = (await loadReaders(deps, session, role, other ? [other.by] : [])).map(toRecipient);
      const loadSuccessors = () =>
        role === "enters" ? loadFirstReaders(deps, session) : loadSecondReaders(deps, session, member, entered);
      const names = roundCandidates(session, session.round)
        .filter(({ nominationId }) => differing.includes(nominationId))
        .map(({ name }) => name);
      return (same.length > 0 ? same : await loadSuccessors()).map((to) =>
        buildCheckOpinionMail(session, to, opinion, { ...details, because: { differing: names } }),
      );
    }
  }
}

async function loadRecipient({ registry }: Pick<Deps, "registry">, personId: string): Promise<SessionMailRecipient> {
  const person = await registry.findPerson(personId);
  return { personId, name: person?.name ?? personId, email: person?.email ?? "" };
}

const toRecipient = ({ id, name, email }: Person): SessionMailRecipient => ({
  personId: id,
  name,
  email,
});

/** Keeps the people for whom the opinion's page opens today, in this role. */
async function loadReaders(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
  role: OpinionReaderRole,
  personIds: readonly string[],
): Promise<Person[]> {
  const cluster = await loadSessionCluster(deps, session);
  return loadPeopleWho(deps, personIds, (one) => getOpinionReaderRole(one, session, cluster ? [cluster] : []) === role);
}

async function loadFirstReaders(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<SessionMailRecipient[]> {
  const cluster = await loadSessionCluster(deps, session);
  const seat = cluster ? leaderSeat(cluster) : deskSeat;
  const ids = await listHolderIds(deps.registry, seat, toLocalDate(deps.clock.now()));
  return (await loadReaders(deps, session, "enters", ids)).map(toRecipient);
}

/**
 * Returns the second readers to ask, who are independent of the first: those who oversee a cluster; for the council its
 * chair, or else the other members.
 */
async function loadSecondReaders(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
  member: Voter,
  { by, at }: WrittenOpinion["entered"],
): Promise<SessionMailRecipient[]> {
  const firstReaders = await deps.registry.findPeople([by]);
  const loadAllowed = async (ids: readonly string[]) =>
    (await loadReaders(deps, session, "compares", ids)).filter((person) => !isOwnOpinion(member, person));
  if (session.body === "cluster") {
    const overseer = await loadOverseerSeat(deps, session);
    const { people = [] } = (await findSecondPersons(deps, overseer, firstReaders, { at, loadAllowed })) ?? {};
    return people.map(toRecipient);
  }
  const { electorate } = withCurrentHolders(session);
  const independentIds = (await loadAllowed(electorate.map((one) => one.personId)))
    .filter((person) => firstReaders.every((first) => areIndependent(first, person, at)))
    .map(({ id }) => id);
  const others = electorate.filter(({ personId }) => independentIds.includes(personId));
  const chairs = others.filter(({ role }) => role === "council-chair");
  return chairs.length > 0 ? chairs : others;
}
