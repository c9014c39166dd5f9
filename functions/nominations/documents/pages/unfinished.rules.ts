/*
 * A document is unfinished while files of a batch are missing. The pages that count towards it carry `expected`. If it
 * replaces another document they are also `held`, and the old pages stay in the dossier.
 */

import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { currentFiles } from "../file-order.rules.ts";
import { isEarlier, isSameBatch } from "./batches.rules.ts";

export type UnfinishedPaper = {
  readonly slot: Slot;
  readonly arrived: readonly AcceptedFile[];
  readonly missing: number;
  /** The pages that stay until this replacement is whole. Empty if it replaces none. */
  readonly old: readonly AcceptedFile[];
};

export const pagesOf = (files: readonly DossierFile[], slot: Slot): AcceptedFile[] =>
  currentFiles(files).filter((file) => file.slot === slot);

export const heldPagesOf = (files: readonly DossierFile[], slot: Slot): AcceptedFile[] =>
  files
    .filter((file) => file.state === "accepted")
    .filter((file) => file.slot === slot && file.held && !file.removed)
    .toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0));

export const isCounted = ({ expected }: AcceptedFile): boolean => expected !== undefined;

/** Nobody reads the photos, so any page that was sent after a batch stands for one that it lacks. */
export function countMissing(pages: readonly AcceptedFile[]): number {
  const counted = pages.filter(isCounted);
  const lacking = counted.flatMap((page) => {
    const siblings = counted.filter((other) => isSameBatch(other, page));
    const since = counted.filter((other) => siblings.some((one) => isSameBatch(other, one) || !isEarlier(other, one)));
    return [(page.expected ?? 0) - counted.length, (page.batch?.size ?? 0) - since.length];
  });
  return Math.max(0, ...lacking);
}

export function findUnfinishedPaper(files: readonly DossierFile[], slot: Slot): UnfinishedPaper | undefined {
  const [pages, held] = [pagesOf(files, slot), heldPagesOf(files, slot)];
  const arrived = held.length > 0 ? held : pages.filter(isCounted);
  if (arrived.length === 0) return undefined;
  return { slot, arrived, missing: countMissing(arrived), old: held.length > 0 ? pages : [] };
}

export const listUnfinishedPapers = (files: readonly DossierFile[]): UnfinishedPaper[] =>
  [...new Set(files.map(({ slot }) => slot))].flatMap((slot) => findUnfinishedPaper(files, slot) ?? []);

export const asRemoved = (file: DossierFile): DossierFile => ({ ...file, removed: true });

export const asFinished = ({ expected: _expected, held: _held, ...page }: AcceptedFile): AcceptedFile => page;

/** Returns the records to write so that the pages that arrived are the document. */
export const finishPaper = ({ arrived, old }: UnfinishedPaper): DossierFile[] => [
  ...old.map(asRemoved),
  ...arrived.map(asFinished),
];

/** Returns the files as they are once the changed records are written. */
export const applyChanges = (files: readonly DossierFile[], changed: readonly DossierFile[]): DossierFile[] => [
  ...new Map([...files, ...changed].map((file) => [file.id, file])).values(),
];

/** Adds to a slot's changes those that finish its document, if no file is missing any more. One write holds them all. */
export function finishIfWhole(
  files: readonly DossierFile[],
  slot: Slot,
  changed: readonly DossierFile[],
): DossierFile[] {
  const after = applyChanges(files, changed);
  const paper = findUnfinishedPaper(after, slot);
  if (paper?.missing === 0) return applyChanges(changed, finishPaper(paper));

  // The old version may have become whole behind its replacement.
  const pages = pagesOf(after, slot);
  return applyChanges(changed, countMissing(pages) === 0 ? pages.filter(isCounted).map(asFinished) : []);
}
