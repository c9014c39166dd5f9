import { crc32, deflateRawSync } from "node:zlib";

/**
 * One ZIP entry. `packed` and `size` override the compressed bytes and the declared size, to build
 * malformed files.
 */
export type ZipEntry = {
  readonly name: string;
  readonly data: string | Buffer;
  readonly packed?: Buffer;
  readonly size?: number;
  readonly flags?: number;
};

const contentTypesXml = (main: string, overrides = "") =>
  `<?xml version="1.0" encoding="UTF-8"?><Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types"><Default Extension="xml" ContentType="application/xml"/><Override PartName="/word/document.xml" ContentType="application/vnd.${main}+xml"/>${overrides}</Types>`;

/**
 * The content type of a Word main document part, without its `application/vnd.` prefix and `+xml`
 * suffix.
 */
export const wordMainType = "openxmlformats-officedocument.wordprocessingml.document.main";

/**
 * Returns the entries of a minimal Word file. An extra entry replaces the default of the same name.
 */
export const wordParts = (
  extraEntries: readonly ZipEntry[] = [],
  main = wordMainType,
  extraTypes = "",
): readonly ZipEntry[] => {
  const parts = [
    { name: "[Content_Types].xml", data: contentTypesXml(main, extraTypes) },
    { name: "word/document.xml", data: wordDocumentXml("<w:p/>") },
  ];
  const replaced = new Set(extraEntries.map(({ name }) => name));
  return [...parts.filter(({ name }) => !replaced.has(name)), ...extraEntries];
};

/** Wraps body XML in a `word/document.xml` root element. */
export const wordDocumentXml = (body: string) =>
  `<?xml version="1.0"?><w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>${body}</w:body></w:document>`;

/** Builds the relationships entry of a Word file from `<Relationship>` elements. */
export const relationshipsEntry = (rows: string) => ({
  name: "word/_rels/document.xml.rels",
  data: `<Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships">${rows}</Relationships>`,
});

/** Builds a ZIP archive byte by byte, without validating its entries. */
export const makeZip = (parts: readonly ZipEntry[]): Buffer => {
  const local: Buffer[] = [];
  const central: Buffer[] = [];
  let offset = 0;
  for (const part of parts) {
    const data = Buffer.from(part.data);
    const packed = part.packed ?? deflateRawSync(data);
    const name = Buffer.from(part.name);
    const fields = Buffer.alloc(26);
    fields.writeUInt16LE(20, 0);
    fields.writeUInt16LE(part.flags ?? 0, 2);
    fields.writeUInt16LE(8, 4);
    fields.writeUInt32LE(crc32(data), 10);
    fields.writeUInt32LE(packed.length, 14);
    fields.writeUInt32LE(part.size ?? data.length, 18);
    fields.writeUInt16LE(name.length, 22);
    const tail = Buffer.alloc(14);
    tail.writeUInt32LE(offset, 10);
    const head = Buffer.concat([Buffer.from("PK\x03\x04"), fields, name, packed]);
    central.push(Buffer.from("PK\x01\x02\x14\x00"), fields, tail, name);
    local.push(head);
    offset += head.length;
  }
  const directory = Buffer.concat(central);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(parts.length, 4);
  end.writeUInt16LE(parts.length, 6);
  end.writeUInt32LE(directory.length, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...local, directory, Buffer.from("PK\x05\x06"), end]);
};
