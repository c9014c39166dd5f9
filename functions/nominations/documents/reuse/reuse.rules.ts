/*
 * One letter and one set of minutes often name all of a unit's nominees. A dossier can therefore borrow them from one
 * that the unit has submitted, as file records of its own that point to the same scanned bytes.
 */

import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import { type AcceptedFile, type DossierFile, maxFilesPerDossier } from "#schemas/files/dossier.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { ReturnedPaper, ReusableSlot } from "#schemas/nominations/returned-paper.ts";
import type { Instant } from "#schemas/primitives.ts";
import { buildSlotEntries } from "../../dossier/checklist.rules.ts";
import { currentFiles } from "../file-order.rules.ts";
import { type NominationFilesUpdate, toFileEvent, type UnrecordedUpload } from "../files.rules.ts";
import { insertIntoSlot } from "../pages/pages.rules.ts";
import { findReturnedPaper } from "./returned-papers.rules.ts";

/** `files` includes the refused and removed ones. */
type Dossier = { readonly nomination: Nomination; readonly files: readonly DossierFile[] };

export type Borrower = Dossier & {
  readonly pending: readonly UnrecordedUpload[];
  /** Those of its unit and season. */
  readonly returned: readonly ReturnedPaper[];
};

export type ReuseOffer = {
  readonly slot: ReusableSlot;
  readonly lender: Pick<Nomination, "id" | "nominee">;
  /** The whole paper, in reading order. */
  readonly files: readonly AcceptedFile[];
};

/** Whether the award takes the paper, and nothing has been sent or is awaited for it. */
export function lacksPaper({ nomination, files, pending }: Borrower, slot: ReusableSlot): boolean {
  const entry = buildSlotEntries(nomination, files).find((one) => one.slot === slot);
  const isBeingChecked = pending.some((upload) => upload.slot === slot);
  return entry !== undefined && !entry.filled && !entry.unfinished && entry.state !== "asked" && !isBeingChecked;
}

/** Returns the paper that a dossier may borrow from another. The page's button and its request both depend on this. */
export function findReuseOffer(borrower: Borrower, lender: Dossier, slot: ReusableSlot): ReuseOffer | undefined {
  if (!lacksPaper(borrower, slot) || !mayLend(lender.nomination, borrower.nomination)) return undefined;
  if (findReturnedPaper(borrower.returned, lender.files, slot)) return undefined;

  const files = currentFiles(lender.files).filter((file) => file.slot === slot);
  // A generated letter names only its own nominee.
  const isUpload = files.length > 0 && files.every(({ confirmed }) => confirmed === undefined);
  const wasRemoved = files.some(({ id }) => borrower.files.some((own) => own.id === id));
  const fits = currentFiles(borrower.files).length + borrower.pending.length + files.length <= maxFilesPerDossier;
  return isUpload && !wasRemoved && fits ? { slot, lender: lender.nomination, files } : undefined;
}

/** A returned dossier does not lend, because its papers may be what is wrong with it. */
const mayLend = ({ state, ownerId, seasonId }: Nomination, borrower: Nomination): boolean =>
  state === "in-stage" && ownerId === borrower.ownerId && seasonId === borrower.seasonId;

/** Identifies the paper that a form offered. The lender may have been corrected since. */
export const identifyPaper = (files: readonly DossierFile[], slot: Slot): string =>
  currentFiles(files)
    .filter((file) => file.slot === slot)
    .map(({ id }) => id)
    .join(" ");

/** Builds the update that copies an offered paper into a dossier. */
export function copyPaper(
  { nomination, files: ownFiles }: Dossier,
  offer: ReuseOffer,
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
): NominationFilesUpdate {
  // `batch` holds the time of the upload, by which the copy would count as sent before a deadline.
  const copies = offer.files.map(({ batch: _batch, ...file }, index): DossierFile => ({
    ...file,
    nominationId: nomination.id,
    receivedAt: at,
    position: index + 1,
  }));
  return {
    after: { ...nomination, updatedAt: at },
    // Like an upload, the first page clears the slot's refusals.
    files: copies.flatMap((copy, index) => (index === 0 ? insertIntoSlot(ownFiles, copy) : [copy])),
    events: copies.map((copy) => ({ ...toFileEvent(copy), at, actor })),
  };
}
