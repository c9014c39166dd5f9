import { Zip, ZipDeflate, zipSync } from "fflate";

/** A file to add to an archive. Its text comes in chunks, so that a large file is never fully in memory. */
type ZipPart = { readonly name: string; readonly pieces: Iterable<string> };

/** The earliest date that ZIP can store, in local time. A fixed date makes the output deterministic. */
const modifiedAt = "1980-01-01T00:00:00";

/** Compresses text files into a ZIP archive. No file may reach 4 GB. */
export const packZip = (parts: readonly ZipPart[]): Promise<Uint8Array> =>
  new Promise((resolve, reject) => {
    const chunks: Uint8Array[] = [];
    const archive = new Zip((error, chunk, isLast) => {
      if (error) reject(error);
      else chunks.push(chunk);
      if (isLast) resolve(Buffer.concat(chunks));
    });
    for (const { name, pieces } of parts) {
      const file = new ZipDeflate(name, { level: 4 });
      file.mtime = modifiedAt;
      archive.add(file);
      for (const piece of pieces) file.push(Buffer.from(piece));
      file.push(new Uint8Array(), true);
    }
    archive.end();
  });

/** Stores files in a ZIP archive uncompressed, because PDFs and photos are compressed already. */
export const packFiles = (files: readonly { readonly name: string; readonly bytes: Uint8Array }[]): Uint8Array =>
  zipSync(Object.fromEntries(files.map(({ name, bytes }) => [name, bytes])), {
    level: 0,
    mtime: modifiedAt,
  });
