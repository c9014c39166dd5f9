import {
  Campaign,
  Cluster,
  Organisation,
  Person,
  PersonRole,
  Season,
  type Seat,
} from "../../../../schemas/registry.ts";
import { canonical } from "../../../../schemas/values/audit-chain.ts";
import { inForce } from "../../../../schemas/values/dates.ts";
import { decides, writeSeats } from "../../../../schemas/rules/seat-log.rules.ts";
import type { Registry, SeatHolder } from "../../../ports/registry.ts";
import type { Clock } from "../../../ports/system.ts";
import { askingUnits } from "./asking-units.ts";
import { readdressed, writeLogged } from "./dynamo-seat-log.ts";
import { mailWrites } from "../kept-mail.ts";
import { chunk, keptWrites, loadingInto } from "./load-registry-file.ts";
import { dynamoHoldings } from "./dynamo-holdings.ts";
import { dynamoMergers } from "./dynamo-mergers.ts";
import { dynamoPastAwards } from "./dynamo-past-awards.ts";
import { dynamoPledges } from "./dynamo-pledges.ts";
import { dynamoRegulations } from "./dynamo-regulations.ts";
import { dynamoScales } from "./dynamo-scales.ts";
import { proposalWrite } from "./dynamo-seat-changes.ts";
import { type Key, keys, lists } from "../keys.ts";
import {
  followWrites,
  listOfRole,
  nameWrites,
  organisationWrite,
  Seats,
} from "./registry-writes.ts";
import { seatsNamed } from "./seats-named.ts";
import { unitNames } from "./unit-names.ts";
import type { WorkTable } from "../work-table.ts";

/** Organisations on one page of a list. */
const pageSize = 100;

/** Who is who, kept in the work table. */
export const dynamoRegistry = (table: WorkTable, clock: Clock): Registry => {
  const person = (id: string) => table.get(Person, keys.person(id));

  const people = (ids: readonly string[]) =>
    table.getMany(Person, [...new Set(ids)].map(keys.person));

  const organisations = (ids: readonly string[]) =>
    table.getMany(Organisation, [...new Set(ids)].map(keys.organisation));

  const personByEmail = async (email: string) => {
    const [found, before] = await Promise.all([
      table.query(Person, {
        index: "byPlace",
        partition: lists.placeOfEmail(email),
        prefix: `${email.toLowerCase()}#`,
        limit: 1,
      }),
      table.query(Person, {
        index: "byPlace",
        partition: lists.placeOfEmailBefore(email),
        limit: 1,
      }),
    ]);
    return found.items.at(0) ?? before.items.at(0);
  };

  const withPeople = async (
    roles: readonly PersonRole[],
    known: readonly Person[] = [],
  ): Promise<SeatHolder[]> => {
    const byId = new Map(known.map((one) => [one.id, one]));
    const others = roles.map(({ personId }) => personId).filter((id) => !byId.has(id));
    for (const one of await people(others)) byId.set(one.id, one);
    return roles.flatMap((role) => {
      const holder = byId.get(role.personId);
      return holder ? [{ person: holder, role }] : [];
    });
  };

  const seatsIn = async (key: Key) => (await table.get(Seats, key)) ?? [];
  const seatsAt = (organisationId: string) => seatsIn(keys.seatsAt(organisationId));

  const seatsOf = async (personId: string, day: string) =>
    (await seatsIn(keys.seatsOf(personId))).filter((seat) => inForce(seat, day));

  const offices = async (day: string) => {
    const list = { index: "byQueue" as const, partition: lists.queueOfRole("administrator") };
    return (await table.all(PersonRole, list)).filter((seat) => inForce(seat, day));
  };

  const organisationsOf = async (province: string, day: string) => {
    const all = await table.all(Organisation, {
      index: "byPlace",
      partition: lists.placeOfProvince(province),
    });
    return all.filter((organisation) => inForce(organisation, day));
  };

  return {
    organisation: (id) => table.get(Organisation, keys.organisation(id)),
    organisations,
    alliances: () =>
      table.all(Organisation, { index: "byQueue", partition: lists.queueOfAlliances() }),
    organisationsOf,
    organisationsFrom: async (province, day, cursor) => {
      const page = await table.query(Organisation, {
        index: "byPlace",
        partition: lists.placeOfProvince(province),
        limit: pageSize,
        cursor,
      });
      return { ...page, items: page.items.filter((one) => inForce(one, day)) };
    },
    ...unitNames(table),
    allianceOf: async (province, day) => {
      const all = await table.all(Organisation, {
        index: "byPlace",
        partition: lists.placeOfProvince(province),
        prefix: "provincial-alliance#",
      });
      return all.find((alliance) => inForce(alliance, day));
    },
    person,
    people,
    personByEmail,
    seatsOf,
    seatsFrom: async (personId, day) =>
      (await seatsIn(keys.seatsOf(personId))).filter(
        ({ from, until }) => until === undefined || (until >= day && until >= from),
      ),
    holdersOf: async ({ role, organisationId }: Seat, day) => {
      // Few lie there, and whoever asks for some of them often asks for others, too.
      const all = await seatsAt(organisationId);
      return withPeople(all.filter((one) => one.role === role && inForce(one, day)));
    },
    holdersAt: async (id, day) =>
      withPeople((await seatsAt(id)).filter((role) => inForce(role, day))),
    seatsAt,
    everHeld: async (role) => {
      const anyIn = async (list: Parameters<typeof table.query>[1]) =>
        (await table.query(PersonRole, { ...list, limit: 1 })).items.length > 0;
      const before = { index: "byQueue", partition: lists.queueOfRoleBefore(role) } as const;
      return (await anyIn(listOfRole(role))) || anyIn(before);
    },
    holdersOfRole: async (role, day) => {
      const all = await table.all(PersonRole, listOfRole(role));
      return withPeople(all.filter((holder) => inForce(holder, day)));
    },
    offices,
    holdersOfOffice: async (day) => withPeople(await offices(day)),
    officersNamed: async (name, day) => {
      const addressed = name.includes("@") ? await personByEmail(name.trim()) : undefined;
      const { seats, people, more } = addressed
        ? { seats: await seatsOf(addressed.id, day), people: [addressed], more: false }
        : await seatsNamed(table, name);
      const officers = seats.filter((one) => one.role === "officer" && inForce(one, day));
      const each = [...new Map(officers.map((one) => [canonical(one), one])).values()];
      return { found: await withPeople(each, people), more };
    },
    cluster: (id, year) => table.get(Cluster, keys.cluster(id, year)),
    clusters: (year) =>
      table.all(Cluster, { index: "byPlace", partition: lists.placeOfClusters(year) }),
    season: (id) => table.get(Season, keys.season(id)),
    seasons: () =>
      table.all(Season, {
        index: "byPlace",
        partition: lists.placeOfSeasons(),
        newestFirst: true,
      }),
    campaign: (id) => table.get(Campaign, keys.campaign(id)),
    campaignsOf: (seasons) => {
      const ids = new Set(seasons.map(({ campaignId }) => campaignId));
      return table.getMany(Campaign, [...ids].map(keys.campaign));
    },
    ...askingUnits(table),
    join: (unit, { mails = [], ...rows } = {}) =>
      table.write([...requestWrites(unit), ...keptWrites(rows), ...mailWrites(mails, clock.now())]),
    keep: (rows, { mails = [], answered, proposal, precondition, ...word }) =>
      writeLogged(
        table,
        async () => {
          const at = clock.now();
          const { people = [], roles = [] } = rows;
          const filled = roles
            .filter(({ role }) => decides(role))
            .flatMap((role) => {
              const email = people.find(({ id }) => id === role.personId)?.email;
              return email === undefined ? [] : [{ ...role, email }];
            });
          const moved = await readdressed(table, people);
          const seats = [...moved, ...filled];
          const facts = { ...word.facts, ...(seats.length > 0 && { seats: writeSeats(seats) }) };
          return {
            event: { ...word, at, facts },
            writes: [
              ...requestWrites(answered),
              ...keptWrites(rows),
              ...(proposal ? [proposalWrite(proposal)] : []),
              ...mailWrites(mails, at),
            ],
          };
        },
        precondition,
      ),
    follow: async (organisations) => {
      const writes = organisations.flatMap(followWrites);
      for (let at = 0; at < writes.length; at += chunk) {
        await table.write(writes.slice(at, at + chunk));
      }
    },
    ...dynamoPastAwards(table),
    ...dynamoPledges(table, clock),
    ...dynamoRegulations(table, clock),
    ...dynamoScales(table, clock),
    load: loadingInto(table, clock),
    ...dynamoHoldings(table, clock),
    ...dynamoMergers(table, clock),
  };
};

/** The next version of a cooperative's request; of two that are written at once, one is refused. */
const requestWrites = (unit: Organisation | undefined) =>
  unit?.joining ? [organisationWrite(unit, unit.joining.version - 1), ...nameWrites(unit)] : [];
