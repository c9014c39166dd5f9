import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { SAXParser, type Tag } from "sax";
import type { InspectionBudget } from "./inspection-budget.ts";
import { InvalidFile } from "./invalid-file.ts";

/** An XML tag without namespace prefixes. */
export type XmlTag = {
  readonly name: string;
  readonly kind: "open" | "close" | "empty";
  /** The name and attributes as one text, for comparing tags. */
  readonly markup: string;
  readonly attribute: (name: string) => string | undefined;
  /** What stands between this tag and the next. */
  text: string;
};

/** Drawings can store a whole image in an attribute. No legitimate one is longer. */
const maxAttributeChars = 4 * 2 ** 20;
/** The parser keeps the open tags and a tag's attributes in memory. Word writes far fewer of either. */
const maxDepth = 1_000;
const maxAttributes = 1_000;
const charsPerWrite = 2 ** 16;

/** Iterates over the tags of a Word part. Rejects malformed XML, and a DOCTYPE, because it can define entities. */
export function* iterateXmlTags(bytes: Buffer, budget: InspectionBudget): Generator<XmlTag> {
  const xml = decodeXml(bytes);
  const tags: XmlTag[] = [];
  const parser = createParser(tags, budget);
  for (let offset = 0; offset < xml.length; offset += charsPerWrite) {
    budget.checkCpu();
    parser.write(xml.slice(offset, offset + charsPerWrite));
    // The last tag's text may go on.
    yield* tags.splice(0, tags.length - 1);
  }
  // A part without any bytes has no tags, whereas the parser would refuse it.
  if (xml !== "") parser.close();
  yield* tags;
}

/** Refuses a declared encoding in which Word would read other tags than the inspection does. */
function decodeXml(bytes: Buffer): string {
  const xml = legacyHookDecode(bytes);
  const declared = /^<\?xml[^>]*encoding\s*=\s*["']([^"']+)["']/.exec(xml)?.[1];
  const isUtf16 = getBOMEncoding(bytes)?.startsWith("utf-16");
  const expected = isUtf16 ? /^utf-16([bl]e)?$/i : /^(utf-8|us-ascii|iso-8859-1|windows-125\d)$/i;
  if (declared !== undefined && !expected.test(declared)) throw new InvalidFile("damaged", "encoding");
  return xml;
}

/** Creates a parser that appends to `tags`. */
function createParser(tags: XmlTag[], budget: InspectionBudget): SAXParser {
  const parser = new SAXParser(true, { maxBufferLength: maxAttributeChars, maxTagDepth: maxDepth });
  let attributeCount = 0;

  const refuse = (): never => {
    throw new InvalidFile("damaged", "xml");
  };
  const add = (tag: XmlTag): void => {
    budget.spend();
    attributeCount = 0;
    tags.push(tag);
  };
  const addText = (text: string): void => {
    const last = tags.at(-1);
    if (last) last.text += text;
  };

  parser.onattribute = (): void => {
    attributeCount += 1;
    if (attributeCount > maxAttributes) refuse();
  };
  parser.onopentag = ({ name, attributes, isSelfClosing }: Tag): void => {
    add(toTag(name, isSelfClosing ? "empty" : "open", attributes));
  };
  parser.onclosetag = (name: string): void => {
    if (!parser.tag?.isSelfClosing) add(toTag(name, "close", {}));
  };
  parser.ontext = addText;
  parser.oncdata = addText;
  parser.ondoctype = (): never => {
    throw new InvalidFile("doctype");
  };
  parser.onerror = refuse;
  return parser;
}

const toTag = (name: string, kind: XmlTag["kind"], attributes: Tag["attributes"]): XmlTag => ({
  name: localName(name),
  kind,
  markup: name + JSON.stringify(attributes),
  attribute: (wanted) => Object.entries(attributes).find(([key]) => localName(key) === wanted)?.[1],
  text: "",
});

/** Removes a name's namespace prefix. */
export const localName = (name: string): string => name.slice(name.indexOf(":") + 1);
