/* The two ends of an unfinished version: its pages enter the paper, or it is dropped. */

import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { findPlaceInSentOrder, isSameBatch, isSameFile, wasChosenBefore, wasSentAfterChoice } from "./batches.rules.ts";
import { asRemoved, hasPage, listHeldVersions, pagesOf, type UnfinishedPaper } from "./unfinished.rules.ts";

/** Returns the records to write when she says that the pages that arrived are all. */
export const acceptVersion = (files: readonly DossierFile[], version: UnfinishedPaper): DossierFile[] => [
  ...clearRefusalsOf(files, version),
  ...finishVersion(files, version),
];

/** Returns the records to write so that the paper stays as it was before this version. */
export const dropVersion = (files: readonly DossierFile[], version: UnfinishedPaper): DossierFile[] => [
  ...clearRefusalsOf(files, version),
  ...version.arrived.map(asRemoved),
  ...discardEarlierVersions(files, version),
];

const clearRefusalsOf = (files: readonly DossierFile[], { arrived }: UnfinishedPaper): DossierFile[] =>
  files
    .filter((file) => file.state === "refused" && !file.removed && arrived.some((page) => isSameBatch(page, file)))
    .map(asRemoved);

/**
 * Returns the records to write so that a version's pages enter the paper. Besides the pages that it names, it replaces
 * two kinds that lose nothing: the same file, and a generated document, which cannot be mixed with uploaded pages.
 */
export function finishVersion(files: readonly DossierFile[], version: UnfinishedPaper): DossierFile[] {
  const { slot, arrived, old } = version;
  const pages = pagesOf(files, slot).filter((page) => !hasPage(version, page));
  const leaving = pages.filter(
    (page) => old.includes(page) || page.confirmed !== undefined || arrived.some((one) => isSameFile(one, page)),
  );
  const kept = pages.filter((page) => !leaving.includes(page));

  const occupant = findOccupant(pages, version);
  const place = occupant
    ? kept.filter((page) => pages.indexOf(page) < pages.indexOf(occupant)).length
    : findPlaceInSentOrder(kept, arrived[0], files);
  return [
    ...leaving.map(asRemoved),
    ...listLostSwaps(files, version),
    ...discardEarlierVersions(files, version),
    ...renumber(kept.toSpliced(place, 0, ...arrived.map(asFinished)), pages),
  ];
}

/** Finds the page whose place a version takes: the one that it names, or the one that is sent again by itself. */
function findOccupant(pages: readonly AcceptedFile[], { arrived, old, replacesAll }: UnfinishedPaper) {
  if (replacesAll) return undefined;
  return old[0] ?? pages.find((page) => arrived.every((one) => isSameFile(one, page)));
}

const discardEarlierVersions = (files: readonly DossierFile[], version: UnfinishedPaper): DossierFile[] =>
  listHeldVersions(files, version.slot)
    .filter(({ arrived: [first] }) => version.replacesAll && !hasPage(version, first))
    .filter(({ arrived: [first] }) => !wasChosenBefore(files, version.arrived[0], first))
    .flatMap(({ arrived }) => arrived.map(asRemoved));

/**
 * Another tab can replace an old page after this version was begun, and be checked first. That page was shown as
 * accepted, so a refusal tells her that it has left. Its own record is hashed, and cannot become that refusal.
 */
function listLostSwaps(files: readonly DossierFile[], { arrived, old, replacesAll }: UnfinishedPaper): DossierFile[] {
  const receivedAt = arrived.reduce((latest, page) => (page.receivedAt > latest ? page.receivedAt : latest), "");
  return old
    .filter((page) => replacesAll && page.batch?.replaces !== undefined && wasSentAfterChoice(files, page, arrived[0]))
    .map(({ id, nominationId, slot, name, size }) => ({
      id: `f-${id.slice(2).replaceAll(/[0-9a-f]/gu, (digit) => (15 - Number.parseInt(digit, 16)).toString(16))}`,
      nominationId,
      slot,
      name,
      size,
      receivedAt,
      removed: false,
      state: "refused",
      reason: "discarded-version",
      details: [],
    }));
}

const asFinished = ({ expected: _expected, held: _held, ...page }: AcceptedFile): AcceptedFile => page;

/** Numbers pages from 1, and returns those that differ from the stored records. */
export const renumber = (pages: readonly AcceptedFile[], stored: readonly AcceptedFile[]): AcceptedFile[] =>
  pages.flatMap((page, index) =>
    stored.includes(page) && page.position === index + 1 ? [] : [{ ...page, position: index + 1 }],
  );
