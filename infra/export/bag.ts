import { createHash } from "node:crypto";
import { appendFileSync, createReadStream, createWriteStream, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";

export type Bag = ReturnType<typeof createBag>;

const hashText = (content: string | Uint8Array): string => createHash("sha256").update(content).digest("hex");

async function hashFile(file: string): Promise<{ readonly sha256: string; readonly size: number }> {
  const hash = createHash("sha256");
  const stream = createReadStream(file);
  await pipeline(stream, hash);
  return { sha256: hash.digest("hex"), size: stream.bytesRead };
}

/** Writes a BagIt 1.0 folder (RFC 8493). Paths are relative to its `data` folder. */
export function createBag(folder: string) {
  const manifest = "manifest-sha256.txt";
  /** The files that are still growing, each with the lines that wait to be sorted. */
  const growing = new Map<string, Map<string, string>>();
  const total = { files: 0, bytes: 0 };

  const prepare = (path: string): string => {
    const file = join(folder, "data", path);
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    return file;
  };
  const list = (path: string, sha256: string, size: number): void => {
    appendFileSync(join(folder, manifest), `${sha256}  data/${path}\n`);
    total.files += 1;
    total.bytes += size;
  };
  const getLines = (path: string) => growing.get(path) ?? growing.set(path, new Map()).get(path);

  return {
    total,
    list,
    write: (path: string, bytes: Uint8Array): void => {
      writeFileSync(prepare(path), bytes, { flag: "wx" });
      list(path, hashText(bytes), bytes.length);
    },
    /** Returns what was written. The caller lists the file, because it may try again. */
    stream: async (path: string, content: AsyncIterable<Uint8Array>) => {
      const file = prepare(path);
      await pipeline(content, createWriteStream(file));
      return hashFile(file);
    },
    append: (path: string, text: string): void => {
      getLines(path);
      appendFileSync(prepare(path), text);
    },
    addSorted: (path: string, key: string, text: string): void => {
      getLines(path)?.set(key, text);
    },
    /** `bagit.txt` comes last, so that an interrupted export never validates. */
    finish: async (day: string): Promise<void> => {
      for (const [path, lines] of growing) {
        const file = prepare(path);
        const sorted = [...lines].toSorted(([a], [b]) => (a < b ? -1 : 1));
        appendFileSync(file, sorted.map(([, text]) => text).join(""));
        const { sha256, size } = await hashFile(file);
        list(path, sha256, size);
      }
      const declaration = "BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n";
      // With the optional `Payload-Oxum`, bagit.py stops at the totals, and does not name a stray or missing file.
      const info = `Bagging-Date: ${day}\n`;
      const tags = [
        `${hashText(declaration)}  bagit.txt\n`,
        `${hashText(info)}  bag-info.txt\n`,
        `${(await hashFile(join(folder, manifest))).sha256}  ${manifest}\n`,
      ];
      writeFileSync(join(folder, "bag-info.txt"), info);
      writeFileSync(join(folder, "tagmanifest-sha256.txt"), tags.join(""));
      writeFileSync(join(folder, "bagit.txt"), declaration);
    },
  };
}
