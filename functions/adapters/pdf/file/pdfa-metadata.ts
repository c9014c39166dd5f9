import { createHash } from "node:crypto";
import { PDFHexString, PDFString, type PDFDocument } from "pdf-lib";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { escapeMarkup } from "#schemas/values/markup.ts";
import { createCompressedStream } from "../drawing/embedded-font.ts";
import { buildSrgbProfile } from "./srgb-profile.ts";

export type PdfMetadata = {
  readonly title: string;
  readonly subject: string;
  readonly author: string;
  readonly keywords: readonly string[];
  /** The document's date; null for a draft. */
  readonly date: string | null;
  /** All data shown in the document. It is embedded as JSON, and its hash is the file identifier. */
  readonly data: unknown;
};

const profile = buildSrgbProfile();

/**
 * Adds the entries required by PDF/A-3a: matching Info and XMP metadata, a file identifier, an output intent and the
 * language. Also attaches the data as JSON, which is why part 3 is used.
 */
export function addPdfAEntries(document: PDFDocument, info: PdfMetadata): void {
  const { context, catalog } = document;
  const data = canonicalJson(info.data);
  const id = PDFHexString.of(createHash("sha256").update(data).digest("hex").slice(0, 32));
  context.trailerInfo.ID = context.obj([id, id]);
  context.trailerInfo.Info = context.register(context.obj(buildInfoDictionary(info)));

  const metadata = context.stream(Buffer.from(renderXmpPacket(info)), {
    Type: "Metadata",
    Subtype: "XML",
  });
  const intent = context.obj({
    Type: "OutputIntent",
    S: "GTS_PDFA1",
    OutputConditionIdentifier: PDFString.of("sRGB IEC61966-2.1"),
    Info: PDFString.of("sRGB IEC61966-2.1"),
    DestOutputProfile: context.register(createCompressedStream(context, profile, { N: 3 })),
  });
  const attached = addDataAttachment(document, info, data);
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
}

const fileName = "du-lieu-van-ban.json";

function addDataAttachment(document: PDFDocument, { date }: PdfMetadata, data: string) {
  const { context } = document;
  const bytes = Buffer.from(data);
  const file = createCompressedStream(context, bytes, {
    Type: "EmbeddedFile",
    Subtype: "application/json",
    Params: {
      Size: bytes.length,
      ...(date !== null && { ModDate: PDFString.of(formatPdfDay(date)) }),
    },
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
}

function buildInfoDictionary({ title, subject, author, keywords, date }: PdfMetadata) {
  const day = date === null ? undefined : PDFString.of(formatPdfDay(date));
  return {
    Title: PDFHexString.fromText(title),
    Subject: PDFHexString.fromText(subject),
    Author: PDFHexString.fromText(author),
    Keywords: PDFHexString.fromText(keywords.join(", ")),
    Creator: PDFHexString.fromText("Suy Tôn"),
    Producer: PDFHexString.fromText("Suy Tôn"),
    ...(day && { CreationDate: day, ModDate: day }),
  };
}

/** Formats midnight in Vietnam as a PDF date. Vietnam has one time zone and no daylight saving time. */
const formatPdfDay = (date: string) => `D:${date.replaceAll("-", "")}000000+07'00'`;

/** Renders the XMP metadata: the same values as the Info dictionary, plus the PDF/A conformance level. */
function renderXmpPacket(info: PdfMetadata): string {
  const day = info.date === null ? undefined : `${info.date}T00:00:00+07:00`;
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
    `<dc:title>${renderLangAlt(info.title)}</dc:title>`,
    `<dc:description>${renderLangAlt(info.subject)}</dc:description>`,
    `<dc:creator><rdf:Seq><rdf:li>${escapeMarkup(info.author)}</rdf:li></rdf:Seq></dc:creator>`,
    "<dc:language><rdf:Bag><rdf:li>vi-VN</rdf:li></rdf:Bag></dc:language>",
    `<pdf:Keywords>${escapeMarkup(info.keywords.join(", "))}</pdf:Keywords>`,
    "<pdf:Producer>Suy Tôn</pdf:Producer>",
    "<xmp:CreatorTool>Suy Tôn</xmp:CreatorTool>",
    ...dates,
    ...dates.map((date) => date.replaceAll("CreateDate", "ModifyDate")),
    "</rdf:Description></rdf:RDF></x:xmpmeta>",
    '<?xpacket end="r"?>',
  ].join("\n");
}

const renderLangAlt = (text: string) =>
  `<rdf:Alt><rdf:li xml:lang="x-default">${escapeMarkup(text)}</rdf:li></rdf:Alt>`;
