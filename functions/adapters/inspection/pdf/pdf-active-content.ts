import type { InspectionBudget } from "../inspection-budget.ts";
import { isLocalPath, isProgram } from "../link-targets.ts";
import { type ActionChecks, createActionChecks, hasUniqueKeys } from "./pdf-actions.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import { hasDictName, type PdfDictionary, type PdfValue, getDictValue } from "./pdf-reader.ts";
import { decompressStream } from "./pdf-streams.ts";

/** Dictionary keys that occur only in active content, mapped to the label to report. */
const activeKeys: Readonly<Record<string, string>> = {
  JS: "JavaScript",
  JavaScript: "JavaScript",
  EF: "EmbeddedFile",
  EmbeddedFiles: "EmbeddedFile",
  XFA: "XFA",
  RichMediaContent: "RichMedia",
};

/** Names of actions, annotations and objects that do more than display content or go to a page. */
const activeNames = new Set([
  "JavaScript",
  "Launch",
  "SubmitForm",
  "ImportData",
  "GoToE",
  "GoToR",
  "EmbeddedFile",
  "FileAttachment",
  "RichMedia",
  "RichMediaExecute",
  "Rendition",
  "Movie",
  "Sound",
]);

const activeSubtypes = new Set(["3D", "Screen"]);

/** The keys under which a name says what an object is or does. */
const kindKeys = new Set(["S", "Subtype", "Type"]);

/** Dictionaries whose keys the author chooses: a glyph or a font may be called `AA` or `EF`. */
const namingKeys = new Set(["CharProcs", "Font", "XObject"]);

const isRiskyLink = (link: string): boolean =>
  /^\s*(javascript|vbscript|data):/i.test(link) ||
  (/^\s*(file:|\\\\)/i.test(link) && (!isLocalPath(link) || isProgram(link)));

/** Returns the labels of all active content in a PDF, including unreferenced objects and old revisions. */
export function findActiveContent(objects: PdfObjects, budget: InspectionBudget): readonly string[] {
  const found = new Set<string>();
  const checks = createActionChecks(objects);
  for (const number of objects.numbers())
    for (const value of objects.values(number)) collectActiveContent(value, checks, found);
  for (const trailer of objects.trailers) collectActiveContent(trailer, checks, found);

  for (const { dictionary } of objects.streams)
    if (dictionary.entries.some(([key]) => key === "F" || key === "FFilter")) found.add("ExternalStream");
  if (found.has("EmbeddedFile") && onlyAttachesData(objects, budget)) found.delete("EmbeddedFile");
  return [...found].sort();
}

function collectActiveContent(value: PdfValue, checks: ActionChecks, found: Set<string>) {
  if (value.kind === "name" && activeNames.has(value.text)) found.add(value.text);
  if (value.kind === "array") for (const item of value.items) collectActiveContent(item, checks, found);
  if (value.kind !== "dictionary" || checks.isFieldFormat(value)) return;

  const isLocalLink = checks.isLocalLink(value);
  for (const [key, inner] of value.entries) {
    if (key === "S" && isLocalLink) continue;
    const label = labelActiveEntry(key, inner, checks);
    if (label !== undefined) found.add(label);
    for (const child of listValuesToSearch(key, inner)) collectActiveContent(child, checks, found);
  }
}

/** Returns the label to report if a dictionary's entry is itself active content. */
function labelActiveEntry(key: string, value: PdfValue, checks: ActionChecks): string | undefined {
  if (Object.hasOwn(activeKeys, key) && !checks.isEmpty(value)) return activeKeys[key];
  if (key === "OpenAction" && !checks.isPassive(value)) return "OpenAction";
  if (key === "AA" && !checks.areTriggersPassive(value)) return "AA";
  if (key === "Subtype" && value.kind === "name" && activeSubtypes.has(value.text)) return value.text;
  if (key === "URI" && value.kind === "string" && isRiskyLink(value.text)) return "URI";
  return undefined;
}

/** Leaves out the keys and names that the author chooses, which may equal those of active content by chance. */
function listValuesToSearch(key: string, value: PdfValue): PdfValue[] {
  if (value.kind === "dictionary" && namingKeys.has(key)) return value.entries.map(([, named]) => named);
  if (value.kind === "name" && !kindKeys.has(key)) return [];
  return [value];
}

/** The data of a decision with 419 awardees is a tenth of this. */
const maxAttachmentBytes = 2 ** 20;

/**
 * Returns whether the only embedded file is a single JSON data attachment, as in PDF/A-3. Our own decisions have one
 * and are uploaded again as evidence. Any addition or duplicate fails the check.
 */
function onlyAttachesData(objects: PdfObjects, budget: InspectionBudget): boolean {
  const found = findEmbeddedParts(objects);
  const [file, ...others] = found.files;
  if (!file || others.length > 0) return false;

  const embedded = findDataStreamNumber(file.value);
  const [stream, ...duplicates] = objects.streams.filter(({ number }) => number === embedded);
  if (embedded === undefined || !stream || duplicates.length > 0) return false;

  return (
    objects.values(embedded).length === 1 &&
    found.typeNames.length === 1 &&
    hasDictName(stream.dictionary, "Type", "EmbeddedFile") &&
    hasDictName(stream.dictionary, "Subtype", "application/json") &&
    found.lists.every((list) => listsOnlyFile(list, file.number, objects)) &&
    isJson(decompressStream(stream, budget))
  );
}

type EmbeddedParts = {
  /** File specifications with an `EF` entry, each with the number of its containing object. */
  readonly files: { readonly number: number; readonly value: PdfDictionary }[];
  /** Every occurrence of the name `EmbeddedFile`. */
  readonly typeNames: PdfValue[];
  /** All `EmbeddedFiles` name trees, including those in old revisions of the catalog. */
  readonly lists: PdfValue[];
};

function findEmbeddedParts(objects: PdfObjects): EmbeddedParts {
  const parts: EmbeddedParts = { files: [], typeNames: [], lists: [] };
  for (const number of objects.numbers())
    for (const value of objects.values(number)) collectEmbeddedParts(value, number, parts);
  // No object has the number -1, so a file inside a trailer can never be the allowed one.
  for (const trailer of objects.trailers) collectEmbeddedParts(trailer, -1, parts);
  return parts;
}

function collectEmbeddedParts(value: PdfValue, number: number, parts: EmbeddedParts): void {
  if (value.kind === "name" && value.text === "EmbeddedFile") parts.typeNames.push(value);
  if (value.kind === "array") for (const item of value.items) collectEmbeddedParts(item, number, parts);
  if (value.kind !== "dictionary") return;
  if (value.entries.some(([key]) => key === "EF")) parts.files.push({ number, value });
  for (const [key, inner] of value.entries) {
    if (key === "EmbeddedFiles") parts.lists.push(inner);
    collectEmbeddedParts(inner, number, parts);
  }
}

const fileKeys = new Set(["Type", "F", "UF", "Desc", "AFRelationship", "EF"]);

/** Returns the stream's object number if the file specification describes a `.json` data attachment. */
function findDataStreamNumber(file: PdfDictionary): number | undefined {
  const names = [getDictValue(file, "F"), getDictValue(file, "UF")].map(decodeTextString);
  const allowed =
    file.entries.every(([key]) => fileKeys.has(key)) &&
    hasUniqueKeys(file) &&
    hasDictName(file, "Type", "Filespec") &&
    hasDictName(file, "AFRelationship", "Data") &&
    names.every((name) => name !== undefined && jsonFileNamePattern.test(name) && name === names[0]);
  const embedded = getDictValue(file, "EF");
  if (!allowed || embedded?.kind !== "dictionary") return undefined;
  const [only, ...others] = embedded.entries;
  if (only?.[0] !== "F" || only[1].kind !== "reference" || others.length > 0) return undefined;
  return only[1].number;
}

/** A JSON file name without a path, invisible characters or bidirectional controls. */
const jsonFileNamePattern = /^[^\p{C}\\/:]+\.json$/u;

/** Decodes a PDF text string: Latin-1, or UTF-16 after a byte order mark. */
function decodeTextString(value: PdfValue | undefined): string | undefined {
  if (value?.kind !== "string") return undefined;
  if (!value.text.startsWith("\u00fe\u00ff")) return value.text;
  return new TextDecoder("utf-16be").decode(Buffer.from(value.text.slice(2), "latin1"));
}

/** Returns whether a name tree of embedded files lists exactly the given file. */
function listsOnlyFile(list: PdfValue, file: number, objects: PdfObjects): boolean {
  const value = list.kind === "reference" ? getSoleValue(list.number, objects) : list;
  if (value?.kind !== "dictionary" || value.entries.length !== 1) return false;
  const names = getDictValue(value, "Names");
  if (names?.kind !== "array" || names.items.length !== 2) return false;
  const [name, listed] = names.items;
  return (
    jsonFileNamePattern.test(decodeTextString(name) ?? "") && listed?.kind === "reference" && listed.number === file
  );
}

function getSoleValue(number: number, objects: PdfObjects) {
  const values = objects.values(number);
  return values.length === 1 ? values[0] : undefined;
}

/** Returns whether the bytes are one JSON object and nothing else, which rules out polyglot files. */
function isJson(bytes: Buffer): boolean {
  if (bytes.length > maxAttachmentBytes) return false;
  try {
    const data: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
    return typeof data === "object" && data !== null;
  } catch {
    return false;
  }
}
