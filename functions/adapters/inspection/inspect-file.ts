import { createHash } from "node:crypto";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { FileType } from "#schemas/files/dossier.ts";
import { type FileInspection, mediaTypes } from "#schemas/files/inspection.ts";
import { compoundFileSignature } from "./doc/compound-file.ts";
import { inspectDoc } from "./doc/inspect-doc.ts";
import { inspectHeic } from "./inspect-heic.ts";
import { inspectJpeg, inspectPng } from "./inspect-picture.ts";
import { inspectWebp } from "./inspect-webp.ts";
import { inspectWord } from "./inspect-word.ts";
import {
  type InspectionBudget,
  type InspectionLimits,
  createInspectionBudget,
  defaultInspectionLimits,
} from "./inspection-budget.ts";
import { InvalidFile } from "./invalid-file.ts";
import { inspectPdf } from "./pdf/inspect-pdf.ts";
import { makeThumbnail } from "./thumbnail.ts";

/** An uploaded file's content and declared media type. */
type UploadedFile = {
  readonly bytes: Uint8Array;
  /** The media type sent by the browser. An empty or generic type is ignored. */
  readonly declaredType: string;
  readonly limits?: Partial<InspectionLimits>;
};

const inspectors: Record<FileType, (bytes: Buffer, budget: InspectionBudget) => Promise<number | null>> = {
  pdf: inspectPdf,
  docx: inspectWord,
  doc: inspectDoc,
  jpeg: inspectJpeg,
  png: inspectPng,
  heic: inspectHeic,
  webp: inspectWebp,
};

/** Checks whether an uploaded file is acceptable for a dossier. Stays within the resource limits and never throws. */
export async function inspectFile(file: UploadedFile): Promise<FileInspection> {
  try {
    return await inspect(file);
  } catch (error) {
    if (!(error instanceof InvalidFile)) {
      reportHandledError(error, "Inspect file");
      return { outcome: "refused", reason: "damaged" };
    }
    const { reason, details } = error;
    return { outcome: "refused", reason, ...(details.length > 0 && { details: [...details] }) };
  }
}

async function inspect({ bytes, declaredType, limits }: UploadedFile): Promise<FileInspection> {
  const budget = createInspectionBudget({ ...defaultInspectionLimits, ...limits });
  if (bytes.length === 0) throw new InvalidFile("empty");
  if (bytes.length > budget.limits.bytes) throw new InvalidFile("too-large");
  const content = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const type = detectAllowedType(content, declaredType);
  const pages = await inspectors[type](content, budget);
  const thumbnail = makeThumbnail(content, type);
  return {
    outcome: "accepted",
    type,
    mediaType: mediaTypes[type],
    sha256: createHash("sha256").update(content).digest("hex"),
    size: content.length,
    pages,
    ...(thumbnail && { thumbnail }),
  };
}

/** The content decides: phones and chat apps rename files, and a download gets the true extension. */
function detectAllowedType(content: Buffer, declaredType: string): FileType {
  const declared = parseDeclaredType(declaredType);
  const sniffed = sniffContent(content);
  // If the declared type is allowed, advice to send an allowed type would mislead.
  if (!sniffed) throw new InvalidFile(isAllowedType(declared) ? "damaged" : "unknown-type");
  if ("unsupported" in sniffed)
    throw new InvalidFile(isAllowedType(declared) ? "type-mismatch" : "unknown-type", sniffed.unsupported);
  return sniffed.kind;
}

const isAllowedType = (declared: string): boolean => declared !== "none" && declared !== "other";

const typesByMediaType: Readonly<Record<string, FileType | "none">> = {
  "": "none",
  "application/octet-stream": "none",
  // S3's default when a form upload has no content type.
  "binary/octet-stream": "none",
  "application/zip": "none",
  "application/x-zip-compressed": "none",
  "application/x-pdf": "pdf",
  "image/jpg": "jpeg",
  "image/pjpeg": "jpeg",
  "image/x-png": "png",
  [mediaTypes.pdf]: "pdf",
  [mediaTypes.docx]: "docx",
  [mediaTypes.doc]: "doc",
  [mediaTypes.jpeg]: "jpeg",
  [mediaTypes.png]: "png",
  [mediaTypes.heic]: "heic",
  "image/heif": "heic",
  [mediaTypes.webp]: "webp",
};

function parseDeclaredType(declaredType: string): FileType | "none" | "other" {
  const bare = declaredType.split(";")[0]?.trim().toLowerCase() ?? "";
  return Object.hasOwn(typesByMediaType, bare) ? (typesByMediaType[bare] ?? "other") : "other";
}

/** The detected content: an allowed file type, or the code of an unsupported format. */
type SniffResult = { readonly kind: FileType } | { readonly unsupported: string };

const allowedSignatures: readonly (readonly [string, FileType])[] = [
  ["%PDF-", "pdf"],
  ["PK\x03\x04", "docx"],
  [compoundFileSignature, "doc"],
  ["\xff\xd8\xff", "jpeg"],
  ["\x89PNG\r\n\x1a\n", "png"],
];

const unsupportedSignatures: readonly (readonly [RegExp, string])[] = [
  [/^PK(\x05\x06|\x07\x08)/, "zip"],
  [/^GIF8[79]a/, "gif"],
  [/^[^]{4}ftypavi[fs]/, "avif"],
  [/^(II\*\0|MM\0\*)/, "tiff"],
  [/^BM[^]{4}\0\0\0\0/, "bmp"],
  [/^\{\\rtf/, "rtf"],
  // What Word saves as a web page in one file.
  [/^MIME-Version:[^]*multipart\/related/i, "mhtml"],
  [/^Rar!\x1a\x07/, "rar"],
  [/^7z\xbc\xaf\x27\x1c/, "7z"],
  [/^\x1f\x8b/, "gzip"],
  [/^(MZ|\x7fELF)/, "executable"],
  [/^#!/, "script"],
];

const markupSignatures: readonly (readonly [RegExp, string])[] = [
  [/<svg[\s>]/i, "svg"],
  [/<(!doctype\s+html|html|head|meta|body|script)[\s>]/i, "html"],
  [/^<\?xml/i, "xml"],
];

/** Detects a file's type from its magic bytes, ignoring its name and declared type. */
function sniffContent(bytes: Buffer): SniffResult | undefined {
  const start = bytes.subarray(0, 1024 + 5).toString("latin1");
  const known = allowedSignatures.find(([magic]) => start.startsWith(magic));
  if (known) return { kind: known[1] };
  if (/^[^]{4}ftyp(hei[cxms]|hev[cx]|mif1|msf1)/.test(start)) return { kind: "heic" };
  if (/^RIFF[^]{4}WEBP/.test(start)) return { kind: "webp" };
  const foreign = unsupportedSignatures.find(([pattern]) => pattern.test(start));
  if (foreign) return { unsupported: foreign[1] };
  const text = start.replace(/^(\xef\xbb\xbf)?\s+/, "").replaceAll("\0", "");
  const isText = text.startsWith("<") || /^\xef\xbb\xbf|^\xff\xfe|^\xfe\xff/.test(text);
  const markupMatch = isText ? markupSignatures.find(([pattern]) => pattern.test(text)) : undefined;
  if (markupMatch) return { unsupported: markupMatch[1] };
  // Web servers and mail programs leave a byte order mark or headers before a PDF.
  return start.includes("%PDF-") ? { kind: "pdf" } : undefined;
}
