import { slotNames } from "../../schemas/catalogue/slots.ts";
import type { AcceptedFile, DossierFile, DossierVersion } from "../../schemas/dossier.ts";

/** The accepted files that a dossier holds now, in reading order: by slot, then page by page. */
export const currentFiles = (files: readonly DossierFile[]): AcceptedFile[] =>
  files
    .filter((file) => file.state === "accepted")
    .filter(({ removed }) => !removed)
    .toSorted(
      (a, b) =>
        slotNames.indexOf(a.slot) - slotNames.indexOf(b.slot) ||
        (a.position ?? 0) - (b.position ?? 0),
    );

/** The files of a submitted version in the order it was submitted, whatever was moved since. */
export const filesOfVersion = (
  { fileIds }: Pick<DossierVersion, "fileIds">,
  files: readonly DossierFile[],
): AcceptedFile[] => {
  const accepted = files.filter((file) => file.state === "accepted");
  return fileIds.flatMap((id) => accepted.find((file) => file.id === id) ?? []);
};
