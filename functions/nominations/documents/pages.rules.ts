import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import {
  type AcceptedFile,
  type DossierFile,
  maxFilesPerDocument,
  maxFilesPerDossier,
  maxEvidenceFiles,
} from "#schemas/files/dossier.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { currentFiles } from "./file-order.rules.ts";

/** Returns the maximum number of files in a document slot. */
export const maxFilesInSlot = (slot: Slot): number => (slot === "evidence" ? maxEvidenceFiles : maxFilesPerDocument);

const pagesOf = (files: readonly DossierFile[], slot: Slot): AcceptedFile[] =>
  currentFiles(files).filter((file) => file.slot === slot);

/** Returns how many more files a slot accepts, counting those named by `replaces` as removed. */
export function remainingSlotCapacity(files: readonly DossierFile[], slot: Slot, replaces?: string): number {
  const pages = pagesOf(files, slot);
  const replacedCount = pages.filter(({ id }) => replaces === "all" || replaces === id).length;
  const free = Math.min(maxFilesInSlot(slot) - pages.length, maxFilesPerDossier - currentFiles(files).length);
  return free + replacedCount;
}

/** Returns the refusal reason if a file would exceed the slot's or the dossier's limit. */
export function exceededFileLimit(
  files: readonly DossierFile[],
  file: AcceptedFile,
  replaces?: string,
): "dossier-full" | "too-many-files" | undefined {
  const pages = pagesOf(files, file.slot);
  if (pages.some((page) => isReplacedBy(page, file, replaces))) return undefined;
  if (pages.length >= maxFilesInSlot(file.slot)) return "too-many-files";
  return currentFiles(files).length >= maxFilesPerDossier ? "dossier-full" : undefined;
}

const isSameBatch = (a: DossierFile, b: DossierFile): boolean =>
  a.batch !== undefined && a.batch.formId === b.batch?.formId;

/** `sentAt` is cut to the second, so the rest of that second does not count as later. */
export const wasSentBefore = ({ batch }: DossierFile, at: Instant | undefined): boolean =>
  batch?.sentAt !== undefined && at !== undefined && addSeconds(batch.sentAt, 1) <= at;

/**
 * An upload replaces a page only on request, with two exceptions that lose nothing: the same file sent again, and a
 * generated document, which cannot be mixed with uploaded pages.
 */
const isReplacedBy = (page: AcceptedFile, file: AcceptedFile, replaces?: string): boolean =>
  replaces === page.id ||
  (replaces === "all" && !isSameBatch(page, file) && !wasSentBefore(file, page.batch?.sentAt)) ||
  (page.sha256 === file.sha256 && page.name === file.name) ||
  page.confirmed !== undefined;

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

/** Numbers pages from 1 and returns those whose record changes. */
const renumber = (pages: readonly AcceptedFile[], added?: AcceptedFile): AcceptedFile[] =>
  pages.flatMap((page, index) =>
    page !== added && page.position === index + 1 ? [] : [{ ...page, position: index + 1 }],
  );

function insertionIndex(pages: readonly AcceptedFile[], file: AcceptedFile, replaces?: string): number {
  const candidates = [
    pages.findIndex(({ id }) => id === replaces),
    replaces === "all" ? -1 : pages.findIndex((page) => isReplacedBy(page, file)),
  ];
  return candidates.find((index) => index >= 0) ?? findPlaceInSentOrder(pages, file);
}

/** Files are checked in any order. Returns the index at which a checked file stands among the pages as they were sent. */
export function findPlaceInSentOrder(pages: readonly DossierFile[], file: DossierFile): number {
  const nextOfBatch = pages.findIndex(
    (page) => isSameBatch(page, file) && (page.batch?.index ?? 0) > (file.batch?.index ?? 0),
  );
  if (nextOfBatch >= 0) return nextOfBatch;
  return pages.findLastIndex((page) => !wasSentBefore(file, page.batch?.sentAt)) + 1;
}

/**
 * Returns the records to write when a checked file enters its slot. It becomes the last page, unless it replaces one or
 * a page that was sent later was checked first. A refused file replaces no page.
 */
export function insertIntoSlot(files: readonly DossierFile[], file: DossierFile, replaces?: string): DossierFile[] {
  const cleared = files.filter((older) => clearsRefusal(file, older)).map(asRemoved);
  if (file.state === "refused") return [...cleared, file];
  const pages = pagesOf(files, file.slot);
  const replaced = pages.filter((page) => isReplacedBy(page, file, replaces));
  const ordered = pages
    .toSpliced(insertionIndex(pages, file, replaces), 0, file)
    .filter((page) => !replaced.includes(page));
  return [...cleared, ...replaced.map(asRemoved), ...renumber(ordered, file)];
}

const asRemoved = (file: DossierFile): DossierFile => ({ ...file, removed: true });

/**
 * Returns the records to write so that a file becomes page `to` (from 1); none if it already is, or if there is no such
 * page.
 */
export function movePage(files: readonly DossierFile[], file: DossierFile, to: number): AcceptedFile[] {
  const pages = pagesOf(files, file.slot);
  const page = pages.find(({ id }) => id === file.id);
  const occupant = pages[to - 1];
  if (!page || !occupant || page === occupant) return [];
  return renumber(pages.filter((other) => other !== page).toSpliced(to - 1, 0, page));
}
