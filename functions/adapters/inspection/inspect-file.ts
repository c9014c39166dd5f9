import { createHash } from "node:crypto";
import type { FileType } from "../../../schemas/dossier.ts";
import { type Inspection, mediaTypes } from "../../../schemas/inspection.ts";
import { type Effort, type Limits, startEffort, usualLimits } from "./effort.ts";
import { inspectHeic } from "./inspect-heic.ts";
import { inspectPdf } from "./inspect-pdf.ts";
import { inspectJpeg, inspectPng } from "./inspect-picture.ts";
import { inspectWord } from "./inspect-word.ts";
import { Refusal } from "./refusal.ts";
import { makeThumbnail } from "./thumbnail.ts";

/** A file as uploaded: what it is said to be, and what it is. */
type UploadedFile = {
  readonly bytes: Uint8Array;
  /** As the browser said; an empty or general one claims nothing. */
  readonly declaredType: string;
  readonly limits?: Partial<Limits>;
};

const inspectors: Record<FileType, (bytes: Buffer, effort: Effort) => Promise<number | null>> = {
  pdf: inspectPdf,
  docx: inspectWord,
  jpeg: inspectJpeg,
  png: inspectPng,
  heic: inspectHeic,
};

/** Says whether a file may enter a dossier; answers within its limits and never throws. */
export const inspectFile = async (file: UploadedFile): Promise<Inspection> => {
  try {
    return await inspect(file);
  } catch (error) {
    if (!(error instanceof Refusal)) return { outcome: "refused", reason: "damaged" };
    const { reason, details } = error;
    return { outcome: "refused", reason, ...(details.length > 0 && { details: [...details] }) };
  }
};

const inspect = async ({ bytes, declaredType, limits }: UploadedFile): Promise<Inspection> => {
  const effort = startEffort({ ...usualLimits, ...limits });
  if (bytes.length === 0) throw new Refusal("empty");
  if (bytes.length > effort.limits.bytes) throw new Refusal("too-large");
  const content = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const type = admittedKind(content, declaredType);
  const pages = await inspectors[type](content, effort);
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
};

const photoKinds: ReadonlySet<string> = new Set(["jpeg", "png", "heic"]);

const admittedKind = (content: Buffer, declaredType: string): FileType => {
  const declared = declaredKind(declaredType);
  const sniffed = sniffContent(content);
  if (!sniffed) throw new Refusal("unknown-type");
  if ("stranger" in sniffed) throw strangerRefusal(content, sniffed.stranger, declared);
  // Phones and chat apps rename photos without converting them.
  const renamedPhoto = photoKinds.has(declared) && photoKinds.has(sniffed.kind);
  if (declared !== "none" && declared !== sniffed.kind && !renamedPhoto)
    throw new Refusal("type-mismatch", sniffed.kind);
  return sniffed.kind;
};

const strangerRefusal = (content: Buffer, stranger: string, declared: string) => {
  if (stranger === "shifted-pdf") return new Refusal("polyglot", "pdf");
  if (stranger === "ole") return oleRefusal(content);
  const claimed = declared !== "none" && declared !== "other";
  return new Refusal(claimed ? "type-mismatch" : "unknown-type", stranger);
};

/** An encrypted .docx is an OLE container too; its stream names are UTF-16. */
const oleRefusal = (content: Buffer) => {
  const holds = (name: string) => content.includes(Buffer.from(name, "utf16le"));
  if (holds("EncryptedPackage")) return new Refusal("encrypted");
  if (holds("WordDocument")) return new Refusal("legacy-word");
  return new Refusal("unknown-type", "ole");
};

const aliases: Readonly<Record<string, FileType | "none">> = {
  "": "none",
  "application/octet-stream": "none",
  // What the store notes when a form sends no type, as a browser's form does.
  "binary/octet-stream": "none",
  "application/zip": "none",
  "application/x-zip-compressed": "none",
  "application/x-pdf": "pdf",
  "image/jpg": "jpeg",
  "image/pjpeg": "jpeg",
  "image/x-png": "png",
  [mediaTypes.pdf]: "pdf",
  [mediaTypes.docx]: "docx",
  [mediaTypes.jpeg]: "jpeg",
  [mediaTypes.png]: "png",
  [mediaTypes.heic]: "heic",
  "image/heif": "heic",
};

const declaredKind = (declaredType: string): FileType | "none" | "other" => {
  const bare = declaredType.split(";")[0]?.trim().toLowerCase() ?? "";
  return Object.hasOwn(aliases, bare) ? (aliases[bare] ?? "other") : "other";
};

/** What content looks like: a kind a dossier may hold, or the machine word of a stranger. */
type Sniffed = { readonly kind: FileType } | { readonly stranger: string };

const kinds: readonly (readonly [string, FileType])[] = [
  ["%PDF-", "pdf"],
  ["PK\x03\x04", "docx"],
  ["\xff\xd8\xff", "jpeg"],
  ["\x89PNG\r\n\x1a\n", "png"],
];

const strangers: readonly (readonly [RegExp, string])[] = [
  [/^\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1/, "ole"],
  [/^PK(\x05\x06|\x07\x08)/, "zip"],
  [/^GIF8[79]a/, "gif"],
  [/^RIFF[^]{4}WEBP/, "webp"],
  [/^[^]{4}ftyp(msf1|hevc|avif)/, "heif"],
  [/^(II\*\0|MM\0\*)/, "tiff"],
  [/^BM[^]{4}\0\0\0\0/, "bmp"],
  [/^\{\\rtf/, "rtf"],
  [/^Rar!\x1a\x07/, "rar"],
  [/^7z\xbc\xaf\x27\x1c/, "7z"],
  [/^\x1f\x8b/, "gzip"],
  [/^(MZ|\x7fELF)/, "executable"],
  [/^#!/, "script"],
];

const markup: readonly (readonly [RegExp, string])[] = [
  [/<svg[\s>]/i, "svg"],
  [/<(!doctype\s+html|html|head|body|script)[\s>]/i, "html"],
  [/^<\?xml/i, "xml"],
];

/** Tells a file's kind by its first bytes; its name and declared type are not asked. */
const sniffContent = (bytes: Buffer): Sniffed | undefined => {
  const start = bytes.subarray(0, 1024 + 5).toString("latin1");
  const known = kinds.find(([magic]) => start.startsWith(magic));
  if (known) return { kind: known[1] };
  if (/^[^]{4}ftyp(heic|heix|mif1)/.test(start)) return { kind: "heic" };
  const foreign = strangers.find(([pattern]) => pattern.test(start));
  if (foreign) return { stranger: foreign[1] };
  const text = start.replace(/^(\xef\xbb\xbf)?\s+/, "").replaceAll("\0", "");
  const written = text.startsWith("<") || /^\xef\xbb\xbf|^\xff\xfe|^\xfe\xff/.test(text);
  const marked = written ? markup.find(([pattern]) => pattern.test(text)) : undefined;
  if (marked) return { stranger: marked[1] };
  return start.includes("%PDF-") ? { stranger: "shifted-pdf" } : undefined;
};
