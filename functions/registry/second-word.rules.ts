import { seatRules } from "../../schemas/catalogue/seat-rules.ts";
import { maybeOnePerson } from "../platform/pure/same-person.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import type { Person, PersonRole } from "../../schemas/registry.ts";
import type { SeatProposal } from "../../schemas/seat-change.ts";

type Holder = { readonly person: Person; readonly role: PersonRole };

/** Who proposes that a seat goes from whom to whom; the last two may not be known yet. */
export type Proposing = Pick<SeatProposal, "seat" | "by"> &
  Partial<Pick<SeatProposal, "corrects" | "from" | "to">>;

/** Those who might give the second word. */
type Voices = {
  readonly holders: readonly Holder[];
  readonly administrators: readonly Holder[];
  /** Who is asked where nobody else is left: the chairman, the chair of the council. */
  readonly heads: readonly Holder[];
  /** Every holder of a seat that decides or votes: a recent appointment to any of them disqualifies. */
  readonly guarded: readonly Holder[];
};

/**
 * Who may agree that a seat changes hands which decides or votes: whoever leaves it, another holder, another
 * administrator, for votes also the desk. Never who proposed it or would get it, by whatever seat or second account; nor, for a
 * while, somebody whom the proposer brought in, or who brought in the proposer, even if that person is the leaver.
 */
export const mayAgree = (
  proposing: Proposing,
  { holders, administrators, heads, guarded }: Voices,
  today: LocalDate,
): Holder[] => {
  const everybody = [...administrators, ...holders, ...guarded];
  const proposers = accountsOf(proposing.by, everybody);
  const proposerIds = [proposing.by.personId, ...proposers.map(({ person }) => person.id)];
  const close = (voice: Holder) => {
    const accounts = accountsOf(voice.person, everybody);
    const voiceIds = accounts.map(({ person }) => person.id);
    return (
      accounts.some((account) => broughtIn(account, proposerIds, today)) ||
      proposers.some((proposer) => broughtIn(proposer, voiceIds, today))
    );
  };
  const leaving = holders.filter((voice) => voice.person.id === proposing.from && !close(voice));
  const apart = (voices: readonly Holder[]) =>
    onceEach(voices.filter((one) => isApart(one, proposing)));
  const others = [...holders, ...administrators].filter((voice) => !close(voice));
  const voices = apart([...leaving, ...others]);
  // The address on record may be the very mistake: then whoever has it never answers.
  const asked = proposing.corrects ? apart(others.filter((one) => !leaving.includes(one))) : voices;
  return asked.length > 0 ? voices : apart([...voices, ...heads.filter((head) => !close(head))]);
};

/** Whoever leaves is asked also when somebody of the same name comes: it may be a thief of the name. */
const isApart = ({ person }: Holder, { by, to, from }: Proposing): boolean =>
  [by, ...(to && person.id !== from ? [to] : [])].every(
    (one) => one.personId !== person.id && !maybeOnePerson(one, person),
  );

/** The seats of one person, by whatever account. */
const accountsOf = (
  one: Pick<Person, "name" | "email">,
  everybody: readonly Holder[],
): readonly Holder[] => everybody.filter(({ person }) => maybeOnePerson(person, one));

/**
 * Whether somebody is just setting up a new system, and so fills its seats alone: nobody else has ever held
 * one that decides, but for those whom this person brought in of late.
 */
export const isSettingUp = (
  everDeciding: readonly PersonRole[],
  personId: string,
  today: LocalDate,
): boolean =>
  everDeciding.every(
    (role) =>
      role.personId === personId ||
      (role.givenBy?.includes(personId) === true && isNew(role, today)),
  );

const broughtIn = ({ role }: Holder, byIds: readonly string[], today: LocalDate): boolean =>
  byIds.some((id) => role.givenBy?.includes(id) === true) && isNew(role, today);

const isNew = ({ from }: PersonRole, today: LocalDate): boolean =>
  Date.parse(today) - Date.parse(from) < seatRules.daysOfBeingNew * 86_400_000;

const onceEach = (voices: readonly Holder[]): Holder[] =>
  voices.filter(({ person }, at) => voices.findIndex((one) => one.person.id === person.id) === at);

/**
 * What has become of a proposal. `overtaken`: its purpose was met another way. `changed`: something that it shows
 * has changed. `lastAdministrator`: approving it would leave a day without an administrator.
 */
export type ProposalState =
  | "waiting"
  | "agreed"
  | "refused"
  | "lapsed"
  | "overtaken"
  | "changed"
  | "lastAdministrator";
