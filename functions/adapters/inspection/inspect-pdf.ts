import { isDeepStrictEqual } from "node:util";
import { costOfObject, type Effort } from "./effort.ts";
import { activeContentOf } from "./pdf-active-content.ts";
import { openWithoutPassword } from "./pdf-encryption.ts";
import {
  filtersOf,
  findObjects,
  type PdfObjects,
  unpackStream,
  weighStream,
} from "./pdf-objects.ts";
import {
  isNamed,
  numberOf,
  type PdfDictionary,
  type PdfValue,
  skipSpace,
  valueOf,
  wordEnd,
} from "./pdf-reader.ts";
import { followReferences } from "./pdf-references.ts";
import { Refusal, refuseForeignTail, refuseHiddenZip } from "./refusal.ts";

/** Looks at every object of a PDF, packed ones included; answers the number of its pages. */
export const inspectPdf = async (bytes: Buffer, effort: Effort): Promise<number> => {
  refuseHiddenZip(bytes);
  checkEnds(bytes);
  const objects = decrypted(findObjects(bytes, effort), bytes, effort);
  await weigh(objects, effort);
  const openedStreams = openObjectStreams(objects, effort);
  const active = activeContentOf(objects, effort);
  if (active.length > 0) throw new Refusal("active-content", ...active);
  const trailers = followReferences({ bytes, objects, openedStreams, effort });
  return countPages(trailers, objects, effort);
};

const checkEnds = (bytes: Buffer) => {
  if (!/^%PDF-[12]\.\d/.test(bytes.toString("latin1", 0, 8)))
    throw new Refusal("damaged", "header");
  const end = bytes.lastIndexOf("%%EOF");
  if (end < 0) throw new Refusal("damaged", "truncated");
  refuseForeignTail(bytes.subarray(end + 5));
};

/** A PDF that only restricts editing or printing is encrypted with the empty password. */
const decrypted = (objects: PdfObjects, bytes: Buffer, effort: Effort): PdfObjects => {
  const references = objects.streams.map(({ dictionary }) => dictionary).filter(isReferences);
  const locked = [...objects.trailers, ...references].filter((trailer) =>
    valueOf(trailer, "Encrypt"),
  );
  const [trailer] = locked;
  if (!trailer) return objects;
  // Readers differ in which of two definitions they obey, so all must be the same.
  const definitions = locked
    .flatMap(({ entries }) => entries.filter(([key]) => key === "Encrypt"))
    .flatMap(([, value]) => (value.kind === "reference" ? objects.values(value.number) : [value]));
  const [encryption] = definitions;
  const agreed = definitions.every((one) => isDeepStrictEqual(one, encryption));
  const decrypt = agreed && encryption && openWithoutPassword(encryption, trailer);
  if (!decrypt) throw new Refusal("encrypted");
  return findObjects(bytes, effort, decrypt);
};

const isReferences = (dictionary: PdfDictionary) => isNamed(dictionary, "Type", "XRef");

/** Object streams are weighed when they are opened. */
const weigh = async (objects: PdfObjects, effort: Effort) => {
  const resolve = resolving(objects);
  for (const stream of objects.streams) {
    const filters = filtersOf(stream, resolve);
    if (isNamed(stream.dictionary, "Type", "ObjStm")) continue;
    await weighStream(stream, filters, effort);
  }
};

/** What a reference leads to, in its newest version; any other value is itself. */
const resolving = (objects: PdfObjects) => (value: PdfValue | undefined) =>
  value?.kind === "reference" ? objects.values(value.number).at(-1) : value;

/** Counts pages by walking the page tree, for its own count may say anything. */
const countPages = (
  trailers: readonly PdfDictionary[],
  objects: PdfObjects,
  effort: Effort,
): number => {
  const resolve = resolving(objects);
  const root = trailers.map((trailer) => valueOf(trailer, "Root")).find((each) => each);
  const catalog = resolve(root);
  if (catalog?.kind !== "dictionary") throw new Refusal("damaged", "catalog");

  const groups = new Set<number>();
  const pending = [valueOf(catalog, "Pages")];
  let pages = 0;
  while (pending.length > 0) {
    effort.spend();
    const link = pending.pop();
    const node = resolve(link);
    if (node?.kind !== "dictionary") continue;
    const kids = resolve(valueOf(node, "Kids"));
    if (kids?.kind !== "array") pages += 1;
    else if (link?.kind === "reference") {
      if (groups.has(link.number)) throw new Refusal("damaged", "page-tree");
      groups.add(link.number);
      pending.push(...kids.items.slice(0, effort.limits.pages + 1));
    }
    if (pages > effort.limits.pages) throw new Refusal("too-many-pages");
  }
  if (pages === 0) throw new Refusal("damaged", "no-pages");
  return pages;
};

/** Adds the objects that are packed into object streams; answers the numbers of those streams. */
const openObjectStreams = (objects: PdfObjects, effort: Effort): ReadonlySet<number> => {
  const opened = new Set<number>();
  for (const stream of objects.streams) {
    if (!isNamed(stream.dictionary, "Type", "ObjStm")) continue;
    const bytes = unpackStream(stream, effort);
    const count = numberOf(stream.dictionary, "N") ?? -1;
    const first = numberOf(stream.dictionary, "First") ?? -1;
    if (count < 0 || first < 0 || first > bytes.length) throw new Refusal("damaged", "ObjStm");
    const heads = readHeads(bytes.subarray(0, first), count, effort);
    for (const [number, offset] of heads) objects.place(number, { bytes, at: first + offset });
    opened.add(stream.number);
  }
  return opened;
};

const readHeads = (bytes: Buffer, count: number, effort: Effort): [number, number][] => {
  const heads: [number, number][] = [];
  let at = 0;
  const next = () => {
    effort.spend();
    const start = skipSpace(bytes, at);
    at = wordEnd(bytes, start);
    const value = Number(bytes.toString("latin1", start, at));
    if (at === start || !Number.isInteger(value)) throw new Refusal("damaged", "ObjStm");
    return value;
  };
  for (let place = 0; place < count; place += 1) {
    effort.spend(costOfObject);
    heads.push([next(), next()]);
  }
  return heads;
};
