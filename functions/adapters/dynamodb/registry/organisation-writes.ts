import type { Organisation } from "#schemas/registry/registry.ts";
import { isListedOrganisation, isJoinRequestPending } from "#schemas/rules/registry/join-status.rules.ts";
import { toUnitSortKey } from "#schemas/values/name-order.ts";
import { toSearchKey, normaliseRegistrationNumber, normaliseUnitName } from "#schemas/values/normalise-text.ts";
import { indexPartitions } from "../index-partitions.ts";
import { buildClaimWrite } from "../indexes/claims.ts";
import { type ItemKey, keys } from "../keys.ts";
import { buildNameIndexKeys } from "../nominations/name-index.ts";
import { buildUnitPhoneKeys } from "../search/phone-index.ts";
import type { Claim, Put, TableWrite } from "../table-writes.ts";

/**
 * Of a province's units without an end, one has each registration number. `numbered` is the index partition that names
 * the two, and the holder is the unit's name row.
 */
export const toNumberClaim = (holder: ItemKey, numbered: string): Claim => ({
  kind: "registration-number",
  value: numbered,
  holder,
  isHeldBy: (row) => row["queuePK"] === numbered && row["until"] === undefined,
});

/**
 * Builds the write for an organisation's lookup row by name and registration number. Empty until the organisation is
 * admitted.
 */
export function buildUnitNameWrites(organisation: Organisation): Put[] {
  const { id, name, calledBefore, province, registrationNumber, from, until } = organisation;
  if (!isListedOrganisation(organisation)) return [];
  const fields = { id, name: normaliseUnitName(name), registrationNumber, from, until };
  const nameKeys = {
    placePK: indexPartitions.placeOfUnitName(province, fields.name),
    placeSK: id,
  };
  const number = normaliseRegistrationNumber(registrationNumber ?? "");
  const numberKeys = number !== "" && {
    queuePK: indexPartitions.queueOfRegistrationNumber(province, number),
    queueSK: id,
  };
  const searchKey = [name, ...(calledBefore ?? [])].map(toSearchKey).join(" ");
  const key = keys.unitName(province, id);
  return [
    { put: { ...key, ...nameKeys, ...numberKeys, ...fields, calledBefore, searchKey } },
    ...(numberKeys && until === undefined ? [buildClaimWrite(toNumberClaim(key, numberKeys.queuePK))] : []),
  ];
}

/**
 * Builds an organisation's index keys: by province and name once admitted, and as a join request while that is open.
 */
export function buildOrganisationIndexKeys(organisation: Organisation) {
  const { id, kind, name, province, joining } = organisation;
  return {
    ...buildUnitPhoneKeys(organisation),
    ...(isListedOrganisation(organisation) && {
      placePK: indexPartitions.placeOfProvince(province),
      placeSK: `${kind}#${toUnitSortKey(name)}#${id}`,
      ...(kind === "provincial-alliance"
        ? { queuePK: indexPartitions.queueOfAlliances(), queueSK: id }
        : buildNameIndexKeys("UNITS", organisation)),
    }),
    ...(joining &&
      !joining.answer && {
        placePK: indexPartitions.placeOfJoinRequests(province),
        placeSK: `${joining.at}#${id}`,
      }),
    ...(joining &&
      isJoinRequestPending(joining) && {
        duePK: indexPartitions.dueOf("UNITS"),
        dueSK: `${joining.at}#${id}`,
      }),
  };
}

/**
 * Builds the write for an organisation with its index keys. `expectedVersion` is an optimistic lock on its join request
 * (0 if it must not exist).
 */
export function buildOrganisationWrite(organisation: Organisation, expectedVersion?: number): Put {
  const { id, joining } = organisation;
  return {
    put: {
      ...keys.organisation(id),
      ...buildOrganisationIndexKeys(organisation),
      ...organisation,
      ...(joining && { version: joining.version }),
    },
    ...(expectedVersion !== undefined && {
      when: expectedVersion === 0 ? "absent" : { version: expectedVersion },
    }),
  };
}

/** Builds the update that refreshes an existing organisation's index keys. Fails if its join request has changed. */
export const buildReindexWrite = (
  organisation: Organisation,
  set: Partial<Organisation & { keptHere: true }> = {},
): TableWrite => ({
  at: keys.organisation(organisation.id),
  set: { ...set, ...buildOrganisationIndexKeys(organisation) },
  when: organisation.joining ? { version: organisation.joining.version } : "present",
});

export function buildMergerEffectWrites(organisation: Organisation): TableWrite[] {
  const { province, followed = false } = organisation;
  return [
    buildReindexWrite(organisation, { province, followed, keptHere: true }),
    ...buildUnitNameWrites(organisation),
  ];
}
