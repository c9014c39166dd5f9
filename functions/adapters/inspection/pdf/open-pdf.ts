import { isDeepStrictEqual } from "node:util";
import { type InspectionBudget, pdfObjectCost } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import { createEmptyPasswordDecryptor } from "./pdf-encryption.ts";
import { findPdfObjects, type PdfObjects, type PdfTrailer } from "./pdf-objects.ts";
import { findTokenEnd, getDictInteger, getDictValue, hasDictName, skipWhitespace } from "./pdf-reader.ts";
import { decompressStream } from "./pdf-streams.ts";

/** A PDF that only restricts editing or printing is encrypted with the empty password. */
export function findDecryptedObjects(
  bytes: Buffer,
  budget: InspectionBudget,
): { readonly objects: PdfObjects; readonly isEncrypted: boolean } {
  const objects = findPdfObjects(bytes, budget);
  const encryptedTrailers = listTrailers(objects)
    .map(({ dictionary }) => dictionary)
    .filter((trailer) => getDictValue(trailer, "Encrypt"));
  const [trailer] = encryptedTrailers;
  if (!trailer) return { objects, isEncrypted: false };
  // PDF viewers disagree on which duplicate definition wins, so all must be identical.
  const definitions = encryptedTrailers
    .flatMap(({ entries }) => entries.filter(([key]) => key === "Encrypt"))
    .flatMap(([, value]) => (value.kind === "reference" ? objects.values(value.number) : [value]));
  const [encryption] = definitions;
  const allEqual = definitions.every((definition) => isDeepStrictEqual(definition, encryption));
  const decrypt = allEqual && encryption && createEmptyPasswordDecryptor(encryption, trailer);
  if (!decrypt) throw new InvalidFile("encrypted");
  return { objects: findPdfObjects(bytes, budget, decrypt), isEncrypted: true };
}

/** Lists the trailers of cross-reference tables, and then the cross-reference streams, which are their own trailers. */
export const listTrailers = ({ trailers, streams }: PdfObjects): PdfTrailer[] => [
  ...trailers,
  ...streams.filter(({ dictionary }) => hasDictName(dictionary, "Type", "XRef")),
];

/** Registers the objects inside object streams, and returns the object numbers of those streams. */
export function openObjectStreams(objects: PdfObjects, budget: InspectionBudget): ReadonlySet<number> {
  const opened = new Set<number>();
  for (const stream of objects.streams) {
    if (!hasDictName(stream.dictionary, "Type", "ObjStm")) continue;
    const bytes = decompressStream(stream, budget);
    const count = getDictInteger(stream.dictionary, "N") ?? -1;
    const first = getDictInteger(stream.dictionary, "First") ?? -1;
    if (count < 0 || first < 0 || first > bytes.length) throw new InvalidFile("damaged", "ObjStm");
    const entries = readObjectIndex(bytes.subarray(0, first), count, budget);
    for (const [index, [number, offset]] of entries.entries())
      objects.addLocation(number, { bytes, at: first + offset, start: stream.start, end: stream.end, index });
    opened.add(stream.number);
  }
  return opened;
}

function readObjectIndex(bytes: Buffer, count: number, budget: InspectionBudget): [number, number][] {
  const entries: [number, number][] = [];
  let position = 0;
  const next = () => {
    budget.spend();
    const start = skipWhitespace(bytes, position);
    position = findTokenEnd(bytes, start);
    const value = Number(bytes.toString("latin1", start, position));
    if (position === start || !Number.isInteger(value)) throw new InvalidFile("damaged", "ObjStm");
    return value;
  };
  for (let index = 0; index < count; index += 1) {
    budget.spend(pdfObjectCost);
    entries.push([next(), next()]);
  }
  return entries;
}
