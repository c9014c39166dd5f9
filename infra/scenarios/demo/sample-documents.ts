import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PDFDocument } from "pdf-lib";
import * as z from "zod";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { isSlot, type Slot } from "#schemas/catalogue/documents/slots.ts";

/** A document ready to upload into one slot of a dossier. */
export type DossierFile = {
  readonly slot: Slot;
  readonly fileName: string;
  readonly mediaType: string;
  readonly bytes: Uint8Array;
};

/** Reads a demo nominee's sample documents for an award. Every page states that its figures are not real. */
export const readSampleDossier = (nominee: string, award: AwardCode): DossierFile[] =>
  readSampleDocuments(join(import.meta.dirname, "data/dossiers", award, nominee));

/** Reads the sample documents that a folder's `files.json` lists. */
const readSampleDocuments = (folder: string): DossierFile[] =>
  FileList.parse(JSON.parse(readFileSync(join(folder, "files.json"), "utf8"))).map(({ file, ...metadata }) => ({
    ...metadata,
    bytes: readFileSync(join(folder, file)),
  }));

const FileList = z.array(
  z.object({
    slot: z.custom<Slot>((slot) => typeof slot === "string" && isSlot(slot)),
    fileName: z.string(),
    mediaType: z.string(),
    file: z.string(),
  }),
);

/** Returns the sample documents that an award requires. All nominations of a simulated season use the same ones. */
export function requiredSampleDocuments(award: AwardCode): DossierFile[] {
  const required: readonly string[] = getAward(award).required;
  return readSampleDocuments(join(import.meta.dirname, "../season/data/papers")).filter(({ slot }) =>
    required.includes(slot),
  );
}

export const markAsCorrected = (file: DossierFile): Promise<DossierFile> =>
  markCopy(file, { printed: "DEMO - CORRECTED COPY", nameSuffix: "đã sửa" });

type CopyMark = { readonly printed: string; readonly nameSuffix: string };

/** Changes the PDF as well as its name, because the same file sent again is no change. */
export async function markCopy(file: DossierFile, { printed, nameSuffix }: CopyMark): Promise<DossierFile> {
  const document = await PDFDocument.load(file.bytes, { updateMetadata: false });
  document.getPage(0).drawText(printed, { x: 60, y: 20, size: 12 });
  const fileName = file.fileName.replace(".pdf", ` - ${nameSuffix}.pdf`);
  return { ...file, fileName, bytes: await document.save() };
}
