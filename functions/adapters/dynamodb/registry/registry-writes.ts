import * as z from "zod";
import { bareName, plainText } from "../../../../schemas/values/plain-text.ts";
import type { RegistryFile } from "../../../../schemas/registry-file.ts";
import {
  type Organisation,
  type PastAward,
  type Person,
  PersonRole,
  type RoleName,
} from "../../../../schemas/registry.ts";
import { isListed, isWaiting } from "../../../platform/pure/listed.ts";
import { bareNumber } from "../../../../schemas/rules/twin.rules.ts";
import { type Key, keys, lists } from "../keys.ts";
import { queueOfName } from "../named.ts";
import type { Write } from "../table-writes.ts";

/** One row, in place of what was there. */
type Put = Extract<Write, { readonly put: unknown }>;

/** Where a seat's holding is kept. */
export const keyOfRole = (role: PersonRole): Key => keys.seat(role, role.from, role.personId);
/** Where a past award is kept. */
export const keyOfAward = ({ organisationId, year, award, nominee }: PastAward): Key =>
  keys.pastAward(organisationId, year, award, nominee);

/** A name as a part of a key, by which lists are in order. */
const inOrder = (name: string): string => plainText(name).slice(0, 200);

/** A person, found by address and by name. */
export const personWrite = (person: Person): Put => ({
  put: {
    ...keys.person(person.id),
    placePK: lists.placeOfEmail(person.email),
    placeSK: `${person.email.toLowerCase()}#${person.id}`,
    ...queueOfName("PEOPLE", person),
    ...person,
  },
});

/** Where a seat's holding is listed with all others but officers, or with those. */
export const queueOfSeat = ({ role, organisationId, personId }: PersonRole) => ({
  queuePK: lists.queueOfRole(role),
  queueSK: `${role === "officer" ? "" : `${role}#`}${organisationId}#${personId}`,
});

/** Everybody who ever held a role. */
export const listOfRole = (role: RoleName) => ({
  index: "byQueue" as const,
  partition: lists.queueOfRole(role),
  ...(role !== "officer" && { prefix: `${role}#` }),
});

/** A seat's holding, found by the role, and with all others of the person and of the organisation. */
export const seatWrites = (role: PersonRole): Write[] => [
  { put: { ...keyOfRole(role), ...queueOfSeat(role), ...role } },
  ...besideOthers(role),
];

/** Each under a name of its own, so that of two that are written at once both stay. */
export const besideOthers = (held: PersonRole): Write[] => {
  const { role, organisationId, from, personId } = held;
  const set = { [[role, organisationId, from, personId].join("#")]: held };
  return [
    { at: keys.seatsOf(personId), set },
    { at: keys.seatsAt(organisationId), set },
  ];
};

/** What such a row holds, in the order of the names. */
export const Seats = z
  .looseObject({ PK: z.string(), SK: z.string() })
  .transform(({ PK: _of, SK: _what, ...seats }) =>
    Object.entries(seats)
      .toSorted(([one], [two]) => (one < two ? -1 : 1))
      .map(([, seat]) => PersonRole.parse(seat)),
  );

/** What an organisation is found by, as soon as it counts. */
export const nameWrites = (organisation: Organisation): Put[] => {
  const { id, name, province, registrationNumber, from, until } = organisation;
  if (!isListed(organisation)) return [];
  const facts = { id, name: bareName(name), registrationNumber, from, until };
  const called = { placePK: lists.placeOfCalled(province, bareName(name)), placeSK: id };
  const number = bareNumber(registrationNumber ?? "");
  const numbered = number !== "" && {
    queuePK: lists.queueOfNumbered(province, number),
    queueSK: id,
  };
  return [{ put: { ...keys.unitName(province, id), ...called, ...numbered, ...facts } }];
};

/** Where an organisation is listed: in its province, and by its name as soon as it counts. */
export const placesOf = (organisation: Organisation) => {
  const { id, kind, name, province, joining } = organisation;
  return {
    ...(isListed(organisation) && {
      placePK: lists.placeOfProvince(province),
      placeSK: `${kind}#${inOrder(name)}#${id}`,
      ...(kind === "provincial-alliance"
        ? { queuePK: lists.queueOfAlliances(), queueSK: id }
        : queueOfName("UNITS", organisation)),
    }),
    ...(joining &&
      !joining.answer && {
        placePK: lists.placeOfAsking(province),
        placeSK: `${joining.at}#${id}`,
      }),
    ...(joining &&
      isWaiting(joining) && { duePK: lists.dueOf("UNITS"), dueSK: `${joining.at}#${id}` }),
  };
};

/**
 * An organisation where it is listed. What became of its request is written on the condition that nobody wrote
 * of it since `seen` (0: it must not exist yet).
 */
export const organisationWrite = (organisation: Organisation, seen?: number): Put => {
  const { id, joining } = organisation;
  return {
    put: {
      ...keys.organisation(id),
      ...placesOf(organisation),
      ...organisation,
      ...(joining && { version: joining.version }),
    },
    ...(seen !== undefined && { when: seen === 0 ? "absent" : { version: seen } }),
  };
};

/** Lists an organisation that is there where it belongs, unless its request has just moved on. */
export const placeWrite = (
  organisation: Organisation,
  set: Partial<Organisation & { keptHere: true }> = {},
): Write => ({
  at: keys.organisation(organisation.id),
  set: { ...set, ...placesOf(organisation) },
  when: organisation.joining ? { version: organisation.joining.version } : "present",
});

/** What follows of an organisation from a merger. */
export const followWrites = (organisation: Organisation): Write[] => {
  const { province, followed = false } = organisation;
  return [
    placeWrite(organisation, { province, followed, keptHere: true }),
    ...nameWrites(organisation),
  ];
};

/** An award, found from whom it went to and from its year. */
export const pastAwardWrite = (award: PastAward): Put => ({
  put: {
    ...keyOfAward(award),
    placePK: lists.placeOfAwards(award.year),
    placeSK: `${award.award}#${award.organisationId}`,
    ...award,
  },
});

/** Every write of a data file. Each is a plain replacement, so loading twice changes nothing. */
export const registryWrites = (file: RegistryFile): Write[] => [
  ...file.organisations.flatMap((organisation) => [
    organisationWrite(organisation),
    ...nameWrites(organisation),
  ]),
  ...file.people.map(personWrite),
  ...file.roles.flatMap(seatWrites),
  ...file.clusters.map((cluster) => ({
    put: {
      ...keys.cluster(cluster.id, cluster.year),
      placePK: lists.placeOfClusters(cluster.year),
      placeSK: cluster.id,
      ...cluster,
    },
  })),
  ...file.campaigns.map((campaign) => ({ put: { ...keys.campaign(campaign.id), ...campaign } })),
  ...file.seasons.map((season) => ({
    put: {
      ...keys.season(season.id),
      placePK: lists.placeOfSeasons(),
      placeSK: `${season.closes}#${season.id}`,
      ...season,
    },
  })),
  ...file.pastAwards.map(pastAwardWrite),
];
