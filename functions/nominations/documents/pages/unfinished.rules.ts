/*
 * Files that were chosen together are `held` outside their paper until all are accepted, whether they add or replace.
 * Meanwhile they are an unfinished version, whose gaps take the missing files.
 */

import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import type { Id } from "#schemas/primitives.ts";
import { currentFiles } from "../file-order.rules.ts";
import { findChoiceTime, isSameBatch, wasChosenBefore } from "./batches.rules.ts";

/** A run of missing or refused files, by their indexes in a batch of `size`. */
export type Gap = { readonly batchId: Id; readonly size: number; readonly first: number; readonly last: number };

export type UnfinishedPaper = {
  readonly slot: Slot;
  readonly arrived: readonly [AcceptedFile, ...AcceptedFile[]];
  readonly missing: number;
  /** Empty if it mixes batches, because nothing then says where the missing files belong. */
  readonly gaps: readonly Gap[];
  readonly replacesAll: boolean;
  /** The pages that stay until it is whole. Empty if it replaces none. */
  readonly old: readonly AcceptedFile[];
};

export const pagesOf = (files: readonly DossierFile[], slot: Slot): AcceptedFile[] =>
  currentFiles(files.filter((file) => file.slot === slot));

/** Data format 20 marks an unfinished addition with `expected` alone. A held page that is removed was never a page. */
export const isHeld = ({ held, expected }: AcceptedFile): boolean => held === true || expected !== undefined;

/** Lists every version that a slot holds, the latest first. */
export function listHeldVersions(files: readonly DossierFile[], slot: Slot): UnfinishedPaper[] {
  const held = files
    .filter((file) => file.state === "accepted")
    .filter((file) => file.slot === slot && isHeld(file) && !file.removed);
  const startOf = ({ arrived }: UnfinishedPaper) => findChoiceTime(files, arrived[0]) ?? "";
  return [...Map.groupBy(held, (page) => nameVersion(held, page)).values()]
    .flatMap((pages) => describeVersion(files, pages) ?? [])
    .toReversed()
    .toSorted((a, b) => startOf(b).localeCompare(startOf(a)));
}

/** Data format 20 kept one replacement and one addition, and counted any later batch towards them. */
function nameVersion(held: readonly AcceptedFile[], page: AcceptedFile): string | undefined {
  const counted = [page, ...held.filter((other) => isSameBatch(other, page))].find(({ expected }) => expected);
  if (!counted) return page.batch?.formId;
  return counted.held ? "replacement" : "addition";
}

/** Describes the version that some pages of one slot make. */
export function describeVersion(
  files: readonly DossierFile[],
  pages: readonly AcceptedFile[],
): UnfinishedPaper | undefined {
  const gaps = findGaps(pages);
  const rank = ({ batch, position = 0 }: AcceptedFile) => (gaps ? (batch?.index ?? 0) : position);
  const [first, ...others] = pages.toSorted((a, b) => rank(a) - rank(b));
  if (!first) return undefined;

  const missing = gaps
    ? gaps.reduce((sum, gap) => sum + gap.last - gap.first + 1, 0)
    : Math.max(1, ...pages.map(({ expected = 0 }) => expected - pages.length));
  const replacesAll = pages.some(({ batch, held, expected }) => batch?.replacesAll ?? (held && expected));
  const isReplaced = (page: AcceptedFile) =>
    replacesAll ? !isSameBatch(page, first) && !wasChosenBefore(files, first, page) : page.id === first.batch?.replaces;
  const old = pagesOf(files, first.slot).filter((page) => !pages.includes(page) && isReplaced(page));
  return { slot: first.slot, arrived: [first, ...others], missing, gaps: gaps ?? [], replacesAll, old };
}

/** Returns undefined for a version of data format 20 that is not simply a part of one batch. */
function findGaps(pages: readonly AcceptedFile[]): Gap[] | undefined {
  const { formId: batchId, size } = pages[0]?.batch ?? {};
  const isOneBatch = pages.every(({ batch, expected }) => batch?.formId === batchId && (expected ?? size) === size);
  if (!isOneBatch) return undefined;
  if (batchId === undefined || size === undefined) return [];

  const isMissing = (index: number) => index >= 0 && index < size && !pages.some(({ batch }) => batch?.index === index);
  const missing = Array.from({ length: size }, (_, index) => index).filter(isMissing);
  const lasts = missing.filter((index) => !isMissing(index + 1));
  return missing
    .filter((index) => !isMissing(index - 1))
    .map((first, run) => ({ batchId, size, first, last: lasts[run] ?? first }));
}

/**
 * Splits versions after the latest replacement, which discards those before it. They keep their records until it ends,
 * because the checks of their other files may only be slow, and would then make the version that she can return to.
 */
export function splitAtReplacement(versions: readonly UnfinishedPaper[]) {
  const end = versions.findIndex(({ replacesAll }) => replacesAll) + 1 || versions.length;
  return { open: versions.slice(0, end), discarded: versions.slice(end) };
}

/** Returns the version that a row shows. Two tabs can leave a second, which follows once this one has ended. */
export const findUnfinishedPaper = (files: readonly DossierFile[], slot: Slot): UnfinishedPaper | undefined =>
  listHeldVersions(files, slot)[0];

export const listUnfinishedPapers = (files: readonly DossierFile[]): UnfinishedPaper[] =>
  [...new Set(files.map(({ slot }) => slot))].flatMap((slot) => findUnfinishedPaper(files, slot) ?? []);

export const hasPage = ({ arrived }: UnfinishedPaper, { id }: DossierFile): boolean =>
  arrived.some((page) => page.id === id);

export const asRemoved = (file: DossierFile): DossierFile => ({ ...file, removed: true });

/** Returns the files as they are once the changed records are written. */
export const applyChanges = (files: readonly DossierFile[], changed: readonly DossierFile[]): DossierFile[] => [
  ...new Map([...files, ...changed].map((file) => [file.id, file])).values(),
];
