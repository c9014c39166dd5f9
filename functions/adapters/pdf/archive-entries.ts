import { createHash } from "node:crypto";
import { PDFHexString, PDFString, type PDFDocument } from "pdf-lib";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { packed } from "./embedded-font.ts";
import { srgbProfile } from "./srgb-profile.ts";

/** What the document says about itself. */
export type PaperFacts = {
  readonly title: string;
  readonly subject: string;
  readonly author: string;
  readonly keywords: readonly string[];
  /** Day of the paper; a draft has none. */
  readonly date: string | null;
  /** Everything the paper shows: the file's identifier is its digest, and the file carries it as JSON. */
  readonly data: unknown;
};

const profile = srgbProfile();

/**
 * Gives a document what an archive asks for (PDF/A-3, which alone lets data be attached, at level A):
 * information and XMP that agree, an identifier, the meaning of its colours, its language, its data.
 */
export const addArchiveEntries = (document: PDFDocument, facts: PaperFacts): void => {
  const { context, catalog } = document;
  const data = canonical(facts.data);
  const id = PDFHexString.of(createHash("sha256").update(data).digest("hex").slice(0, 32));
  context.trailerInfo.ID = context.obj([id, id]);
  context.trailerInfo.Info = context.register(context.obj(informationOf(facts)));

  const metadata = context.stream(Buffer.from(xmpPacket(facts)), {
    Type: "Metadata",
    Subtype: "XML",
  });
  const intent = context.obj({
    Type: "OutputIntent",
    S: "GTS_PDFA1",
    OutputConditionIdentifier: PDFString.of("sRGB IEC61966-2.1"),
    Info: PDFString.of("sRGB IEC61966-2.1"),
    DestOutputProfile: context.register(packed(context, profile, { N: 3 })),
  });
  const attached = attachment(document, facts, data);
  const entries = context.obj({
    Lang: PDFString.of("vi-VN"),
    Metadata: context.register(metadata),
    OutputIntents: [intent],
    MarkInfo: { Marked: true },
    ViewerPreferences: { DisplayDocTitle: true },
    Names: { EmbeddedFiles: { Names: [PDFHexString.fromText(fileName), attached] } },
    AF: [attached],
  });
  for (const [name, value] of entries.entries()) catalog.set(name, value);
};

const fileName = "du-lieu-van-ban.json";

const attachment = (document: PDFDocument, { date }: PaperFacts, data: string) => {
  const { context } = document;
  const bytes = Buffer.from(data);
  const file = packed(context, bytes, {
    Type: "EmbeddedFile",
    Subtype: "application/json",
    Params: { Size: bytes.length, ...(date !== null && { ModDate: PDFString.of(dayOf(date)) }) },
  });
  return context.register(
    context.obj({
      Type: "Filespec",
      F: PDFString.of(fileName),
      UF: PDFHexString.fromText(fileName),
      Desc: PDFHexString.fromText("Dữ liệu của văn bản này"),
      AFRelationship: "Data",
      EF: { F: context.register(file) },
    }),
  );
};

const informationOf = ({ title, subject, author, keywords, date }: PaperFacts) => {
  const day = date === null ? undefined : PDFString.of(dayOf(date));
  return {
    Title: PDFHexString.fromText(title),
    Subject: PDFHexString.fromText(subject),
    Author: PDFHexString.fromText(author),
    Keywords: PDFHexString.fromText(keywords.join(", ")),
    Creator: PDFHexString.fromText("Suy Tôn"),
    Producer: PDFHexString.fromText("Suy Tôn"),
    ...(day && { CreationDate: day, ModDate: day }),
  };
};

/** The day begins in Vietnam, which has one time zone and no summer time. */
const dayOf = (date: string) => `D:${date.replaceAll("-", "")}000000+07'00'`;

/** What a document says about itself, as archives read it: the same as its information dictionary, and the level of PDF/A. */
const xmpPacket = (facts: PaperFacts): string => {
  const day = facts.date === null ? undefined : `${facts.date}T00:00:00+07:00`;
  const dates = day === undefined ? [] : [`<xmp:CreateDate>${day}</xmp:CreateDate>`];
  return [
    '<?xpacket begin="\ufeff" id="W5M0MpCehiHzreSzNTczkc9d"?>',
    '<x:xmpmeta xmlns:x="adobe:ns:meta/">',
    '<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">',
    '<rdf:Description rdf:about=""',
    ' xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/"',
    ' xmlns:dc="http://purl.org/dc/elements/1.1/"',
    ' xmlns:xmp="http://ns.adobe.com/xap/1.0/"',
    ' xmlns:pdf="http://ns.adobe.com/pdf/1.3/">',
    "<pdfaid:part>3</pdfaid:part><pdfaid:conformance>A</pdfaid:conformance>",
    "<dc:format>application/pdf</dc:format>",
    `<dc:title>${translated(facts.title)}</dc:title>`,
    `<dc:description>${translated(facts.subject)}</dc:description>`,
    `<dc:creator><rdf:Seq><rdf:li>${escaped(facts.author)}</rdf:li></rdf:Seq></dc:creator>`,
    "<dc:language><rdf:Bag><rdf:li>vi-VN</rdf:li></rdf:Bag></dc:language>",
    `<pdf:Keywords>${escaped(facts.keywords.join(", "))}</pdf:Keywords>`,
    "<pdf:Producer>Suy Tôn</pdf:Producer>",
    "<xmp:CreatorTool>Suy Tôn</xmp:CreatorTool>",
    ...dates,
    ...dates.map((date) => date.replaceAll("CreateDate", "ModifyDate")),
    "</rdf:Description></rdf:RDF></x:xmpmeta>",
    '<?xpacket end="r"?>',
  ].join("\n");
};

const translated = (text: string) =>
  `<rdf:Alt><rdf:li xml:lang="x-default">${escaped(text)}</rdf:li></rdf:Alt>`;

const escaped = (text: string) =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
