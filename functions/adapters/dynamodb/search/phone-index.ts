/*
 * A person's number is in `byDue`. A unit's first is in `byHolder`, and its second in `byDue`. The keys stand in the row
 * that has the number, so a change or an erasure removes both.
 */

import * as z from "zod";
import type { Registry } from "#functions/ports/registry/registry.ts";
import { Organisation, Person } from "#schemas/registry/registry.ts";
import { isJoinRequestPending, isListedOrganisation } from "#schemas/rules/registry/join-status.rules.ts";
import { listPhones } from "#schemas/values/typed-text.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { WorkTable } from "../work-table.ts";

/** An office's switchboard may be the number of all its people. */
const maxRowsPerIndex = 10;

const IndexedRow = z.object({ PK: z.string(), id: z.string() });

export function buildPersonPhoneKeys({ id, phone = "" }: Pick<Person, "id" | "phone">) {
  const [number] = listPhones(phone);
  return number === undefined ? undefined : { duePK: indexPartitions.ofPhone(number), dueSK: id };
}

/** A unit's row has keys for two numbers. Its own come before its applicant's. */
export function buildUnitPhoneKeys(unit: Organisation) {
  const { id, phone = "", joining } = unit;
  if (!isListedOrganisation(unit)) return {};

  const [first, second] = listPhones(`${phone};${joining?.phone ?? ""}`).map(indexPartitions.ofPhone);
  // A pending join request needs `byDue` for the sweep.
  const isDueFree = !joining || !isJoinRequestPending(joining);
  return {
    ...(first !== undefined && { holderPK: first, holderSK: id }),
    ...(second !== undefined && isDueFree && { duePK: second, dueSK: id }),
  };
}

export const createPhoneSearch =
  (table: WorkTable): Registry["searchByPhone"] =>
  async (phone) => {
    const query = { partition: indexPartitions.ofPhone(phone), projection: ["PK", "id"], limit: maxRowsPerIndex };
    const pages = await Promise.all(
      (["byDue", "byHolder"] as const).map((index) => table.queryLagging(IndexedRow, { ...query, index })),
    );

    const rows = pages.flatMap(({ items }) => items);
    const listKeys = (buildKey: typeof keys.person) =>
      [...new Set(rows.filter(({ PK, id }) => buildKey(id).PK === PK).map(({ id }) => id))].map(buildKey);
    const [people, units] = await Promise.all([
      table.getMany(Person, listKeys(keys.person)),
      table.getMany(Organisation, listKeys(keys.organisation)),
    ]);

    // The index may still have a number that was changed.
    const hasPhone = (text = "") => listPhones(text).includes(phone);
    return {
      people: people.filter((person) => hasPhone(person.phone)),
      units: units.filter((unit) => hasPhone(unit.phone) || hasPhone(unit.joining?.phone)),
      hasMore: pages.some(({ next }) => next !== undefined),
    };
  };
