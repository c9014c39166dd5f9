import type { Effort } from "./effort.ts";
import { Refusal, refuseHiddenPdf } from "./refusal.ts";
import { xmlTags } from "./xml-tags.ts";
import { readZipEntries, unpackEntry, weighEntry, type ZipEntry } from "./zip-entries.ts";

const contentTypes = "[Content_Types].xml";
const wordMain = "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml";
const workbookMain = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml";
const otherKinds: readonly (readonly [RegExp, string])[] = [
  [/spreadsheetml/, "xlsx"],
  [/presentationml/, "pptx"],
  [/wordprocessingml\.template/, "dotx"],
  [/epub|opendocument/, "zip"],
];

/** Opens a Word file part by part: no macros, no fetching, no surprises in size or path. */
export const inspectWord = async (bytes: Buffer, effort: Effort): Promise<null> => {
  refuseHiddenPdf(bytes);
  const entries = readZipEntries(bytes, effort);
  const types = entries.find(({ name }) => name === contentTypes);
  if (!types) throw new Refusal("unknown-type", "zip");
  checkContentTypes(unpackEntry(types, effort), wordMain, effort);
  for (const entry of entries) await checkEntry(entry, effort);
  if (!entries.some(({ name }) => name.startsWith("word/document")))
    throw new Refusal("damaged", "no-document");
  return null;
};

const checkContentTypes = (xml: Buffer, mainType: string, effort: Effort) => {
  const types: string[] = [];
  for (const tag of xmlTags(xml, effort)) {
    const type = tag.attribute("ContentType") ?? "";
    const name = tag.attribute("PartName") ?? `.${tag.attribute("Extension") ?? "xml"}`;
    // Parts are read by their name's end; one that is XML under another would not be.
    if (/^(?!image\/).*xml$/i.test(type) && !isXml(name)) throw new Refusal("damaged", "part-name");
    types.push(type);
  }
  if (types.some((type) => /macroEnabled|vbaProject|vbaData/i.test(type)))
    throw new Refusal("macros");
  if (types.some((type) => /activeX/i.test(type))) throw new Refusal("active-content", "ActiveX");
  if (types.includes(mainType)) return;
  const other = otherKinds.find(([pattern]) => types.some((type) => pattern.test(type)));
  throw new Refusal("unknown-type", other?.[1] ?? "zip");
};

const isXml = (name: string) => /\.(xml|rels)$/i.test(name);

const checkEntry = async (entry: ZipEntry, effort: Effort): Promise<void> => {
  if (/vba(project|data)/i.test(entry.name)) throw new Refusal("macros");
  if (/activeX/i.test(entry.name)) throw new Refusal("active-content", "ActiveX");
  if (/^word\/embeddings\/.*\.xlsx$/i.test(entry.name)) return checkChartData(entry, effort);
  if (/\/embeddings\/./i.test(entry.name)) throw new Refusal("active-content", "EmbeddedFile");
  if (!isXml(entry.name)) return weighEntry(entry, effort);
  const xml = unpackEntry(entry, effort);
  if (/\.rels$/i.test(entry.name)) checkRelationships(xml, effort);
  else checkFields(xml, effort);
};

/** Word stores the figures of a chart as a workbook. It must pass the same checks, and embed nothing. */
const checkChartData = async (workbook: ZipEntry, effort: Effort): Promise<void> => {
  const bytes = unpackEntry(workbook, effort);
  const entries = bytes.toString("latin1", 0, 2) === "PK" ? readZipEntries(bytes, effort) : [];
  const types = entries.find(({ name }) => name === contentTypes);
  if (!types || entries.some(({ name }) => /embeddings\/./i.test(name))) {
    throw new Refusal("active-content", "EmbeddedFile");
  }
  if (entries.some(({ name }) => /externalLinks\/.|connections\.xml/i.test(name))) {
    throw new Refusal("external-link", "workbook");
  }
  checkContentTypes(unpackEntry(types, effort), workbookMain, effort);
  for (const entry of entries) await checkEntry(entry, effort);
};

/** Parts that run or carry something of their own, by the last word of their relationship. */
const activeParts: Readonly<Record<string, string>> = {
  oleObject: "OLE",
  control: "ActiveX",
  activeXControlBinary: "ActiveX",
  aFChunk: "aFChunk",
  attachedToolbars: "attachedToolbars",
};

/** Refuses a Word file that fetches or runs something; links a person has to click are fine. */
const checkRelationships = (bytes: Buffer, effort: Effort) => {
  for (const tag of xmlTags(bytes, effort)) {
    if (tag.name !== "Relationship" || tag.kind === "close") continue;
    const type = tag.attribute("Type")?.split("/").at(-1) ?? "";
    const target = tag.attribute("Target") ?? "";
    const external = tag.attribute("TargetMode")?.trim().toLowerCase() === "external";
    if (/vba|macro/i.test(type)) throw new Refusal("macros");
    const active = Object.hasOwn(activeParts, type) ? activeParts[type] : undefined;
    if (active !== undefined) throw new Refusal("active-content", active);
    const clicked = type === "hyperlink" && /^(https?:|mailto:|tel:|#)/i.test(target.trim());
    if (external && !clicked) throw new Refusal("external-link", type);
    if (!external && /^[a-z][a-z0-9+.-]*:|^\\\\|^\/\//i.test(target.trim()))
      throw new Refusal("external-link", type);
  }
};

/** Fields that start a program or fetch another file. */
const active =
  /^\s*(DDEAUTO|DDE|INCLUDETEXT|INCLUDEPICTURE|INCLUDE|IMPORT|LINK|DATABASE|RD|EMBED)\b/i;

/** Refuses a Word part with such a field, also when its name is spread over runs or other fields. */
const checkFields = (bytes: Buffer, effort: Effort) => {
  const open: { instruction: string; shown: boolean }[] = [];
  for (const tag of xmlTags(bytes, effort)) {
    if (tag.name === "fldSimple") refuseActive(tag.attribute("instr") ?? "");
    if (tag.name === "instrText" && tag.kind === "open") {
      const field = open.at(-1);
      if (field) field.instruction += tag.text;
      else refuseActive(tag.text);
    }
    if (tag.name !== "fldChar" || tag.kind === "close") continue;
    const step = tag.attribute("fldCharType");
    const field = open.at(-1);
    if (step === "begin") {
      // A field whose name is itself computed by a field is only ever written to hide it.
      if (field && !field.shown && field.instruction.trim() === "")
        throw new Refusal("active-content", "field");
      open.push({ instruction: "", shown: false });
    }
    if (!field) continue;
    if (step === "separate") field.shown = true;
    if (step === "separate" || step === "end") refuseActive(field.instruction);
    if (step === "end") open.pop();
  }
  for (const { instruction } of open) refuseActive(instruction);
};

const refuseActive = (instruction: string) => {
  const found = active.exec(instruction)?.[1];
  if (found !== undefined) throw new Refusal("active-content", found.toUpperCase());
};
