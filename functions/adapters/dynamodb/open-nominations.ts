import * as z from "zod";
import { listedAttributes, ListedNomination, Nomination } from "../../../schemas/nomination.ts";
import { Id } from "../../../schemas/primitives.ts";
import type { Nominations, OpenOnes } from "../../ports/nominations.ts";
import type { Page } from "../../ports/paging.ts";
import { keys, lists } from "./keys.ts";
import { cursorText, writeCursor } from "./list-cursor.ts";
import { isNamed, listNamed } from "./named.ts";
import type { WorkTable } from "./work-table.ts";

const pageSize = 50;
const partOfSweep = 200;
/** Of each list, for one page of those that fit; of long dossiers a megabyte has no more. */
const lookedThrough = 130;

/** Where the sweep goes on; at the beginning, if that is empty. */
const Swept = z.object({ place: z.string() });

/** Where an open nomination lies among the others. */
export const placeByDue = ({ due = "9999", id }: Pick<Nomination, "due" | "id">) => `${due}#${id}`;

const byDue = (one: ListedNomination, two: ListedNomination) =>
  placeByDue(one) < placeByDue(two) ? -1 : 1;

/** Open nominations in the order in which they are due, for pages and for the sweep. */
export const openNominations = (table: WorkTable): Pick<Nominations, "open" | "sweep"> => ({
  open: async (cursor = "", wanted = {}) => {
    const { called = "", fits = () => true, frozen, most = pageSize } = wanted;
    const part = {
      schema: ListedNomination,
      only: listedAttributes(),
      having: frozen === true ? "frozen" : undefined,
    };
    if (called === "") return openAfter(table, part, cursor, most, wanted);
    const others = (place: string) =>
      openAfter(table, part, place, most, {
        ...wanted,
        fits: (one) => fits(one) && !isNamed(one.nominee.name, called),
      });
    if (cursor.includes("#")) return others(cursor);
    const { ids, next } = await idsNamed(table, called, { cursor, limit: Math.ceil(most / 2) });
    // The others come when all of that name are seen.
    const isAll = cursor === "" && next === undefined;
    const [found, then] = await Promise.all([
      table.getMany(Nomination, ids.map(keys.nomination)),
      isAll ? others("") : { items: [], next: next ?? "#" },
    ]);
    // The list of names is a moment behind what it lists.
    const named = found.filter((one) => one.state !== "closed" && fits(one));
    return { ...then, items: [...named, ...then.items].toSorted(byDue) };
  },
  sweep: async (look) => {
    let { place } = (await table.get(Swept, keys.swept())) ?? { place: "" };
    for (;;) {
      const part = await openAfter(table, { schema: Nomination }, place, partOfSweep);
      const isLast = part.next === undefined;
      const enough = await look(part.items, { isFirst: place === "", isLast });
      place = part.next ?? "";
      await table.write([{ put: { ...keys.swept(), place } }]);
      if (enough || place === "") return;
    }
  },
});

/** The open nominations of those whose name ends so, wherever they lie. */
const idsNamed = async (
  table: WorkTable,
  end: string,
  part: { readonly cursor: string; readonly limit: number },
): Promise<{ readonly ids: readonly Id[]; readonly next?: string }> => {
  const named = listNamed("NOMINEES", end);
  if (!named) return { ids: [] };
  const asked = { ...named, ...part, only: ["id"] };
  const { items, ...more } = await table.query(Nomination.pick({ id: true }), asked);
  return { ids: items.map(({ id }) => id), ...more };
};

/** The open nominations after a place in their order, put together from the lists that they lie in. */
const openAfter = async <Kind extends z.ZodType<ListedNomination>>(
  table: WorkTable,
  {
    schema,
    ...part
  }: Pick<Parameters<WorkTable["query"]>[1], "having" | "only"> & {
    readonly schema: Kind;
  },
  place: string,
  most: number,
  { fits, dueBefore }: OpenOnes = {},
): Promise<Page<z.output<Kind>>> => {
  const id = Id.safeParse(place.split("#")[1]);
  const parts = await Promise.all(
    lists.dueOfNominations().map((partition) =>
      table.query(schema, {
        index: "byDue",
        partition,
        limit: fits ? Math.max(lookedThrough, most) : Math.ceil(most / 2),
        ...part,
        cursor: id.success
          ? writeCursor({ duePK: partition, dueSK: place, ...keys.nomination(id.data) })
          : undefined,
      }),
    ),
  );
  // Nothing is known of what follows the place where a list was left that goes on.
  const [end] = parts
    .flatMap(({ next }) => (next === undefined ? [] : (cursorText(next, "dueSK") ?? [])))
    .toSorted();
  const known = parts
    .flatMap(({ items }) => items)
    .filter((one) => end === undefined || placeByDue(one) <= end)
    .toSorted(byDue);
  const fitting = fits ? known.filter(fits) : known;
  const items = fitting.slice(0, most);
  const last = fitting.length > most ? items.at(-1) : undefined;
  const over = dueBefore !== undefined && end !== undefined && end >= dueBefore;
  const next = last ? placeByDue(last) : over ? undefined : end;
  return { items, ...(next !== undefined && { next }) };
};
