import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import {
  findPlaceInSentOrder,
  isEarlier,
  isObsolete,
  isSameBatch,
  mayComplete,
  wasSentBefore,
} from "./batches.rules.ts";
import {
  asFinished,
  asRemoved,
  countMissing,
  findUnfinishedPaper,
  finishIfWhole,
  heldPagesOf,
  isCounted,
  pagesOf,
} from "./unfinished.rules.ts";

/**
 * Returns the records to write when a checked file enters its slot. It becomes the last page, unless it replaces one,
 * makes up for a refused one, or a page that was sent later was checked first. A refused file replaces no page.
 */
export function insertIntoSlot(files: readonly DossierFile[], file: DossierFile, replaces?: string): DossierFile[] {
  if (isObsolete(files, file)) return [asRemoved(file)];

  const cleared = clearRefusals(files, file);
  if (file.state === "refused") return [...cleared, file];
  return [...cleared, ...finishIfWhole(files, file.slot, placePage(files, file, replaces))];
}

export const clearRefusals = (files: readonly DossierFile[], file: DossierFile): DossierFile[] =>
  files.filter((older) => clearsRefusal(file, older)).map(asRemoved);

/**
 * A new attempt clears the refusals of earlier ones. A page's refusal remains while the other pages of its batch
 * arrive, as does any refusal in the evidence slot, or one that the sender could not yet have seen.
 */
const clearsRefusal = (file: DossierFile, older: DossierFile): boolean =>
  older.state === "refused" &&
  !older.removed &&
  older.slot === file.slot &&
  older.slot !== "evidence" &&
  !wasSentBefore(file, older.receivedAt) &&
  (!isSameBatch(older, file) || older.batch?.index === file.batch?.index);

/** Chooses the version that a page belongs to: the current one, the held one, or a new one. */
function placePage(files: readonly DossierFile[], file: AcceptedFile, replaces?: string): DossierFile[] {
  const [pages, held] = [pagesOf(files, file.slot), heldPagesOf(files, file.slot)];
  if (replaces === "all" && file.batch?.size === undefined)
    return [...held.map(asRemoved), ...replaceAtOnce(pages, file)];

  const isSibling = (page: AcceptedFile) => file.batch?.size !== undefined && isSameBatch(page, file);
  if (pages.some((page) => page.id === replaces || isSibling(page))) return addPage(pages, file, { replaces });

  const startsVersion = replaces === "all" && !held.some(isSibling) && !completesPaper(files, file);
  if (startsVersion) return startVersion(pages, held, file);

  const joinsHeld = held.some((page) => isSibling(page) || !wasSentBefore(file, page.batch?.sentAt));
  const version = joinsHeld ? held : pages;
  const refused = findRefusedPage(files, version, file);
  return addPage(version, joinsHeld ? { ...file, held: true } : file, { standsFor: refused });
}

/** Finds the refused page that a single file is sent for, if that page is all that its batch lacks. */
function findRefusedPage(
  files: readonly DossierFile[],
  pages: readonly AcceptedFile[],
  file: AcceptedFile,
): DossierFile | undefined {
  if ((file.batch?.size ?? 1) > 1 || countMissing(pages) !== 1) return undefined;
  const counted = pages.filter(isCounted);
  return files.find(
    (other) => other.state === "refused" && counted.every((page) => isSameBatch(page, other)) && isEarlier(other, file),
  );
}

/** Without script, and through the API, nobody says how many files follow, so the old pages cannot wait for them. */
function replaceAtOnce(pages: readonly AcceptedFile[], file: AcceptedFile): DossierFile[] {
  const kept = pages.filter((page) => isSameBatch(page, file) || wasSentBefore(file, page.batch?.sentAt));
  return [...pages.filter((page) => !kept.includes(page)).map(asRemoved), ...addPage(kept, file)];
}

/** Pages that were only added to a document are not what a replacement of the whole would complete. */
function completesPaper(files: readonly DossierFile[], file: AcceptedFile): boolean {
  const { arrived = [] } = findUnfinishedPaper(files, file.slot) ?? {};
  const isWholeVersion = arrived.some(({ held }) => held) || pagesOf(files, file.slot).every(isCounted);
  return isWholeVersion && arrived.some((page) => mayComplete(file, page, page.expected));
}

/** Holds the first page of a replacement, together with any that were sent after it and checked before it. */
function startVersion(
  pages: readonly AcceptedFile[],
  held: readonly AcceptedFile[],
  file: AcceptedFile,
): DossierFile[] {
  const isLater = (page: AcceptedFile) => wasSentBefore(file, page.batch?.sentAt);
  const expected = file.expected ?? file.batch?.size ?? 1;
  const later = [...pages, ...held].filter(isLater);
  const version = [file, ...later.filter((page) => !isSameFile(page, file))];
  return [
    ...held.filter((page) => !isLater(page)).map(asRemoved),
    ...later.filter((page) => isSameFile(page, file)).map(asDropped),
    ...version.map((page, index) => ({ ...page, expected, held: true as const, position: index + 1 })),
  ];
}

const isSameFile = (a: AcceptedFile, b: AcceptedFile): boolean => a.sha256 === b.sha256 && a.name === b.name;

type Placement = {
  readonly replaces?: string | undefined;
  /** The refused page whose place it takes. */
  readonly standsFor?: DossierFile | undefined;
};

/**
 * An upload replaces a page only on request, with two exceptions that lose nothing: the same file sent again, and a
 * generated document, which cannot be mixed with uploaded pages.
 */
function addPage(
  pages: readonly AcceptedFile[],
  file: AcceptedFile,
  { replaces, standsFor }: Placement = {},
): DossierFile[] {
  const replaced = pages.filter((page) => page.id === replaces || isSameFile(page, file) || page.confirmed);
  const occupant = replaced.find(({ id }) => id === replaces) ?? replaced[0];
  const place = occupant ? pages.indexOf(occupant) : findPlaceInSentOrder(pages, standsFor ?? file);

  const expected = findExpected(pages, file, replaced);
  const count = (page: AcceptedFile) =>
    expected !== undefined && (page === file || wasSentBefore(file, page.batch?.sentAt)) ? { ...page, expected } : page;
  const ordered = pages
    .toSpliced(place, 0, file)
    .filter((page) => !replaced.includes(page))
    .map(count);
  return [...replaced.map(asDropped), ...renumber(ordered, pages)];
}

/** Returns how many pages a file counts towards, or undefined if it changes no count. */
function findExpected(
  pages: readonly AcceptedFile[],
  file: AcceptedFile,
  replaced: readonly AcceptedFile[],
): number | undefined {
  const size = file.batch?.size ?? 1;
  const isOfFinishedBatch = size > 1 && pages.some((page) => isSameBatch(page, file) && !isCounted(page));
  const swapsFinishedPage = size === 1 && replaced.length > 0 && !replaced.some(isCounted);
  if (isOfFinishedBatch || swapsFinishedPage) return undefined;

  // A replaced page is among `pages`, so swapping the only one keeps the count.
  const expected = Math.max(size, ...pages.map((page) => page.expected ?? 0));
  return expected > 1 ? expected : undefined;
}

/** Removes one page. A removed page that stayed `held` would mean that its whole version was discarded. */
function asDropped(file: DossierFile): DossierFile {
  if (file.state === "refused") return asRemoved(file);
  const { held: _held, ...page } = file;
  return asRemoved(page);
}

/** Numbers pages from 1, and returns those that differ from the stored records. */
const renumber = (pages: readonly AcceptedFile[], stored: readonly AcceptedFile[]): AcceptedFile[] =>
  pages.flatMap((page, index) =>
    stored.includes(page) && page.position === index + 1 ? [] : [{ ...page, position: index + 1 }],
  );

/** Returns the records to write to remove a file. Its record stays, because earlier versions of a dossier show it. */
export const removePage = (files: readonly DossierFile[], file: DossierFile): DossierFile[] =>
  finishIfWhole(files, file.slot, [asDropped(file)]);

/** Returns the records to write so that a removed page stands where it stood. `copy` is its new record. */
export function restorePage(files: readonly DossierFile[], copy: AcceptedFile): DossierFile[] {
  const pages = pagesOf(files, copy.slot);
  const place = pages.filter(({ position = 0 }) => position < (copy.position ?? 0)).length;
  // Its document may have been called complete since.
  const page = pages.length === 0 || pages.some(isCounted) ? copy : asFinished(copy);
  return finishIfWhole(files, copy.slot, renumber(pages.toSpliced(place, 0, page), pages));
}

/**
 * Returns the records to write so that a file becomes page `to` (from 1); none if it already is, or if there is no such
 * page.
 */
export function movePage(files: readonly DossierFile[], file: DossierFile, to: number): AcceptedFile[] {
  const pages = pagesOf(files, file.slot);
  const page = pages.find(({ id }) => id === file.id);
  const occupant = pages[to - 1];
  if (!page || !occupant || page === occupant) return [];
  return renumber(pages.filter((other) => other !== page).toSpliced(to - 1, 0, page), pages);
}
