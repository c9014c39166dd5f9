import { isDeepStrictEqual } from "node:util";
import { InvalidFile } from "../../inspection/invalid-file.ts";
import type { ObjectLocation } from "../../inspection/pdf/pdf-objects.ts";
import {
  getDictInteger,
  getDictValue,
  listDictValues,
  type PdfDictionary,
  type PdfValue,
  skipWhitespace,
} from "../../inspection/pdf/pdf-reader.ts";
import { readXrefSections, type XrefEntry, xrefError } from "../../inspection/pdf/pdf-xref-sections.ts";
import { findStreamAt, type OpenedPdf, type Revision } from "./pdf-revision.ts";

type Reference = Extract<PdfValue, { readonly kind: "reference" }>;

type CrossReferences = {
  readonly root: Reference;
  /** Some viewers ignore the objects from this number on, and others do not. */
  readonly size: number;
  /** The newest entry of each object number. */
  readonly entries: ReadonlyMap<number, XrefEntry>;
};

/**
 * Creates a function that returns whether all viewers find the same objects in a revision. One follows the
 * cross-reference sections, while one that repairs the file takes each object's last definition. Only objects that the
 * catalog leads to count, because editors free the others and leave their bytes in place.
 */
export function createCrossReferenceCheck(file: OpenedPdf): (revision: Revision) => boolean {
  const known = new Map<ObjectLocation, readonly Reference[]>();
  const listReferences = (number: number, location: ObjectLocation): readonly Reference[] => {
    const references = known.get(location) ?? readReferences(file, number, location);
    known.set(location, references);
    return references;
  };

  return (revision) => {
    try {
      const sections = readCrossReferences(revision);
      if (!isDeepStrictEqual(sections.root, revision.root)) return false;
      return iterateReachable(revision, sections.root, listReferences).every((one) =>
        isListed(revision, sections, one),
      );
    } catch (error) {
      // Each viewer repairs damaged sections in its own way, so nobody can tell what it would show.
      if (error instanceof InvalidFile && error.details[0] === "xref") return false;
      throw error;
    }
  };
}

/** Viewers search only this many bytes at the end of a file for `startxref`. */
const maxTailBytes = 1024;
/** The inspection admits no file with this many objects. */
const maxEntries = 300_000;

/** Throws if viewers could read the sections in different ways. */
function readCrossReferences({ bytes, file }: Revision): CrossReferences {
  if (!bytes.subarray(-maxTailBytes).includes("startxref")) throw xrefError();

  const entries = new Map<number, XrefEntry>();
  const sectionOffsets = new Map<number, number>();
  const source = { bytes, objects: file.objects, budget: file.budget.passing };
  const trailers = readXrefSections(source, (entry, number, at) => {
    if (number === undefined) return;
    const isListedTwice = sectionOffsets.get(number) === at;
    if (isListedTwice && number !== 0) throw xrefError();
    if (entries.has(number)) return;
    if (entries.size >= maxEntries) throw new InvalidFile("decompression-bomb", "objects");
    entries.set(number, entry);
    sectionOffsets.set(number, at);
  });

  const [newest] = trailers.values();
  const root = newest && getDictValue(newest, "Root");
  if (!newest || root?.kind !== "reference") throw xrefError();
  // An update that begins or ends the encryption turns every earlier stream into other bytes.
  if ((getDictValue(newest, "Encrypt") !== undefined) !== file.isEncrypted) throw xrefError();
  if ([...trailers.values()].some((trailer) => isAmbiguous(trailer, trailers))) throw xrefError();
  return { root, size: getDictInteger(newest, "Size") ?? 0, entries };
}

function isAmbiguous(trailer: PdfDictionary, trailers: ReadonlyMap<number, PdfDictionary>): boolean {
  if (["Root", "Prev", "XRefStm"].some((key) => listDictValues(trailer, key).length > 1)) return true;

  // `Prev` has no meaning in a hybrid section's stream (ISO 32000-1, table 17), but some viewers follow it.
  const hybridStream = trailers.get(getDictInteger(trailer, "XRefStm") ?? -1);
  if (!hybridStream) return false;
  const leadsElsewhere = (link: PdfValue) => !isDeepStrictEqual(link, getDictValue(trailer, "Prev"));
  return (
    listDictValues(hybridStream, "Prev").some(leadsElsewhere) || listDictValues(hybridStream, "XRefStm").length > 0
  );
}

function* iterateReachable(
  { file, locate }: Revision,
  root: Reference,
  listReferences: (number: number, location: ObjectLocation) => readonly Reference[],
): Generator<Reference, undefined> {
  // Iterating a map also visits what is added meanwhile.
  const reached = new Map([[root.number, root]]);
  for (const reference of reached.values()) {
    yield reference;
    const location = locate(reference.number);
    for (const child of location ? listReferences(reference.number, location) : []) {
      file.budget.passing.spend();
      const earlier = reached.get(child.number);
      if (!earlier) reached.set(child.number, child);
      else if (earlier.generation !== child.generation) yield child;
    }
  }
}

function readReferences({ objects, budget }: OpenedPdf, number: number, location: ObjectLocation): Reference[] {
  const references: Reference[] = [];
  const collect = (value: PdfValue | undefined): void => {
    if (value?.kind === "reference") references.push(value);
    if (value?.kind === "array") for (const item of value.items) collect(item);
    if (value?.kind === "dictionary") for (const [, item] of value.entries) collect(item);
  };
  collect(objects.read(number, location, budget.passing));
  budget.kept.spend(references.length);
  return references;
}

/** Whether the sections lead from a reference to its object's last definition, or to an equal one. */
function isListed(revision: Revision, { size, entries }: CrossReferences, { number, generation }: Reference): boolean {
  const { file } = revision;
  if (number >= size && entries.has(number)) return false;

  const listed = findListed(revision, entries, number, generation);
  const last = revision.locate(number);
  if (listed === last) return true;

  const read = (location: ObjectLocation | undefined) => ({
    value: (location && file.objects.read(number, location, file.budget.passing)) ?? { kind: "word", text: "null" },
    data: location && findStreamAt(file, location)?.data,
  });
  return isDeepStrictEqual(read(listed), read(last));
}

/** Returns the definition at which an object's entry points. A free or unlisted object has none. */
function findListed(
  revision: Revision,
  entries: CrossReferences["entries"],
  number: number,
  generation: number,
): ObjectLocation | undefined {
  const entry = entries.get(number);
  if (!entry || entry.kind === "free") return undefined;

  const plain = entry.kind === "plain" ? entry : entries.get(entry.streamNumber);
  if (plain?.kind !== "plain" || plain.generation !== generation) throw xrefError();

  const start = skipWhitespace(revision.bytes, plain.offset);
  const index = entry.kind === "compressed" ? entry.index : undefined;
  revision.file.budget.passing.spend((start - plain.offset) >> 6);
  const location = revision.file.objects.locations(number).find((one) => one.start === start && one.index === index);
  if (!location || (location.generation ?? 0) !== generation) throw xrefError();
  return location;
}
