import { sanitiseFileName, fileNameForType, isNamedAsType } from "#functions/platform/pure/files/file-name.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { UploadedFile } from "#functions/ports/files.ts";
import { type AcceptedFile, FileType, maxDossierFileBytes } from "#schemas/files/dossier.ts";
import { mediaTypes } from "#schemas/files/inspection.ts";
import type { Id } from "#schemas/primitives.ts";
import { countingTries } from "./pending/count-tries.ts";

/** Why an upload was refused without being read. Its name and true size are then unknown. */
export type EarlyRefusalReason = "too-large" | "malware" | "not-scanned";

type NameAndSize = { readonly name: string; readonly size: number };

/** The result of inspecting an upload: accepted and stored as a fixed object version, or refused with a reason. */
export type InspectedUpload =
  | (NameAndSize & { readonly state: "accepted" } & Pick<
        AcceptedFile,
        "type" | "mediaType" | "sha256" | "pages" | "key" | "versionId" | "thumbnail" | "copyFacts"
      >)
  | (NameAndSize & {
      readonly state: "refused";
      readonly reason: string;
      readonly details: string[];
    });

/** Checks a PDF that has passed the inspection. Returns a reason to refuse it, or what to store with it. */
export type PdfCheck = (pdf: Uint8Array) => Promise<{ readonly reason?: string } & Pick<AcceptedFile, "copyFacts">>;

/** Inspects an upload's content and, if it passes, stores exactly the bytes that were inspected. */
export async function inspectAndStoreUpload(
  deps: Pick<Deps, "files" | "inspector" | "uploadInbox">,
  ownerId: Id,
  fileId: Id,
  uploaded: UploadedFile | EarlyRefusalReason,
  checkPdf?: PdfCheck,
): Promise<InspectedUpload> {
  if (typeof uploaded !== "object") {
    const name = sanitiseFileName("");
    return { name, size: maxDossierFileBytes, state: "refused", reason: uploaded, details: [] };
  }

  const { bytes } = uploaded;
  const nameAndSize = { name: sanitiseFileName(uploaded.name), size: bytes.length };
  const inspection = await countingTries(deps, fileId, () => inspectContent(deps, uploaded, checkPdf));
  if (inspection === "given-up") return { ...nameAndSize, state: "refused", reason: "interrupted", details: [] };
  if (inspection.outcome === "refused") {
    const { reason, details = [] } = inspection;
    return { ...nameAndSize, state: "refused", reason, details };
  }

  const { type, mediaType, sha256, pages, thumbnail, copyFacts } = inspection;
  const stored = await deps.files.save(ownerId, fileId, bytes, mediaType);
  const name = fileNameForType(uploaded.name, type);
  return {
    ...nameAndSize,
    name,
    state: "accepted",
    type,
    mediaType,
    sha256,
    pages,
    ...(thumbnail && { thumbnail }),
    ...(copyFacts && { copyFacts }),
    ...stored,
  };
}

async function inspectContent({ inspector }: Pick<Deps, "inspector">, uploaded: UploadedFile, checkPdf?: PdfCheck) {
  const { bytes } = uploaded;
  const inspection = await inspector({ bytes, declaredType: findDeclaredType(uploaded) });
  if (inspection.outcome === "refused") return inspection;

  const { reason, copyFacts } = checkPdf && inspection.type === "pdf" ? await checkPdf(bytes) : {};
  return reason === undefined ? { ...inspection, copyFacts } : { outcome: "refused" as const, reason, details: [] };
}

/** S3 keeps no media type of a form's file, so only its name says what the sender took it for. */
function findDeclaredType({ name, declaredType }: UploadedFile): string {
  const type = FileType.options.find((one) => isNamedAsType(name, one));
  return type === undefined ? declaredType : mediaTypes[type];
}
