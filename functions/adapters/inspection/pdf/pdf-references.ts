import type { InspectionBudget } from "../inspection-budget.ts";
import { InvalidFile } from "../invalid-file.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import { isPdfWhitespace, type PdfDictionary, skipWhitespace, getDictValue } from "./pdf-reader.ts";
import { readXrefSections, xrefError } from "./pdf-xref-sections.ts";

/** The parsed PDF that cross-reference sections are validated against. */
type XrefContext = {
  readonly bytes: Buffer;
  readonly objects: PdfObjects;
  readonly openedStreams: ReadonlySet<number>;
  readonly budget: InspectionBudget;
};

/**
 * Returns the trailers, newest first. Scanners and signing tools often write wrong offsets, which viewers repair by
 * searching for objects. That is safe if the search can find only inspected ones.
 */
export function readTrailers(context: XrefContext): readonly PdfDictionary[] {
  try {
    return validateXrefSections(context);
  } catch (error) {
    const isXrefError = error instanceof InvalidFile && error.details[0] === "xref";
    if (!isXrefError || hasUninspectedObjects(context)) throw error;
    const { trailers, streams } = context.objects;
    return [...trailers, ...streams].map(({ dictionary }) => dictionary).toReversed();
  }
}

function hasUninspectedObjects({ bytes, objects, openedStreams, budget }: XrefContext): boolean {
  let keywords = 0;
  for (let at = bytes.indexOf("obj"); at >= 0; at = bytes.indexOf("obj", at + 3)) {
    budget.spend();
    const before = bytes[at - 1] ?? 0;
    if (isPdfWhitespace(before) || (before >= 0x30 && before <= 0x39)) keywords += 1;
  }
  return (
    keywords > objects.starts.size ||
    objects.streams.some(({ number, dictionary }) => getDictValue(dictionary, "First") && !openedStreams.has(number))
  );
}

/**
 * Validates the cross-reference sections, newest first, and returns their trailers. Every entry must point to an
 * inspected object, so that a viewer cannot reach one that was not checked.
 */
function validateXrefSections(context: XrefContext): readonly PdfDictionary[] {
  const { bytes, objects, openedStreams } = context;
  const trailers = readXrefSections(context, (entry) => {
    if (entry.kind === "plain" && !objects.starts.has(skipWhitespace(bytes, entry.offset))) throw xrefError();
    if (entry.kind === "compressed" && !openedStreams.has(entry.streamNumber)) throw xrefError();
  });
  return [...trailers.values()];
}
