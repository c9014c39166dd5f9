import type { ApiKey } from "#schemas/auth/api-key.ts";
import type { Passkey } from "#schemas/auth/passkey.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Objection } from "#schemas/nominations/objection.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { DataSubjectKey } from "#schemas/registry/data-subject-key.ts";
import type { Organisation, PastAward, Person, PersonRole } from "#schemas/registry/registry.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { listLiveTerms } from "#schemas/rules/registry/join-status.rules.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import { isSameName } from "#schemas/values/normalise-text.ts";

/** The stored records about one person. Some also hold other people's data. */
export type DataSubject = {
  readonly key: DataSubjectKey;
  readonly name: string;
  readonly email?: string | undefined;
  readonly person?: Person | undefined;
  readonly terms: readonly PersonRole[];
  readonly organisations: readonly Organisation[];
  readonly passkeys: readonly Passkey[];
  readonly apiKeys: readonly ApiKey[];
  readonly corrections: readonly SeatEvent[];
  /** All that were sent from the address, which an erasure covers. */
  readonly objections: readonly Objection[];
  /** Those of `objections` whose author a page may name. */
  readonly namedObjections: readonly Objection[];
  readonly nominations: readonly { nomination: Nomination; fileNames: readonly string[] }[];
  readonly awards: readonly PastAward[];
  /** The entered awards that do not count, and so are not among `awards`. */
  readonly awardEntries: readonly EarlierAward[];
  /** Those whom the person's affiliations name. */
  readonly affiliates: readonly Person[];
  /** The units that name the person as their representative. */
  readonly represented: readonly Organisation[];
  /** The dossiers that name the person as their unit's head. */
  readonly headed: readonly Nomination[];
};

/** Why contact data cannot be erased now. */
export type Obstacle = "erased" | "nothing" | "seat" | "work";

export const listJoinRequests = ({ organisations, person }: DataSubject): Organisation[] =>
  organisations.filter(({ joining }) => joining && joining.personId === person?.id);

/** Selects the objections in the subject's present or former name. Others may have written from her mailbox. */
export function selectOwnObjections({ name, person, corrections, namedObjections }: DataSubject): Objection[] {
  const names = [
    name,
    ...(person?.formerly ?? []).map((former) => former.name),
    ...corrections.flatMap(({ facts }) => facts["fromName"] ?? []),
  ];
  return namedObjections.filter((objection) => names.some((one) => isSameName(one, objection.name)));
}

/** Names each other person who objected from the subject's mailbox, once. */
export function listOtherObjectors(subject: DataSubject): string[] {
  const own = selectOwnObjections(subject);
  const names = subject.namedObjections.filter((objection) => !own.includes(objection)).map(({ name }) => name);
  return names.filter((name, index) => names.findIndex((other) => isSameName(other, name)) === index);
}

export function findStoredObstacle(subject: DataSubject, today: LocalDate): Obstacle | undefined {
  const { email, person, objections } = subject;
  if (email === undefined || (!person && objections.length === 0)) return "nothing";
  if (isErasedAddress(email)) return "erased";
  if (listLiveTerms(subject.terms, subject.organisations, today).length > 0) return "seat";
  return objections.some(({ answeredAt }) => answeredAt === undefined) ? "work" : undefined;
}
