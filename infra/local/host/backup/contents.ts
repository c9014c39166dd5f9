import { createHash } from "node:crypto";
import { createReadStream, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import * as z from "zod";
import { currentDataFormat } from "#schemas/runtime/data-format.ts";
import { StartFailure } from "../../errors.ts";
import { tryParseJson } from "../../try-parse-json.ts";
import { flushFile } from "../data-folder/flush.ts";
import { portablePath } from "../data-folder/folder-paths.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";
import { readFolderMarker } from "../migrations/folder-marker.ts";
import { Lineage } from "./lineage.ts";

/**
 * The `format` of a backup is the data format in it, so that an older release refuses what it cannot read. Backups of
 * unmigrated data say 1, which is the only value that the release of data format 2 accepts.
 */
function backupFormat(folder: string): number {
  const format = readFolderMarker(folder)?.format ?? 1;
  return format <= 2 ? 1 : format;
}

/** Earlier releases wrote the system's own separator, which is a backslash on Windows. */
const ListedPath = z.string().transform((path) => path.replaceAll("\\", "/"));

/** A backup's manifest, `contents.json`: every file with its size and hash, so that damage can be detected. */
const BackupManifest = z.object({
  format: z.int().positive(),
  madeAt: z.iso.datetime(),
  lineage: Lineage.optional(),
  files: z.array(z.object({ path: ListedPath, size: z.int(), sha256: z.string() })).min(1),
});
export type BackupManifest = z.infer<typeof BackupManifest>;

export const manifestName = "contents.json";
const manifestPath = (folder: string) => join(folder, manifestName);

/** Tells the nightly copy where to go. The manifest lists it, because earlier releases replace no backup with other files. */
export const copyListName = "copies.txt";

/** Locked while a backup is written, and removed at its end. It marks what a killed run left behind. */
export const backupLockName = "unfinished-backup.lock";

/** Lists all files under a folder recursively, as sorted relative paths with `/` as the separator. */
export const listFilesRecursively = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => portablePath(folder, join(entry.parentPath, entry.name)))
    .toSorted();

/** Returns a file's SHA-256 in hex. */
export async function hashFile(path: string): Promise<string> {
  const hash = createHash("sha256");
  await pipeline(createReadStream(path), hash);
  return hash.digest("hex");
}

/**
 * Writes a backup's `contents.json` and returns the number of data files. It is written last, so an interrupted backup has
 * none.
 */
export async function writeBackupManifest(folder: string, madeAt: string, lineage?: Lineage): Promise<number> {
  const files: BackupManifest["files"] = [];
  for (const path of listFilesRecursively(folder).filter((name) => !name.startsWith(backupLockName))) {
    const file = join(folder, path);
    // The earlier backup is deleted next, so this one must survive a power cut.
    flushFile(file);
    files.push({ path, size: statSync(file).size, sha256: await hashFile(file) });
  }
  writeFileAtomically(manifestPath(folder), JSON.stringify({ format: backupFormat(folder), madeAt, lineage, files }));
  return files.filter(({ path }) => path !== copyListName).length;
}

/**
 * Checks every file of a backup against its `contents.json` and returns that manifest. Throws `StartFailure` if the
 * backup is incomplete, damaged or of a newer format.
 */
export async function verifyBackup(folder: string): Promise<BackupManifest> {
  const text = readTextFile(manifestPath(folder));
  if (text === undefined) throw new StartFailure(`${folder} is not a backup, or is an incomplete one`);
  // The marker, if there is one, also names the version that wrote the data.
  readFolderMarker(folder);
  const header = z.object({ format: z.int() }).safeParse(tryParseJson(text));
  if (header.data && header.data.format > currentDataFormat) {
    throw new StartFailure(
      `${folder} was made by a newer version of this program: install a release that reads data format ${header.data.format}, then restore`,
    );
  }
  const manifest = BackupManifest.safeParse(tryParseJson(text));
  if (!manifest.success) throw new StartFailure(`${folder} is broken: its contents.json cannot be read`);
  const existingFiles = new Set(listFilesRecursively(folder));
  for (const file of manifest.data.files) {
    const found = existingFiles.has(file.path);
    if (!found || (await hashFile(join(folder, file.path))) !== file.sha256) {
      throw new StartFailure(
        `${folder} is broken: ${file.path} is ${found ? "not as it was written" : "missing"}; nothing was changed`,
      );
    }
  }
  return manifest.data;
}

/** Returns undefined if the manifest is missing or damaged. Checks no file. */
export const readBackupManifest = (folder: string): BackupManifest | undefined =>
  BackupManifest.safeParse(tryParseJson(readTextFile(manifestPath(folder)) ?? "")).data;

/** Lists the files of a folder that its `contents.json` does not name. Without one, that is every file. */
export function listForeignFiles(folder: string): string[] {
  const manifest = readBackupManifest(folder);
  const listed = new Set(manifest && [manifestName, ...manifest.files.map(({ path }) => path)]);
  return listFilesRecursively(folder).filter((path) => !listed.has(path));
}
