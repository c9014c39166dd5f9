import { bareName } from "../../../schemas/values/plain-text.ts";

/** Who and what is looked up by name. Of nominees, those whose nomination is on its way. */
type Kind = "NOMINEES" | "PEOPLE" | "UNITS";
type Named = { readonly id: string; readonly name: string };

/**
 * A name read backwards: what begins like “gnay man” ends in “nam yang”. No word goes on with a space, so that
 * the space behind a whole name puts it before all longer ones.
 */
const backwards = (name: string): string =>
  Array.from(bareName(name).replaceAll(" ", "_")).toReversed().join("").slice(0, 200);

/** They lie together by the last word, which is the one that people ask for. */
const queueOf = (kind: Kind, name: string) => `${kind}#${bareName(name).split(" ").at(-1)}`;

/** Where a row is listed by the end of a name. */
export const queueOfName = (kind: Kind, { id, name }: Named) => ({
  queuePK: queueOf(kind, name),
  queueSK: `${backwards(name)} ${id}`,
});

/** All whose name ends so, first those who are called nothing else; `undefined` for a text without letters. */
export const listNamed = (kind: Kind, end: string) =>
  backwards(end) === ""
    ? undefined
    : ({ index: "byQueue", partition: queueOf(kind, end), prefix: backwards(end) } as const);

/** Whether somebody of this name is on such a list. */
export const isNamed = (name: string, end: string): boolean =>
  queueOf("PEOPLE", name) === queueOf("PEOPLE", end) && backwards(name).startsWith(backwards(end));
