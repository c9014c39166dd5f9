import type { InspectionBudget } from "../inspection-budget.ts";
import { type ActionChecks, createActionChecks, isHarmlessScript } from "./pdf-actions.ts";
import { type AttachmentChecks, createAttachmentChecks } from "./pdf-attachments.ts";
import type { PdfObjects } from "./pdf-objects.ts";
import type { PdfValue } from "./pdf-reader.ts";

type Checks = ActionChecks & AttachmentChecks;

/** Dictionary keys that occur only in active content, mapped to the label to report. */
const activeKeys: Readonly<Record<string, string>> = {
  JS: "JavaScript",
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
  "FileAttachment",
  "RichMedia",
  "RichMediaExecute",
  "Rendition",
  "Movie",
  "Sound",
]);

/** The keys under which a name says what an object is or does. */
const kindKeys = new Set(["S", "Subtype", "Type"]);

/** Dictionaries whose keys the author chooses: a glyph or a font may be called `JS`. */
const namingKeys = new Set(["CharProcs", "Font", "XObject"]);

/** Returns the labels of all active content in a PDF, including unreferenced objects and old revisions. */
export function findActiveContent(objects: PdfObjects, budget: InspectionBudget): readonly string[] {
  const found = new Set<string>();
  const checks = { ...createActionChecks(objects), ...createAttachmentChecks(objects, budget) };
  for (const number of objects.numbers())
    for (const value of objects.values(number)) collectActiveContent(value, checks, found);
  for (const { dictionary } of objects.trailers) collectActiveContent(dictionary, checks, found);

  for (const { dictionary } of objects.streams)
    if (dictionary.entries.some(([key]) => key === "F" || key === "FFilter")) found.add("ExternalStream");
  if (objects.streams.some(checks.isOtherContent)) found.add("EmbeddedFile");
  return [...found].sort();
}

function collectActiveContent(value: PdfValue, checks: Checks, found: Set<string>) {
  if (value.kind === "name" && activeNames.has(value.text)) found.add(value.text);
  if (value.kind === "array") for (const item of value.items) collectActiveContent(item, checks, found);
  if (value.kind !== "dictionary" || isHarmlessScript(value)) return;
  if (checks.embedsOtherFile(value)) found.add("EmbeddedFile");

  const isLocalLink = checks.isLocalLink(value);
  for (const [key, inner] of value.entries) {
    if (key === "S" && isLocalLink) continue;
    const label = labelActiveEntry(key, inner, checks);
    if (label !== undefined) found.add(label);
    for (const child of listValuesToSearch(key, inner)) collectActiveContent(child, checks, found);
  }
}

/** Returns the label to report if a dictionary's entry is itself active content. */
function labelActiveEntry(key: string, value: PdfValue, checks: Checks): string | undefined {
  if (Object.hasOwn(activeKeys, key) && !checks.isEmpty(value)) return activeKeys[key];
  if (key === "OpenAction" && !checks.isPassive(value)) return "OpenAction";
  if (key === "AA" && !checks.areTriggersPassive(value)) return "AA";
  if (key === "JavaScript" && !checks.listsHarmlessScripts(value)) return "JavaScript";
  if (key === "EmbeddedFiles" && !checks.isEmpty(value) && !checks.listsOnlyData(value)) return "EmbeddedFile";
  if (key === "Subtype" && value.kind === "name" && value.text === "3D") return "3D";
  if (key === "URI" && !checks.isSafeAddress(value)) return "URI";
  return undefined;
}

/** Leaves out the keys and names that the author chooses, which may equal those of active content by chance. */
function listValuesToSearch(key: string, value: PdfValue): PdfValue[] {
  if (value.kind === "dictionary" && namingKeys.has(key)) return value.entries.map(([, named]) => named);
  if (value.kind === "name" && !kindKeys.has(key)) return [];
  return [value];
}
