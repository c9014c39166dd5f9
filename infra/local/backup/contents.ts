import { createHash } from "node:crypto";
import { createReadStream, readdirSync, statSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { pipeline } from "node:stream/promises";
import * as z from "zod";
import { currentFormat } from "../../../schemas/data-format.ts";
import { readKept } from "../kept-file.ts";
import { readFolderMarker } from "../migrations/folder-marker.ts";
import { StartFailure } from "../reason-of.ts";

/**
 * The `format` of a backup is the data format in it, so that an older release refuses what it cannot read.
 * Backups of unmigrated data say 1, which is the only value that the release of data format 2 accepts.
 */
const backupFormat = (folder: string): number => {
  const format = readFolderMarker(folder)?.format ?? 1;
  return format <= 2 ? 1 : format;
};

/** What a backup says of itself: every file in it, so that a broken one is told from a whole one. */
const Contents = z.object({
  format: z.int().positive(),
  madeAt: z.iso.datetime(),
  files: z.array(z.object({ path: z.string(), size: z.int(), sha256: z.string() })).min(1),
});
type Contents = z.infer<typeof Contents>;

const listIn = (folder: string) => join(folder, "contents.json");

/** Every file below a folder, by its path from there. */
export const filesBelow = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    .toSorted();

const described = async (folder: string, path: string): Promise<Contents["files"][number]> => {
  const hash = createHash("sha256");
  await pipeline(createReadStream(join(folder, path)), hash);
  return { path, size: statSync(join(folder, path)).size, sha256: hash.digest("hex") };
};

/** Writes the list that makes a folder of files a backup; it comes last, so half a backup has none. */
export const writeContents = async (folder: string, madeAt: string): Promise<number> => {
  const files: Contents["files"] = [];
  for (const path of filesBelow(folder)) files.push(await described(folder, path));
  writeFileSync(listIn(folder), JSON.stringify({ format: backupFormat(folder), madeAt, files }));
  return files.length;
};

/** The files of a backup that is whole; throws `StartFailure` for any other, before anything is done with it. */
export const wholeContents = async (folder: string): Promise<Contents> => {
  const text = readKept(listIn(folder));
  if (text === undefined) throw new StartFailure(`${folder} is no backup, or one that was cut off`);
  // The marker, if there is one, also names the version that wrote the data.
  readFolderMarker(folder);
  const given = z.object({ format: z.int() }).safeParse(parsed(text));
  if (given.data && given.data.format > currentFormat) {
    throw new StartFailure(
      `${folder} was made by a newer version of this program: update it, then restore`,
    );
  }
  const read = Contents.safeParse(parsed(text));
  if (!read.success)
    throw new StartFailure(`${folder} is broken: its contents.json cannot be read`);
  const there = new Set(filesBelow(folder));
  for (const file of read.data.files) {
    const found = there.has(file.path) && (await described(folder, file.path));
    if (!found || found.sha256 !== file.sha256) {
      throw new StartFailure(
        `${folder} is broken: ${file.path} is ${found ? "not as it was written" : "missing"}; nothing was changed`,
      );
    }
  }
  return read.data;
};

const parsed = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};
