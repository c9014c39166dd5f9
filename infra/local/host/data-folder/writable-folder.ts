import { accessSync, constants, existsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { errorCodeOf, StartFailure } from "../../errors.ts";

/** What the host writes into. Other files are replaced by renaming, or never change. */
const writtenPaths = [
  "",
  "host.lock",
  "dynamodb",
  "dynamodb/tables.sqlite",
  "kms",
  "later",
  "logs",
  "s3",
  "s3/index.sqlite",
  "s3/objects",
  "s3/staging",
  "ses",
  "states",
  "states/states.sqlite",
];

/** Throws `StartFailure` if the data folder cannot be written or created. Changes nothing. */
export function assertDataFolderWritable(folder: string): void {
  const existing = writtenPaths.map((path) => join(folder, path)).filter((path) => existsSync(path));
  for (const path of existing.length > 0 ? existing : [folder]) assertWritable(path, "set DATA_DIR");
}

/** Throws `StartFailure` if a path, or its closest existing parent, is not writable. */
export function assertWritable(path: string, alternative: string, platform = process.platform): void {
  let existing = resolve(path);
  while (!existsSync(existing)) {
    if (dirname(existing) === existing)
      throw new StartFailure(`the drive ${existing} does not exist: connect it, or ${alternative}`);
    existing = dirname(existing);
  }
  if (isWritable(existing, platform)) return;
  throw new StartFailure(
    `${existing} cannot be written, so nothing was changed: give this user write permission, or ${alternative}`,
  );
}

function isWritable(path: string, platform: NodeJS.Platform): boolean {
  const stats = statSync(path);
  // Windows ignores a folder's read-only attribute, and sets it on folders such as Documents.
  const hasWriteBits = platform !== "win32" || !stats.isDirectory();
  // The system lets root write anywhere, but a folder that was made read-only is meant to stay unchanged.
  if (hasWriteBits && (stats.mode & 0o222) === 0) return false;
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch (error) {
    if (["EACCES", "EPERM", "EROFS"].includes(errorCodeOf(error) ?? "")) return false;
    throw error;
  }
}
