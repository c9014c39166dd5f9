import { getDictValue } from "../../inspection/pdf/pdf-reader.ts";
import type { CheckBudget } from "./check-budget.ts";
import { createCrossReferenceCheck } from "./check-cross-references.ts";
import { hasSameContents, isSameBox, pairUp, removeLetterheadAdditions } from "./compare-pages.ts";
import { areSameValues, type ValuePair } from "./compare-values.ts";
import { areSmallOnPage, isSignatureField, lookUpInField, toSignedLength } from "./page-annotations.ts";
import { iterateMarks } from "./page-marks.ts";
import { readShownDocument, type ShownDocument } from "./pdf-pages.ts";
import { type OpenedPdf, readRevision } from "./pdf-revision.ts";
import type { ResolvedDictionary } from "./resolved-objects.ts";

/**
 * A program that rewrites a signed file breaks its signatures. A search for `/ByteRange` misses them if they now lie in
 * a compressed object stream, or reach past the end of the smaller file.
 */
export function hasHiddenSignature(file: OpenedPdf, signedLengths: readonly number[]): boolean {
  const { locate, resolve } = readRevision(file);
  for (const number of file.objects.numbers()) {
    const location = locate(number);
    const value = location && file.objects.read(number, location, file.budget.passing);
    if (value?.kind !== "dictionary") continue;

    for (const candidate of [value, getDictValue(value, "V")]) {
      const range = candidate?.kind === "dictionary" ? getDictValue(candidate, "ByteRange") : undefined;
      const length = toSignedLength(resolve(range));
      if (length !== undefined && !signedLengths.includes(length)) return true;
    }
  }
  return false;
}

/**
 * Returns whether a PDF ever showed anything else than at its first signature, apart from the fields of the later
 * signatures. `signedLengths` ascend. With `isBlank`, a later signer may also fill in the letterhead. Throws if a
 * revision cannot be read.
 */
export function isChangedAfterSigning(file: OpenedPdf, signedLengths: readonly number[], isBlank: boolean): boolean {
  const fileLength = file.headerOffset + file.bytes.length;
  const [firstLength = fileLength, ...laterLengths] = new Set([...signedLengths, fileLength]);
  const appended = file.bytes.toString("latin1", firstLength - file.headerOffset);
  if (!/[^\0\t\n\f\r ]/u.test(appended)) return false;

  const agreesWithCrossReferences = createCrossReferenceCheck(file);
  const first = readRevision(file, firstLength);
  if (!agreesWithCrossReferences(first)) return true;

  let before = readShownDocument(first);
  for (const length of laterLengths) {
    const revision = readRevision(file, length);
    if (!agreesWithCrossReferences(revision)) return true;

    const after = readShownDocument(revision);
    const signedLength = signedLengths.includes(length) ? length : undefined;
    const mayFillIn = isBlank && signedLength !== undefined;
    const isUnchanged = showsSame(before, after, signedLength) || (mayFillIn && isOnlyFilledIn(before, file, length));
    if (!isUnchanged) return true;
    before = after;
  }
  return !hasSmallLaterSignatures(before, firstLength);
}

function isOnlyFilledIn(before: ShownDocument, file: OpenedPdf, length: number): boolean {
  const after = readShownDocument(readRevision(file, length));
  return showsSame(before, removeLetterheadAdditions(after, before), length);
}

/** The entries that decide how an annotation looks, by ISO 32000-1, chapter 12.5. */
const appearanceKeys = ["Subtype", "Rect", "Contents", "AP", "AS", "F", "C", "IC", "CA", "MK", "OC"];

/** `signedLength` identifies the signature that `after` adds. Without one, not even a signature field may differ. */
function showsSame(before: ShownDocument, after: ShownDocument, signedLength: number | undefined): boolean {
  const pages = pairUp(before.pages, after.pages);
  if (!pages?.every(hasSameContents)) return false;
  // A viewer shows only what lies inside both the media box and the crop box.
  if (!pages.every(([page, later]) => isSameBox(page.mediaBox, later.mediaBox))) return false;

  const { isComparedBefore, isComparedAfter } = selectAnnotations(after, signedLength);
  const values: ValuePair[] = [[before.layers, after.layers]];
  for (const [page, later] of pages) {
    const annotations = pairUp(page.annotations.filter(isComparedBefore), later.annotations.filter(isComparedAfter));
    if (!annotations?.every(([one, other]) => findSignedLength(one) === findSignedLength(other))) return false;
    values.push([page.resources, later.resources]);
    for (const pair of annotations) values.push(...pairAppearances(pair));
  }
  return areSameValues(values, after.budget);
}

/** A signer may add a field, fill one that waits for her, or prepare one for the next signer. */
function selectAnnotations({ pages, budget }: ShownDocument, signedLength: number | undefined) {
  if (signedLength === undefined) return { isComparedBefore: () => true, isComparedAfter: () => true };

  const isNew = (one: ResolvedDictionary) => findSignedLength(one) === signedLength;
  const newNames = new Set(pages.flatMap(({ annotations }) => annotations.filter(isNew)).map(readFieldName));
  const isFilledNow = (one: ResolvedDictionary) => isUnsignedField(one) && newNames.has(readFieldName(one));
  const isInvisible = (one: ResolvedDictionary) => isUnsignedField(one) && drawsNothing(one, budget);
  return {
    isComparedBefore: (one: ResolvedDictionary) => !isFilledNow(one) && !isInvisible(one),
    isComparedAfter: (one: ResolvedDictionary) => !isNew(one) && !isInvisible(one),
  };
}

function pairAppearances([one, other]: readonly [ResolvedDictionary, ResolvedDictionary]): ValuePair[] {
  const readValue = (annotation: ResolvedDictionary) =>
    isSignatureField(annotation) ? undefined : lookUpInField(annotation, "V");
  const pairs = appearanceKeys.map((key): ValuePair => [one.get(key), other.get(key)]);
  return [...pairs, [readValue(one), readValue(other)]];
}

/** A later signature that covers much of a page paints over what the first signer saw. */
const hasSmallLaterSignatures = ({ pages }: ShownDocument, firstLength: number): boolean =>
  pages.every((page) => {
    const laterFields = page.annotations.filter((one) => (findSignedLength(one) ?? 0) > firstLength);
    return areSmallOnPage(laterFields, page);
  });

function findSignedLength(annotation: ResolvedDictionary): number | undefined {
  const signature = isSignatureField(annotation) ? lookUpInField(annotation, "V") : undefined;
  return signature?.kind === "dictionary" ? toSignedLength(signature.get("ByteRange")) : undefined;
}

const isUnsignedField = (annotation: ResolvedDictionary): boolean =>
  isSignatureField(annotation) && findSignedLength(annotation) === undefined;

function readFieldName(widget: ResolvedDictionary): string | undefined {
  const name = lookUpInField(widget, "T");
  return name?.kind === "string" ? name.text : undefined;
}

function drawsNothing(widget: ResolvedDictionary, budget: CheckBudget): boolean {
  if (hasBackground(widget)) return false;

  const appearance = widget.getDictionary("AP")?.get("N");
  if (appearance?.kind !== "stream") return appearance === undefined;
  const resources = appearance.dictionary.getDictionary("Resources");
  return iterateMarks(appearance.data.readOperators(), resources, budget).next().done === true;
}

/** A viewer may paint this colour although the field has no appearance. An empty array means transparent. */
const hasBackground = (widget: ResolvedDictionary): boolean =>
  (widget.getDictionary("MK")?.getArray("BG")?.items().length ?? 0) > 0;
