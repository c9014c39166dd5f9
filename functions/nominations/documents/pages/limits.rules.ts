import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import {
  type AcceptedFile,
  type DossierFile,
  maxEvidenceFiles,
  maxFilesPerDocument,
  maxFilesPerDossier,
} from "#schemas/files/dossier.ts";
import { insertIntoSlot } from "./pages.rules.ts";
import { applyChanges, heldPagesOf, pagesOf } from "./unfinished.rules.ts";

/** Returns the maximum number of files in a document slot. */
export const maxFilesInSlot = (slot: Slot): number => (slot === "evidence" ? maxEvidenceFiles : maxFilesPerDocument);

/** Either the old pages or the held ones will stay, so a slot needs room for the larger version. */
const countInSlot = (files: readonly DossierFile[], slot: Slot): number =>
  Math.max(pagesOf(files, slot).length, heldPagesOf(files, slot).length);

export const countInDossier = (files: readonly DossierFile[]): number =>
  [...new Set(files.map(({ slot }) => slot))].reduce((sum, slot) => sum + countInSlot(files, slot), 0);

/** Returns how many more files a slot accepts, counting those named by `replaces` as removed. */
export function remainingSlotCapacity(files: readonly DossierFile[], slot: Slot, replaces?: string): number {
  const elsewhere = countInDossier(files) - countInSlot(files, slot);
  const room = Math.min(maxFilesInSlot(slot), maxFilesPerDossier - elsewhere);
  if (replaces === "all") return room;

  const [pages, held] = [pagesOf(files, slot), heldPagesOf(files, slot)];
  if (replaces === undefined && held.length > 0) return room - held.length;
  return room - pages.filter(({ id }) => id !== replaces).length;
}

/** Returns the refusal reason if a file would exceed the slot's or the dossier's limit. */
export function exceededFileLimit(
  files: readonly DossierFile[],
  file: AcceptedFile,
  replaces?: string,
): "dossier-full" | "too-many-files" | undefined {
  const after = applyChanges(files, insertIntoSlot(files, file, replaces));
  const count = countInSlot(after, file.slot);
  if (count <= countInSlot(files, file.slot)) return undefined;
  if (count > maxFilesInSlot(file.slot)) return "too-many-files";
  return countInDossier(after) > maxFilesPerDossier ? "dossier-full" : undefined;
}
