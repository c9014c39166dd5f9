import type { Deps } from "#functions/ports/deps.ts";
import { listHolderIds } from "#functions/who-may-act/list-holder-ids.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { leaderSeat } from "#schemas/rules/registry/cluster.rules.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { ballotUrlTemplate, buildBallotLink } from "../ballot/ballot-link.ts";
import { loadRoundElectorate } from "../seats/seats.ts";
import { loadSessionCluster } from "../session/find-session.ts";
import { loadSeatedMembers } from "../session/seated-members.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import type { SessionMailRecipient } from "../session/session.mails.ts";
import { buildOpinionEnteredMail, buildCheckOpinionMail, type CheckReason } from "./opinion.mails.ts";
import { findSecondReaderId, getOpinionStatus } from "./opinion.rules.ts";
import { loadReaders } from "./readers.ts";

export type OpinionMailDeps = Pick<Deps, "ballotBoxes" | "clock" | "mailer" | "publicUrl" | "registry" | "seating">;

/**
 * Builds the emails that follow a reading of a written opinion: to the member, to the second reader, and to the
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
  const status = getOpinionStatus(opinion);
  if (status === "agreed") return [];

  const url = `${deps.publicUrl}${routes.sessionOpinion(session.id, member.personId)}`;
  const ask = (people: readonly SessionMailRecipient[], because: CheckReason) =>
    people.map((to) => buildCheckOpinionMail(session, to, opinion, { member: member.name, url, because }));
  const loadInRole = async (role: OpinionReaderRole, id: string | undefined) =>
    (await loadReaders(deps, session, role, id === undefined ? [] : [id])).map(toRecipient);

  const { entered, differing: differingIds = [] } = opinion;
  const enteredBy = (await loadRecipient(deps, entered.by)).name;
  const secondId = findSecondReaderId(opinion);
  if (status === "entered") return ask(await loadInRole("compares", secondId), { enteredBy });

  const differing = roundCandidates(session, session.round)
    .filter(({ nominationId }) => differingIds.includes(nominationId))
    .map(({ name }) => name);
  if (reader === "enters") return ask(await loadInRole("compares", secondId), { differing });

  const first = await loadInRole("enters", entered.by);
  return first.length > 0
    ? ask(first, { differing })
    : ask(await loadFirstReaders(deps, session), { leaver: enteredBy });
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

async function loadFirstReaders(
  deps: Pick<Deps, "clock" | "registry">,
  session: Session,
): Promise<SessionMailRecipient[]> {
  const cluster = await loadSessionCluster(deps, session);
  const seat = cluster ? leaderSeat(cluster) : deskSeat;
  const ids = await listHolderIds(deps.registry, seat, toLocalDate(deps.clock.now()));
  return (await loadReaders(deps, session, "enters", ids)).map(toRecipient);
}
