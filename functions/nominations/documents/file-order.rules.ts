import { slotNames } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "#schemas/files/dossier.ts";

/** Returns a dossier's files in reading order: by slot, then by page. Refused, removed and held ones are not in it. */
export const currentFiles = (files: readonly DossierFile[]): AcceptedFile[] =>
  files
    .filter((file) => file.state === "accepted")
    .filter(({ removed, held }) => !removed && !held)
    .toSorted((a, b) => slotNames.indexOf(a.slot) - slotNames.indexOf(b.slot) || (a.position ?? 0) - (b.position ?? 0));

/** Returns the files of a submitted version in their submitted order, ignoring later moves. */
export function filesOfVersion(
  { fileIds }: Pick<DossierVersion, "fileIds">,
  files: readonly DossierFile[],
): AcceptedFile[] {
  const accepted = files.filter((file) => file.state === "accepted");
  return fileIds.flatMap((id) => accepted.find((file) => file.id === id) ?? []);
}
