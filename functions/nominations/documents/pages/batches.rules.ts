/*
 * A batch is the files that were chosen together. Each travels by itself, so any may be missing, come twice, or come
 * after a later batch. Their checks end in any order too.
 */

import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import type { Instant } from "#schemas/primitives.ts";
import { addSeconds } from "#schemas/values/dates.ts";

type Batch = NonNullable<DossierFile["batch"]>;

export const isSameBatch = (a: DossierFile, b: DossierFile): boolean =>
  a.batch !== undefined && a.batch.formId === b.batch?.formId;

type Sent = { readonly batch?: Pick<Batch, "sentAt"> | undefined };

/** `sentAt` is cut to the second, so the rest of that second does not count as later. */
export const wasSentBefore = ({ batch }: Sent, at: Instant | undefined): boolean =>
  batch?.sentAt !== undefined && at !== undefined && addSeconds(batch.sentAt, 1) <= at;

/** Within one second, the order of the checks decides. */
export const isEarlier = (a: DossierFile, b: DossierFile): boolean =>
  wasSentBefore(a, b.batch?.sentAt) || (!wasSentBefore(b, a.batch?.sentAt) && a.receivedAt < b.receivedAt);

/** Returns the index at which a checked file stands among the pages as they were sent. */
export function findPlaceInSentOrder(pages: readonly DossierFile[], file: DossierFile): number {
  const indexOf = ({ batch }: DossierFile) => batch?.index ?? 0;
  const next = pages.findIndex((page) => isSameBatch(page, file) && indexOf(page) > indexOf(file));
  if (next >= 0) return next;

  const previous = pages.findLastIndex((page) => isSameBatch(page, file) && indexOf(page) < indexOf(file));
  if (previous >= 0) return previous + 1;
  return pages.findLastIndex((page) => !wasSentBefore(file, page.batch?.sentAt)) + 1;
}

/** Whether another attempt to send this very upload has been recorded, even if it was removed since. */
export const isRepeatedUpload = (files: readonly Pick<DossierFile, "batch">[], upload: Batch): boolean =>
  upload.size !== undefined &&
  files.some(({ batch }) => batch?.formId === upload.formId && batch.index === upload.index);

/** Whether its sender gave an upload up, and chose this file instead. */
export const abandonsUpload = ({ batch }: DossierFile, { formId, index }: Batch): boolean =>
  batch?.abandons === `${formId}.${index}`;

/** Whether a file came too late to be a page: it is a second copy, or its sender has moved on from it. */
export function isObsolete(files: readonly DossierFile[], file: DossierFile): boolean {
  const { batch } = file;
  if (batch?.size === undefined || isDiscardNotice(file)) return false;

  const inSlot = files.filter(({ slot }) => slot === file.slot);
  return wasAbandoned(inSlot, file) || isRepeatedUpload(inSlot, batch) || isOfDiscardedVersion(inSlot, file);
}

/**
 * Whether a page of a discarded version must be refused instead of dropped, because its sender may take that version
 * for saved: she retried in another tab. One refusal speaks for its whole batch.
 */
export function needsDiscardNotice(files: readonly DossierFile[], file: DossierFile): boolean {
  const inSlot = files.filter(({ slot }) => slot === file.slot);
  const hasSentOther = inSlot.some((other) => !isSameBatch(other, file) && wasSentBefore(file, other.batch?.sentAt));
  const isTold = inSlot.some((other) => isSameBatch(other, file) && isDiscardNotice(other) && !other.removed);
  if (hasSentOther || isTold || wasAbandoned(inSlot, file)) return false;

  return isOfDiscardedVersion(inSlot, file);
}

export const discardedVersionReason = "discarded-version";

const isDiscardNotice = (file: DossierFile): boolean =>
  file.state === "refused" && file.reason === discardedVersionReason;

const wasAbandoned = (inSlot: readonly DossierFile[], file: DossierFile): boolean =>
  inSlot.some((other) => file.batch !== undefined && abandonsUpload(other, file.batch) && isEarlier(other, file));

function isOfDiscardedVersion(inSlot: readonly DossierFile[], file: DossierFile): boolean {
  if (file.state === "refused" || file.batch?.size === undefined) return false;

  const accepted = inSlot.filter((other) => other.state === "accepted");
  const siblings = accepted.filter((other) => isSameBatch(other, file));
  if (siblings.some(({ held, removed }) => held && removed)) return true;
  if (siblings.some(({ removed }) => !removed)) return false;

  // While a replacement is held, it supersedes only another one: the old version may yet be kept.
  const supersedes = ({ batch, held, removed }: AcceptedFile) =>
    batch?.replacesAll && (!held || (!removed && file.batch?.replacesAll));
  const replacements = accepted.filter((other) => supersedes(other) && !isSameBatch(other, file));
  return replacements.some(
    (other) =>
      [file, ...siblings].some((page) => isEarlier(page, other)) &&
      (siblings.length > 0 || !mayComplete(other, file, file.batch?.size)),
  );
}

/**
 * Whether a file may be one that is missing beside `page`, although it was sent to replace the whole document. A
 * smaller batch of the same kind is taken for that, because otherwise it would start a shorter version.
 */
export function mayComplete(file: AcceptedFile, page: AcceptedFile, expected = 1): boolean {
  const isPhoto = ({ mediaType }: AcceptedFile) => mediaType.startsWith("image/");
  return (file.batch?.size ?? expected) < expected && isPhoto(file) === isPhoto(page);
}
