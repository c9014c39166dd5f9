import * as z from "zod";
import { fairnessRules } from "../../../../schemas/catalogue/fairness-rules.ts";
import { Objection } from "../../../../schemas/objection.ts";
import type { LocalDate } from "../../../../schemas/primitives.ts";
import { registryLayout, type RegistryFile } from "../../../../schemas/registry-file.ts";
import {
  Organisation,
  PastAward,
  Person,
  PersonRole,
  RoleName,
} from "../../../../schemas/registry.ts";
import { canonical } from "../../../../schemas/values/audit-chain.ts";
import { StaleWrite } from "../../../platform/pure/errors.ts";
import {
  awardSince,
  decidingPersonSince,
  personSince,
  roleSince,
} from "../../../../schemas/rules/kept-changes.rules.ts";
import { decides } from "../../../../schemas/rules/seat-log.rules.ts";
import { dayOf } from "../../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../../platform/pure/few-at-once.ts";
import { isListed } from "../../../platform/pure/listed.ts";
import type { Registry } from "../../../ports/registry.ts";
import type { Clock } from "../../../ports/system.ts";
import { awardsAnew, grantsAnew, nominationsAnew } from "./count-anew.ts";
import { loadingOf, seatEvents, seatLogEnd, writeLogged } from "./dynamo-seat-log.ts";
import { type Key, keys, lists } from "../keys.ts";
import { queueOfName } from "../named.ts";
import { objectionWrite } from "../public-word.ts";
import {
  besideOthers,
  keyOfAward,
  keyOfRole,
  nameWrites,
  placeWrite,
  queueOfSeat,
  registryWrites,
} from "./registry-writes.ts";
import type { Write } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** Rows written at once, of the hundred that a transaction takes. */
export const chunk = 90;

/** What a row is marked by that was written on the pages: no data file changes it. */
const Marked = z.object({ PK: z.string(), SK: z.string(), keptHere: z.boolean().optional() });

/** Rows as somebody wrote them on the pages. */
export const keptWrites = (rows: Partial<RegistryFile>): Write[] =>
  registryWrites({ ...nothing, ...rows }).map((write) =>
    "put" in write ? { ...write, put: { ...write.put, keptHere: true } } : write,
  );

/** Loads a data file, but for what people have changed since it was written. */
export const loadingInto = (table: WorkTable, clock: Clock): Registry["load"] => {
  const load = async (loaded: RegistryFile): Promise<void> => {
    const before = await seatLogEnd(table);
    const file = await asChangedSince(table, loaded, dayOf(clock.now()));
    const isOutdated = (await table.get(Layout, keys.registryLayout()))?.layout !== registryLayout;
    const otherwise = isOutdated ? await relisted(table) : [];
    const years = isOutdated ? reportedYears(clock) : [];
    const writes = [
      ...(await notKept(table, file)),
      ...(await awardsAnew(table, file, years)),
      // Last, so that an interrupted load rebuilds the indexes and sums again.
      ...(isOutdated ? [{ put: { ...keys.registryLayout(), layout: registryLayout } }] : []),
    ];
    const event = await loadingOf(table, file, clock.now());
    if (event) await writeLogged(table, () => Promise.resolve({ event, writes: [] }));
    // Its first event brings another, with which the log begins.
    const version = before.version + (event ? (before.version === 0 ? 2 : 1) : 0);
    const when = version === 0 ? "absent" : { version };
    try {
      // What lies otherwise now may be in the file too, and no transaction takes a row twice.
      for (const part of [...inParts(otherwise), ...inParts(writes)]) {
        await table.write([{ check: keys.seatLogEnd(), when }, ...part]);
      }
    } catch (error) {
      if (!(error instanceof StaleWrite)) throw error;
      // Somebody changed something meanwhile, which has to stay.
      await load(loaded);
    }
  };
  return load;
};

const inParts = (writes: readonly Write[]): Write[][] =>
  Array.from({ length: Math.ceil(writes.length / chunk) }, (_, at) =>
    writes.slice(at * chunk, (at + 1) * chunk),
  );

const nothing: RegistryFile = {
  organisations: [],
  people: [],
  roles: [],
  clusters: [],
  campaigns: [],
  seasons: [],
  pastAwards: [],
};

/** The writes of a data file, without the organisations, clusters and seasons that were changed on the pages. */
const notKept = async (table: WorkTable, file: RegistryFile): Promise<Write[]> => {
  const { people, roles, pastAwards, ...others } = file;
  const writes = registryWrites({ ...nothing, ...others }).filter((write) => "put" in write);
  const keyOf = ({ PK, SK }: Key) => ({ PK, SK });
  const known = await table.getMany(
    Marked,
    writes.map(({ put }) => keyOf(put)),
  );
  const kept = new Set(
    known.filter(({ keptHere }) => keptHere).map((row) => canonical(keyOf(row))),
  );
  return [
    ...writes.filter(({ put }) => !kept.has(canonical(keyOf(put)))),
    ...registryWrites({ ...nothing, people, roles, pastAwards }),
  ];
};

/** Those of which a report may tell, and those that they are compared with. */
const reportedYears = (clock: Clock): number[] => {
  const first = fairnessRules.firstYear - fairnessRules.restYears;
  const last = Number(clock.now().slice(0, 4));
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
};

const Layout = z.object({ layout: z.int() });

/** Once for each way in which the store keeps the registry: the rows that lay otherwise before. */
const relisted = async (table: WorkTable): Promise<Write[]> => {
  const alliances = await table.all(Organisation, {
    index: "byQueue",
    partition: lists.queueOfAlliances(),
  });
  const provinces = [...new Set(alliances.map(({ province }) => province))];
  const units = await fewAtOnce(provinces, (province) =>
    table.all(Organisation, { index: "byPlace", partition: lists.placeOfProvince(province) }),
  );
  const listsOfRoles = new Set(
    RoleName.options.flatMap((role) => [lists.queueOfRole(role), lists.queueOfRoleBefore(role)]),
  );
  const roles = await fewAtOnce([...listsOfRoles], (partition) =>
    table.all(PersonRole, { index: "byQueue", partition }),
  );
  const people = await table.getMany(
    Person,
    [...new Set(roles.flat().map(({ personId }) => personId))].map(keys.person),
  );
  const asking = await table.all(Organisation, { index: "byDue", partition: lists.dueOf("UNITS") });
  const objections = await table.all(Objection, {
    index: "byHolder",
    partition: lists.holderOfObjectionsBefore(),
  });
  return [
    ...objections.map(objectionWrite),
    ...units.flat().flatMap(nameWrites),
    ...[...units.flat(), ...asking.filter((unit) => !isListed(unit))].map((unit) =>
      placeWrite(unit),
    ),
    ...people.map((person): Write => ({
      at: keys.person(person.id),
      set: queueOfName("PEOPLE", person),
    })),
    ...roles
      .flat()
      .flatMap((role): Write[] => [
        { at: keyOfRole(role), set: queueOfSeat(role) },
        ...besideOthers(role),
      ]),
    ...(await nominationsAnew(table)),
    ...(await grantsAnew(table)),
  ];
};

/** A data file after what people changed since it was written. */
const asChangedSince = async (
  table: WorkTable,
  file: RegistryFile,
  today: LocalDate,
): Promise<RegistryFile> => {
  const { people, roles, pastAwards } = file;
  if (people.length + roles.length + pastAwards.length === 0) return file;
  const [log, knownRoles, knownAwards] = await Promise.all([
    seatEvents(table),
    table.getMany(PersonRole, roles.map(keyOfRole)),
    table.getMany(PastAward, pastAwards.map(keyOfAward)),
  ]);
  const before = <Row>(rows: readonly Row[], keyOf: (row: Row) => Key) => {
    const known = new Map(rows.map((row) => [canonical(keyOf(row)), row]));
    return (row: Row) => known.get(canonical(keyOf(row)));
  };
  const roleBefore = before(knownRoles, keyOfRole);
  const awardBefore = before(knownAwards, keyOfAward);
  const deciding = new Set(
    roles
      .filter(({ role, until = today }) => decides(role) && until >= today)
      .map(({ personId }) => personId),
  );
  return {
    ...file,
    people: people.map((row) =>
      (deciding.has(row.id) ? decidingPersonSince : personSince)(row, log),
    ),
    roles: roles.map((row) => roleSince(row, roleBefore(row), log)),
    pastAwards: pastAwards.map((row) => awardSince(row, awardBefore(row))),
  };
};
