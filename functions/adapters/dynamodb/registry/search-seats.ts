import type * as z from "zod";
import { Organisation, Person } from "../../../../schemas/registry.ts";
import { keys } from "../keys.ts";
import { buildNameQuery } from "../name-index.ts";
import type { WorkTable } from "../work-table.ts";
import { SeatListRow } from "./registry-writes.ts";

/** Maximum number of matching people, and of matching units, whose seats are loaded. */
const maxMatches = 50;

/**
 * Finds all seats, including past ones, of the people and units whose name ends with the text. Also
 * returns the matching people and whether the result is truncated.
 */
export const searchSeatsByName = async (table: WorkTable, name: string) => {
  const search = async <Schema extends z.ZodType>(kind: "PEOPLE" | "UNITS", schema: Schema) => {
    const query = buildNameQuery(kind, name);
    const projection = ["id", "name", "email"];
    return query ? table.queryAll(schema, { ...query, projection }, maxMatches + 1) : [];
  };
  const [people, units] = await Promise.all([
    search("PEOPLE", Person),
    search("UNITS", Organisation.pick({ id: true })),
  ]);
  const seats = await table.getMany(SeatListRow, [
    ...people.slice(0, maxMatches).map(({ id }) => keys.personSeats(id)),
    ...units.slice(0, maxMatches).map(({ id }) => keys.organisationSeats(id)),
  ]);
  return { seats: seats.flat(), people, more: Math.max(people.length, units.length) > maxMatches };
};

const maxUnits = 10;

/** Finds the first few organisations whose name ends with the text. */
export const searchUnitsByName = async (table: WorkTable, name: string) => {
  const query = buildNameQuery("UNITS", name);
  const units = query ? await table.queryAll(Organisation, query, maxUnits + 1) : [];
  return { units: units.slice(0, maxUnits), hasMore: units.length > maxUnits };
};
