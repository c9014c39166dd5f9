import { isDeepStrictEqual } from "node:util";
import { areSameValues, type ValuePair } from "./compare-values.ts";
import { areSmallOnPage, isSignatureField, rectangleOf } from "./page-annotations.ts";
import { iterateMarks } from "./page-marks.ts";
import { areaOf, type Page, type Rectangle, type ShownDocument } from "./pdf-pages.ts";
import type { ResolvedDictionary } from "./resolved-objects.ts";
import type { StreamData } from "./stream-data.ts";

/**
 * Returns whether a signed PDF shows the same pages as the drawn one, apart from signature fields. Comparing bytes
 * would not do: some signing software rewrites the file, and an incremental update can replace a page while the
 * original bytes stay in place.
 */
export function showsSamePages(copy: ShownDocument, original: ShownDocument): boolean {
  const pages = pairUp(copy.pages, original.pages);
  if (!pages?.every(hasSameContents)) return false;
  if (!copy.pages.every((page) => areSmallOnPage(page.annotations.filter(isSignatureField), page))) return false;

  const values: ValuePair[] = [];
  for (const [page, drawn] of pages) {
    const notes = pairUp(listNotes(page), listNotes(drawn));
    if (!notes) return false;
    values.push([page.resources, drawn.resources]);
    for (const [note, drawnNote] of notes) for (const key of noteKeys) values.push([note.get(key), drawnNote.get(key)]);
  }
  return areSameValues(values, copy.budget);
}

const noteKeys = ["Subtype", "Rect", "Contents", "V", "AP"];

const listNotes = ({ annotations }: Page): ResolvedDictionary[] => annotations.filter((one) => !isSignatureField(one));

/** Pairs two lists item by item. Undefined if their lengths differ. */
export function pairUp<Item>(items: readonly Item[], others: readonly Item[]): [Item, Item][] | undefined {
  if (items.length !== others.length) return undefined;
  return items.map((item, index) => [item, others[index] ?? item]);
}

/** Compares two pages' sizes and operators, without the fonts and pictures that they name. */
export function hasSameContents([page, other]: readonly [Page, Page]): boolean {
  if (!isSameBox(page.cropBox, other.cropBox) || page.rotation !== other.rotation) return false;
  // Revisions share the streams that were not written again, which then need no unpacking.
  if (pairUp(page.contents, other.contents)?.every(([one, two]) => one === two)) return true;
  return isDeepStrictEqual(hashContents(page), hashContents(other));
}

export const isSameBox = (one: Rectangle, other: Rectangle): boolean =>
  (["x", "y", "width", "height"] as const).every((key) => Math.round(one[key]) === Math.round(other[key]));

const hashContents = ({ contents }: Page): string[] =>
  contents.map((data) => data.summarise()).flatMap(({ hash, isWrapper }) => (isWrapper ? [] : hash));

/** A photo that lies across an upright page still covers more than this share of it. */
const minScanAreaShare = 1 / 3;

/** Pictures decide, not text: a scanner may add the text that it has recognised. */
export const isScan = ({ pages, budget }: ShownDocument): boolean =>
  pages.every(({ contents, resources, mediaBox }) => {
    const operators = contents.map((data) => data.readOperators()).join("\n");
    let area = 0;
    for (const { pictureArea = 0 } of iterateMarks(operators, resources, budget)) {
      area += pictureArea;
      if (area >= minScanAreaShare * areaOf(mediaBox)) return true;
    }
    return false;
  });

/** The number and date stand within 50 mm of the top edge, and the title below them. */
const letterheadHeightPoints = 142;

/**
 * Takes off what an editor has laid over the letterhead since `earlier`: notes, and content after the page's own. This
 * changes the resources of `document`, which must not be used afterwards.
 */
export function removeLetterheadAdditions(document: ShownDocument, earlier: ShownDocument): ShownDocument {
  const [[page, ...laterPages], [earlierPage]] = [document.pages, earlier.pages];
  if (!page || !earlierPage) return document;
  const isBelow = ({ y, height = 0 }: { readonly y: number; readonly height?: number }) =>
    Math.min(y, y + height) < page.mediaBox.height - letterheadHeightPoints;

  const earlierCount = earlierPage.annotations.length;
  const annotations = page.annotations.filter((one, index) => index < earlierCount || isBelow(rectangleOf(one)));

  const earlierHashes = new Set(hashContents(earlierPage));
  const isKept = (data: StreamData) =>
    earlierHashes.has(data.summarise().hash) ||
    iterateMarks(data.readOperators(), page.resources, document.budget).some(isBelow);
  const contents = page.contents.slice(0, page.contents.findLastIndex(isKept) + 1);

  for (const kind of page.resources?.keys() ?? []) {
    document.budget.passing.checkCpu();
    page.resources?.getDictionary(kind)?.keepOnly(new Set(earlierPage.resources?.getDictionary(kind)?.keys()));
  }
  return { ...document, pages: [{ ...page, annotations, contents }, ...laterPages] };
}
