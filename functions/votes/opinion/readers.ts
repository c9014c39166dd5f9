import type { Deps } from "#functions/ports/deps.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";
import { loadOverseerSeat, loadSessionCluster } from "../session/find-session.ts";
import { getOpinionReaderRole, type OpinionReaderRole } from "../session/session-body.rules.ts";
import { findSecondReaderId, isOwnOpinion, type Naming } from "./opinion.rules.ts";

type ReaderDeps = Pick<Deps, "clock" | "registry">;
type Member = Pick<Voter, "name" | "personId">;

/** Keeps the people who may read the session's written opinions today, in this role. */
export async function loadReaders(
  deps: ReaderDeps,
  session: Session,
  role: OpinionReaderRole,
  personIds: readonly string[],
): Promise<Person[]> {
  const cluster = await loadSessionCluster(deps, session);
  return loadPeopleWho(deps, personIds, (one) => getOpinionReaderRole(one, session, cluster ? [cluster] : []) === role);
}

/**
 * Lists those whom a first reader may name as the second, with the default first: the council's chair before its
 * members, and those who oversee a cluster before the desk and the administrators. All are independent of her.
 */
export async function loadSecondReaderChoices(
  deps: ReaderDeps,
  session: Session,
  member: Member,
  { by, at }: Pick<WrittenOpinion["entered"], "at" | "by">,
): Promise<Person[]> {
  const firstReaders = await deps.registry.findPeople([by]);
  const loadAllowed = async (ids: readonly string[]) =>
    (await loadReaders(deps, session, "compares", ids)).filter((person) => !isOwnOpinion(member, person));

  if (session.body === "cluster") {
    const seats = [await loadOverseerSeat(deps, session), deskSeat, administratorSeat];
    const found = await Promise.all(
      seats.map((seat) => findSecondPersons(deps, seat, firstReaders, { at, loadAllowed })),
    );
    return [...new Map(found.flatMap((one) => one?.people ?? []).map((person) => [person.id, person])).values()];
  }

  const isChair = ({ role }: Voter): number => Number(role === "council-chair");
  const voters = withCurrentHolders(session).electorate.toSorted((a, b) => isChair(b) - isChair(a));
  const allowed = await loadAllowed(voters.map(({ personId }) => personId));
  return allowed.filter((person) => firstReaders.every((first) => areIndependent(first, person, at)));
}

/** An opinion from before data format 20 names nobody, and so goes to the default. */
export async function loadSecondReaderId(
  deps: ReaderDeps,
  session: Session,
  member: Member,
  opinion: WrittenOpinion,
): Promise<string | undefined> {
  if (opinion.secondReaders ?? opinion.compared) return findSecondReaderId(opinion);
  return (await loadSecondReaderChoices(deps, session, member, opinion.entered))[0]?.id;
}

/** Loads the log of an opinion's second readers, with names in place of ids. */
export async function loadNamings(
  { registry }: Pick<Deps, "registry">,
  { secondReaders = [] }: WrittenOpinion,
): Promise<Naming[]> {
  const people = await registry.findPeople(secondReaders.flatMap(({ personId, namedBy }) => [personId, namedBy]));
  const nameOf = (personId: string) => people.find(({ id }) => id === personId)?.name ?? personId;
  return secondReaders.map(({ personId, namedBy, at }) => ({ name: nameOf(personId), namedBy: nameOf(namedBy), at }));
}
