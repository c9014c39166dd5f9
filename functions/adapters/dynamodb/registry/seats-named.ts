import type * as z from "zod";
import { Organisation, Person } from "../../../../schemas/registry.ts";
import { keys } from "../keys.ts";
import { listNamed } from "../named.ts";
import type { WorkTable } from "../work-table.ts";
import { Seats } from "./registry-writes.ts";

/** People, and units, of one name whose seats are looked for. */
const most = 50;

/**
 * Every seat of people whose name ends so, and at units whose name does, past ones included, with those people;
 * of very many, the seats of some.
 */
export const seatsNamed = async (table: WorkTable, name: string) => {
  const list = async <Named extends z.ZodType>(what: "PEOPLE" | "UNITS", schema: Named) => {
    const named = listNamed(what, name);
    const only = ["id", "name", "email"];
    return named ? table.all(schema, { ...named, only }, most + 1) : [];
  };
  const [people, units] = await Promise.all([
    list("PEOPLE", Person),
    list("UNITS", Organisation.pick({ id: true })),
  ]);
  const seats = await table.getMany(Seats, [
    ...people.slice(0, most).map(({ id }) => keys.seatsOf(id)),
    ...units.slice(0, most).map(({ id }) => keys.seatsAt(id)),
  ]);
  return { seats: seats.flat(), people, more: Math.max(people.length, units.length) > most };
};
