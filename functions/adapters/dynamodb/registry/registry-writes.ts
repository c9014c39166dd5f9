import * as z from "zod";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import {
  type Organisation,
  type PastAward,
  type Person,
  PersonRole,
  type RoleName,
} from "#schemas/registry/registry.ts";
import { buildRegisterKeys } from "../awards/register-keys.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildClaimWrite } from "../indexes/claims.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildMiddleNameWrites, buildPersonNameKeys } from "../nominations/name-index.ts";
import { buildPersonPhoneKeys } from "../search/phone-index.ts";
import { buildAnnulmentWrites } from "../seats/annulled-terms.ts";
import type { Claim, Put, TableWrite } from "../table-writes.ts";
import { buildOrganisationWrite, buildUnitNameWrites } from "./organisation-writes.ts";

/** Builds the primary key of a person's term in a seat. */
export const buildSeatKey = (role: PersonRole): ItemKey => keys.seat(role, role.from, role.personId);
export function buildAwardKey(row: PastAward): ItemKey {
  const { organisationId, year, award, nominee, namesake, isRepeat, citation = "" } = row;
  const name = namesake === undefined ? nominee : `${nominee}\n${namesake}`;
  return keys.pastAward(organisationId, year, award, isRepeat ? `${name}\n\n${citation}` : name);
}

/** Builds the writes for a person, indexed by email address and name. */
export const buildPersonWrites = (person: Person): Put[] => [
  {
    put: {
      ...keys.person(person.id),
      ...buildEmailIndexKeys(person),
      ...buildPersonNameKeys(person),
      ...buildPersonPhoneKeys(person),
      ...person,
    },
  },
  ...buildMiddleNameWrites(person),
  buildClaimWrite(toEmailClaim(person)),
];

/** An address signs in one person. */
export const toEmailClaim = ({ id, email }: Pick<Person, "email" | "id">): Claim => ({
  kind: "email",
  value: email.toLowerCase(),
  holder: keys.person(id),
  isHeldBy: (row) => String(row["email"]).toLowerCase() === email.toLowerCase(),
});

export function buildEmailIndexKeys({ id, email }: Pick<Person, "email" | "id">) {
  return { placePK: indexPartitions.placeOfEmail(email), placeSK: `${email.toLowerCase()}#${id}` };
}

/** Builds the index keys that list a seat by role. Officers have their own partition. Stand-ins are also listed by their last day. */
export const buildSeatIndexKeys = ({ role, organisationId, personId, isStandIn, until }: PersonRole) => ({
  ...(isStandIn && { holderPK: indexPartitions.holderOfStandIns(), holderSK: `${until ?? "8"}#${personId}` }),
  queuePK: indexPartitions.queueOfRole(role),
  queueSK: `${role === "officer" ? "" : `${role}#`}${organisationId}#${personId}`,
});

/** Builds the query for all seats of a role, past and present. */
export const buildRoleQuery = (role: RoleName) => ({
  index: "byQueue" as const,
  partition: indexPartitions.queueOfRole(role),
  ...(role !== "officer" && { prefix: `${role}#` }),
});

/**
 * Builds the writes for a seat: its own row, indexed by role, and its copies in the person's and organisation's seat
 * lists.
 */
export const buildSeatWrites = (role: PersonRole): TableWrite[] => [
  { put: { ...buildSeatKey(role), ...buildSeatIndexKeys(role), ...role } },
  ...buildSeatListWrites(role),
  ...buildAnnulmentWrites(role),
];

/**
 * Builds the writes that copy a seat into the person's and the organisation's seat lists. Each seat is a separate
 * attribute, so concurrent writes do not overwrite each other.
 */
export function buildSeatListWrites(seat: PersonRole): TableWrite[] {
  const { role, organisationId, from, personId } = seat;
  const set = { [[role, organisationId, from, personId].join("#")]: seat };
  return [
    { at: keys.personSeats(personId), set },
    { at: keys.organisationSeats(organisationId), set },
  ];
}

/** Parses a person's or organisation's seat list row into seats, ordered by attribute name. */
export const SeatListRow = z
  .looseObject({ PK: z.string(), SK: z.string() })
  .transform(({ PK: _pk, SK: _sk, ...seats }) =>
    Object.entries(seats)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(([, seat]) => PersonRole.parse(seat)),
  );

/** Builds the write for a past award, stored under its organisation and indexed by year. */
export const buildPastAwardWrite = (award: PastAward, unit: Organisation | undefined): Put => ({
  put: {
    ...buildAwardKey(award),
    ...buildRegisterKeys(award, unit),
    placePK: indexPartitions.placeOfAwards(award.year),
    placeSK: `${award.award}#${award.organisationId}`,
    ...award,
  },
});

/**
 * Builds the writes for a registry data file, apart from its awards. They are idempotent, so importing twice changes
 * nothing.
 */
export const buildRegistryWrites = (file: Omit<RegistryFile, "pastAwards">): TableWrite[] => [
  ...file.organisations.flatMap((organisation) => [
    buildOrganisationWrite(organisation),
    ...buildUnitNameWrites(organisation),
  ]),
  ...file.people.flatMap(buildPersonWrites),
  ...file.roles.flatMap(buildSeatWrites),
  ...file.clusters.map((cluster) => ({
    put: {
      ...keys.cluster(cluster.id, cluster.year),
      ...(!cluster.dissolved && {
        placePK: indexPartitions.placeOfClusters(cluster.year, cluster.allianceId),
        placeSK: cluster.id,
      }),
      ...cluster,
    },
  })),
  ...file.campaigns.map((campaign) => ({ put: { ...keys.campaign(campaign.id), ...campaign } })),
  ...file.seasons.map((season) => ({
    put: {
      ...keys.season(season.id),
      ...(!season.removed && {
        placePK: indexPartitions.placeOfSeasons(season.allianceId),
        placeSK: `${season.closes}#${season.id}`,
      }),
      ...(!season.removed &&
        season.allianceId !== undefined && {
          duePK: indexPartitions.dueOf("PROVINCIAL-SEASONS"),
          dueSK: `${season.closes}#${season.id}`,
        }),
      ...season,
    },
  })),
];
