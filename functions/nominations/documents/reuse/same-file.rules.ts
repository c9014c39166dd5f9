import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { currentFiles } from "../file-order.rules.ts";
import { isWholeScan } from "../whole-scan.rules.ts";

/**
 * Groups the papers for which one file was uploaded. It may be a mistake, or one scan that holds them all, and only a
 * person can tell. Evidence may repeat a paper, and a paper dossier's scan is meant to hold them all.
 */
export function groupPapersOfOneFile(files: readonly DossierFile[]): Slot[][] {
  const current = currentFiles(files);
  const isInWholeScan = ({ sha256 }: AcceptedFile) => current.some((one) => isWholeScan(one) && one.sha256 === sha256);
  const uploads = current.filter((file) => file.slot !== "evidence" && !isInWholeScan(file) && !isBorrowed(file));

  const groups = [...Map.groupBy(uploads, ({ sha256 }) => sha256).values()]
    .map((copies) => [...new Set(copies.map(({ slot }) => slot))])
    .filter((slots) => slots.length > 1);
  // Several photos may each stand for the same papers.
  return [...new Map(groups.map((slots) => [slots.join(), slots])).values()];
}

/** A copy from another dossier or from a people list keeps the key under which its lender stored the bytes. */
export const isBorrowed = ({ key, nominationId }: AcceptedFile): boolean => !key.split("/").includes(nominationId);
