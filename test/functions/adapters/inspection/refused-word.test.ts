import { randomBytes } from "node:crypto";
import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { mediaTypes } from "#schemas/files/inspection.ts";
import { wordDocumentXml, makeZip, type ZipEntry, relationshipsEntry, wordMainType, wordParts } from "./make-zip.ts";

const inspect = (parts: readonly ZipEntry[]) => inspectFile({ bytes: makeZip(parts), declaredType: mediaTypes.docx });
const refused = (reason: string, ...details: string[]) => ({
  outcome: "refused",
  reason,
  ...(details.length > 0 && { details }),
});

/** Returns the local header and data of a single-entry ZIP. */
const localRecordOf = (zip: Buffer) => zip.subarray(0, zip.indexOf("PK\x01\x02"));

const withRelationship = (type: string, target: string, mode = ' TargetMode="External"') =>
  wordParts([relationshipsEntry(`<Relationship Id="r1" Type="http://x/${type}" Target="${target}"${mode}/>`)]);
const withBody = (xml: string) => wordParts([{ name: "word/document.xml", data: wordDocumentXml(xml) }]);
const fieldChar = (kind: string) => `<w:r><w:fldChar w:fldCharType="${kind}"/></w:r>`;
const instrText = (text: string) => `<w:r><w:instrText>${text}</w:instrText></w:r>`;

describe("rejects a Word file that runs code or fetches external content", () => {
  it.each<[string, readonly ZipEntry[], object]>([
    ["macros", wordParts([{ name: "word/vbaProject.bin", data: "x" }]), refused("macros")],
    [
      "the macro content type, the part renamed",
      wordParts([{ name: "word/a.bin", data: "x" }], "ms-word.document.macroEnabled.main"),
      refused("macros"),
    ],
    [
      "a macro part declared beside a plain document",
      wordParts(
        [],
        wordMainType,
        '<Override PartName="/word/x.bin" ContentType="application/vnd.ms-office.vbaProject"/>',
      ),
      refused("macros"),
    ],
    [
      "a main part under a name that is not read",
      wordParts(
        [],
        wordMainType,
        '<Override PartName="/word/document.dat" ContentType="application/vnd.x.document.main+xml"/>',
      ),
      refused("damaged", "part-name"),
    ],
    ["a macro relationship", withRelationship("vbaProject", "x.bin", ""), refused("macros")],
    [
      "an external template",
      withRelationship("attachedTemplate", "http://a.example/x.dotm"),
      refused("external-link", "attachedTemplate"),
    ],
    [
      "an external template, obfuscated with character references",
      withRelationship("attachedTemplate", "&#x68;ttp://a.example", " TargetMode='&#69;xternal'"),
      refused("external-link", "attachedTemplate"),
    ],
    ["an external image", withRelationship("image", "http://a.example/p.png"), refused("external-link", "image")],
    [
      "a link to a network share",
      withRelationship("hyperlink", "file://///host/a"),
      refused("external-link", "hyperlink"),
    ],
    ["a link to a program", withRelationship("hyperlink", "file:///C:/a.exe"), refused("external-link", "hyperlink")],
    [
      "a link to a protocol handler",
      withRelationship("hyperlink", "ms-msdt:/id"),
      refused("external-link", "hyperlink"),
    ],
    [
      "a picture fetched by a field",
      withBody(`<w:fldSimple w:instr='INCLUDEPICTURE "http://a.example/p" \\d'/>`),
      refused("active-content", "INCLUDEPICTURE"),
    ],
    ["an OLE object", withRelationship("oleObject", "embeddings/o.bin", ""), refused("active-content", "OLE")],
    [
      "an embedded file",
      wordParts([{ name: "word/embeddings/a.xlsx", data: "x" }]),
      refused("active-content", "EmbeddedFile"),
    ],
    [
      "a DDE field",
      withBody(`<w:fldSimple w:instr=' DDEAUTO c:\\\\cmd.exe "/k calc" '/>`),
      refused("active-content", "DDEAUTO"),
    ],
    [
      "a DDE field spread over runs",
      withBody(
        fieldChar("begin") +
          instrText(" D") +
          instrText("DE") +
          instrText("AUTO c:\\cmd ") +
          fieldChar("separate") +
          fieldChar("end"),
      ),
      refused("active-content", "DDEAUTO"),
    ],
    [
      "a DDE field cut by a comment",
      withBody(`${fieldChar("begin")}<w:r><w:instrText>D<!-- -->D<![CDATA[E]]> c</w:instrText></w:r>`),
      refused("active-content", "DDE"),
    ],
    [
      "a field whose name is computed by a nested field",
      withBody(
        fieldChar("begin") + fieldChar("begin") + instrText(" QUOTE 68 68 69 ") + fieldChar("end") + fieldChar("end"),
      ),
      refused("active-content", "field"),
    ],
    [
      "a DOCTYPE declaration",
      wordParts([{ name: "word/document.xml", data: '<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>' }]),
      refused("doctype"),
    ],
    [
      "tags that are nested without end",
      wordParts([{ name: "word/document.xml", data: "<a>".repeat(1_001) + "</a>".repeat(1_001) }]),
      refused("damaged", "xml"),
    ],
    [
      "a tag with countless attributes",
      withBody(`<w:p ${Array.from({ length: 1_001 }, (_, index) => `a${index}=""`).join(" ")}/>`),
      refused("damaged", "xml"),
    ],
    [
      "a part in another encoding",
      wordParts([{ name: "word/document.xml", data: '<?xml version="1.0" encoding="UTF-7"?><a/>' }]),
      refused("damaged", "encoding"),
    ],
  ])("%s", async (_what, parts, outcome) => {
    expect(await inspect(parts)).toEqual(outcome);
  });

  it("but accepts page numbers, a table of contents and the word DDEAUTO in body text", async () => {
    const fields = fieldChar("begin") + instrText(" TOC \\o ") + fieldChar("separate");
    const nested = fieldChar("begin") + instrText(" PAGEREF _Toc1 ") + fieldChar("separate");
    const ends = fieldChar("end") + fieldChar("end");
    const text = "<w:r><w:t>DDEAUTO hidden</w:t></w:r>";
    expect(await inspect(withBody(fields + nested + text + ends))).toMatchObject({
      outcome: "accepted",
    });
  });
});

describe("rejects a malicious ZIP", () => {
  const zeros = Buffer.alloc(64 * 2 ** 20);
  const bomb = { packed: deflateRawSync(zeros), size: 4096, data: "" };

  it.each<[string, readonly ZipEntry[], object]>([
    ["path traversal", wordParts([{ name: "../../etc/x", data: "" }]), refused("unsafe-path")],
    ["an absolute path", wordParts([{ name: "/etc/x", data: "" }]), refused("unsafe-path")],
    ["a Windows path", wordParts([{ name: "word\\..\\x", data: "" }]), refused("unsafe-path")],
    ["a password", wordParts([{ name: "word/x.xml", data: "", flags: 1 }]), refused("encrypted")],
    [
      "a part larger than its declared size",
      wordParts([{ name: "word/media/a.emf", ...bomb }]),
      refused("decompression-bomb", "ratio"),
    ],
    [
      "an XML part larger than its declared size",
      wordParts([{ name: "word/a.xml", ...bomb }]),
      refused("decompression-bomb", "size"),
    ],
    ["duplicate part names", [...wordParts(), { name: "word/Document.xml", data: "x" }], refused("damaged", "zip")],
  ])("%s", async (_what, parts, outcome) => {
    expect(await inspect(parts)).toEqual(outcome);
  });

  it("bytes hidden before its entries, or overlapping entries", async () => {
    const zip = makeZip(wordParts());
    const shifted = Buffer.concat([Buffer.from("PK\x03\x04"), zip]);
    const shiftedOutcome = await inspectFile({ bytes: shifted, declaredType: "" });
    expect(shiftedOutcome).toMatchObject({ outcome: "refused", reason: "polyglot" });
    const overlapping = Buffer.from(zip);
    const first = overlapping.indexOf("PK\x01\x02");
    const second = overlapping.indexOf("PK\x01\x02", first + 4);
    const name = overlapping.subarray(first + 46, first + 46 + 19);
    name.copy(overlapping, second + 46);
    overlapping.writeUInt32LE(0, second + 42);
    const outcome = await inspectFile({ bytes: overlapping, declaredType: "" });
    expect(outcome).toMatchObject({ outcome: "refused" });
  });

  it("an entry nested inside another, as in an overlapping ZIP bomb", async () => {
    const inner = { name: "word/media/b.emf", data: "x".repeat(99) };
    const record = localRecordOf(makeZip([inner]));
    const outer = { name: "word/media/a.emf", data: record };
    const packed = deflateRawSync(record, { level: 0 });
    const zip = makeZip([...wordParts(), { ...outer, packed }, inner]);
    const within = zip.indexOf(record);
    const own = zip.indexOf(record, within + 1);
    const bytes = Buffer.concat([zip.subarray(0, own), zip.subarray(own + record.length)]);
    const end = bytes.length - 22;
    bytes.writeUInt32LE(own, end + 16);
    bytes.writeUInt32LE(within, bytes.lastIndexOf("PK\x01\x02") + 42);
    expect(await inspectFile({ bytes, declaredType: "" })).toEqual(refused("decompression-bomb", "overlap"));
  });

  it("entries that are each within the size limit but exceed it together", async () => {
    const parts = Array.from({ length: 5 }, (_, index) => ({
      name: `word/media/${index}.emf`,
      data: randomBytes(10_000),
    }));
    const bytes = makeZip(wordParts(parts));
    const within = (inflatedBytes: number) => inspectFile({ bytes, declaredType: "", limits: { inflatedBytes } });
    expect(await within(60_000)).toMatchObject({ outcome: "accepted" });
    expect(await within(45_000)).toEqual(refused("decompression-bomb", "size"));
  });
});
