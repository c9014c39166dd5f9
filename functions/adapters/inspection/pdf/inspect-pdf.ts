import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile, assertSafeTrailingData, assertNoHiddenZip } from "../invalid-file.ts";
import { findDecryptedObjects, openObjectStreams } from "./open-pdf.ts";
import { findActiveContent } from "./pdf-active-content.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import { hasDictName, type PdfDictionary, type PdfValue, getDictValue } from "./pdf-reader.ts";
import { readTrailers } from "./pdf-references.ts";
import { getStreamFilters, chargeStream } from "./pdf-streams.ts";

/**
 * Inspects every object of a PDF, including those in object streams, and returns the page count. Throws `InvalidFile`
 * for an unsafe or damaged file.
 */
export async function inspectPdf(file: Buffer, budget: InspectionBudget): Promise<number> {
  assertNoHiddenZip(file);
  const header = file.indexOf("%PDF-");
  assertSafeTrailingData(file.subarray(0, header));
  const bytes = file.subarray(header);
  checkHeaderAndEof(bytes);
  const { objects } = findDecryptedObjects(bytes, budget);
  await chargeStreams(objects, budget);
  const openedStreams = openObjectStreams(objects, budget);
  const active = findActiveContent(objects, budget);
  if (active.length > 0) throw new InvalidFile("active-content", ...active);
  const trailers = readTrailers({ bytes, objects, openedStreams, budget });
  return countPages(trailers, objects, budget);
}

function checkHeaderAndEof(bytes: Buffer) {
  if (!/^%PDF-[12]\.\d/.test(bytes.toString("latin1", 0, 8))) throw new InvalidFile("damaged", "header");
  const end = bytes.lastIndexOf("%%EOF");
  if (end < 0) throw new InvalidFile("damaged", "truncated");
  assertSafeTrailingData(bytes.subarray(end + 5));
}

/** Charges the decompressed size of each stream to the budget. Object streams are charged when they are opened. */
async function chargeStreams(objects: PdfObjects, budget: InspectionBudget) {
  const resolve = createResolver(objects);
  for (const stream of objects.streams) {
    const filters = getStreamFilters(stream, resolve);
    if (hasDictName(stream.dictionary, "Type", "ObjStm")) continue;
    await chargeStream(stream, filters, budget);
  }
}

/** Creates a function that resolves a reference to the object's newest version, and returns other values unchanged. */
const createResolver = (objects: PdfObjects) => (value: PdfValue | undefined) =>
  value?.kind === "reference" ? objects.values(value.number).at(-1) : value;

/** Counts pages by walking the page tree, because its `Count` entry cannot be trusted. */
function countPages(trailers: readonly PdfDictionary[], objects: PdfObjects, budget: InspectionBudget): number {
  const resolve = createResolver(objects);
  const root = trailers.map((trailer) => getDictValue(trailer, "Root")).find((value) => value);
  const catalog = resolve(root);
  if (catalog?.kind !== "dictionary") throw new InvalidFile("damaged", "catalog");

  const visited = new Set<number>();
  const pending = [getDictValue(catalog, "Pages")];
  let pages = 0;
  while (pending.length > 0) {
    budget.spend();
    const link = pending.pop();
    const node = resolve(link);
    if (node?.kind !== "dictionary") continue;
    const kids = resolve(getDictValue(node, "Kids"));
    if (kids?.kind !== "array") pages += 1;
    else if (link?.kind === "reference") {
      if (visited.has(link.number)) throw new InvalidFile("damaged", "page-tree");
      visited.add(link.number);
      pending.push(...kids.items.slice(0, budget.limits.pages + 1));
    }
    if (pages > budget.limits.pages) throw new InvalidFile("too-many-pages");
  }
  if (pages === 0) throw new InvalidFile("damaged", "no-pages");
  return pages;
}
