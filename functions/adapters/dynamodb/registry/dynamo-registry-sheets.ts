import { SeatEvent } from "../../../../schemas/seat-change.ts";
import { Organisation, Person, PersonRole } from "../../../../schemas/registry.ts";
import type { LocalDate } from "../../../../schemas/primitives.ts";
import { RegistrySheet, type Unit } from "../../../../schemas/registry-sheet.ts";
import { inForce } from "../../../../schemas/values/dates.ts";
import { IllegalMove } from "../../../platform/pure/errors.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import type { RegistrySheets } from "../../../ports/seat-changes.ts";
import type { Clock } from "../../../ports/system.ts";
import { seatLogEnd, writeLogged } from "./dynamo-seat-log.ts";
import { keys, lists } from "../keys.ts";
import { listOfRole } from "./registry-writes.ts";
import { sheetParts, writeSheetOn } from "./sheet-parts.ts";
import type { WorkTable } from "../work-table.ts";

/** A list that nobody confirms is gone after that long; one that counts is written long before. */
const secondsKept = 30 * 86_400;

/** Parts are put by this many: a transaction takes 4 MB. */
const partsAtOnce = 50;

/** So many people are not looked up one by one. */
const asTheyLie = 5_000;

/** More events than that since a list was checked are not looked through. */
const mostNews = 100;

/** Lists of cooperatives in the work table: read for a spreadsheet, kept while one is looked over, then written. */
export const dynamoRegistrySheets = (table: WorkTable, clock: Clock): RegistrySheets => {
  const changedSince = async ({ seen, provinces }: RegistrySheet): Promise<boolean> => {
    const news = (await seatLogEnd(table)).version - seen;
    if (news === 0) return false;
    if (news > mostNews) return true;
    const { PK: partition } = keys.seatLogEnd();
    const last = { partition, prefix: "EVENT#", newestFirst: true, limit: news };
    const { items } = await table.query(SeatEvent, last);
    const ids = new Set(items.flatMap(({ facts }) => facts["organisation"] ?? []));
    const touched = await table.getMany(Organisation, [...ids].map(keys.organisation));
    return (
      items.length < news ||
      items.some(({ kind }) => kind === "loaded") ||
      touched.some(({ province }) => provinces.includes(province)) ||
      items.some(({ facts }) =>
        facts["provinces"]?.split(", ").some((province) => provinces.includes(province)),
      )
    );
  };

  /** Those of the whole country are read faster as they lie than one by one. */
  const peopleOf = async (ids: ReadonlySet<string>): Promise<Person[]> => {
    if (ids.size < asTheyLie) return table.getMany(Person, [...ids].map(keys.person));
    const found = await fewAtOnce(lists.placesOfEmails(), async (partition) => {
      const only = Object.keys(Person.shape);
      const all = await table.all(Person, { index: "byPlace", partition, only });
      return all.filter(({ id }) => ids.has(id));
    });
    const people = found.flat();
    const known = new Set(people.map(({ id }) => id));
    // Some lie where they lay before.
    const others = [...ids].filter((id) => !known.has(id));
    return [...people, ...(await table.getMany(Person, others.map(keys.person)))];
  };

  const unitsOf = async (provinces: readonly string[], day: LocalDate): Promise<Unit[]> => {
    const [organisations, roles] = await Promise.all([
      fewAtOnce(provinces, (province) =>
        table.all(Organisation, {
          index: "byPlace",
          partition: lists.placeOfProvince(province),
          only: Object.keys(Organisation.shape),
        }),
      ),
      table.all(PersonRole, { ...listOfRole("officer"), only: Object.keys(PersonRole.shape) }),
    ]);
    const active = organisations.flat().filter((one) => inForce(one, day));
    const officers = new Map(active.map(({ id }) => [id, new Set<string>()]));
    for (const role of roles)
      if (inForce(role, day)) officers.get(role.organisationId)?.add(role.personId);
    const people = await peopleOf(new Set([...officers.values()].flatMap((all) => [...all])));
    const byId = new Map(people.map((person) => [person.id, person]));
    return active.map((organisation) => ({
      organisation,
      officers: [...(officers.get(organisation.id) ?? [])].flatMap((id) => byId.get(id) ?? []),
    }));
  };

  return {
    units: unitsOf,

    people: async (emails) => {
      const wanted = new Set(emails);
      const places = [...new Set(emails.map(lists.placeOfEmail))];
      const found = await fewAtOnce(places, async (partition) => {
        const all = await table.all(Person, { index: "byPlace", partition });
        return all.filter(({ email }) => wanted.has(email.toLowerCase()));
      });
      return found.flat();
    },

    keep: async (sheet, changes) => {
      const ttl = Math.floor(Date.parse(sheet.at) / 1000) + secondsKept;
      const parts = sheetParts(sheet.id, changes, { at: sheet.at, ttl });
      for (let at = 0; at < parts.length; at += partsAtOnce)
        await table.write(parts.slice(at, at + partsAtOnce));
      await table.write([{ put: { ...keys.sheet(sheet.id), ttl, ...sheet, state: "checked" } }]);
    },

    find: (id) => table.get(RegistrySheet, keys.sheet(id)),

    count: (sheet, word) =>
      writeLogged(table, async () => {
        if (await changedSince(sheet)) throw new IllegalMove("the registry has changed");
        return {
          event: { ...word, at: clock.now() },
          sheet: sheet.id,
          writes: [
            { set: { state: "counted" }, at: keys.sheet(sheet.id), when: { state: "checked" } },
          ],
        };
      }),

    writeOn: async (seconds, only) => {
      const end = performance.now() + seconds * 1000;
      const { sheet } = await seatLogEnd(table);
      if (sheet === undefined || (only ?? sheet) !== sheet) return 1;
      return writeSheetOn(table, sheet, () => performance.now() < end);
    },
  };
};
