import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import { type DossierFile, isWord } from "#schemas/files/dossier.ts";
import type { Language } from "#schemas/primitives.ts";
import { currentFiles } from "./file-order.rules.ts";

/** A Word file shows no signature, so it stands for no paper. */
export const isWholeScan = (file: DossierFile): boolean =>
  file.slot === "whole-dossier" && file.state === "accepted" && !isWord(file);

/** Whether one scan stands for all the papers that a dossier requires. */
export const hasWholeScan = (files: readonly DossierFile[]): boolean => currentFiles(files).some(isWholeScan);

/** Names the papers that such a scan must hold. Points on a scale are typed instead of scanned. */
export const nameScannedPapers = (award: AwardCode, isScoredByScale: boolean, language: Language): string =>
  getAward(award)
    .required.filter((slot) => !(isScoredByScale && slot === "score-sheet"))
    .map((slot) => slots[slot][language])
    .join("; ");
