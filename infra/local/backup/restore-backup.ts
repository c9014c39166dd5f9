import { copyFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { takeDataFolder } from "../data-folder.ts";
import { StartFailure } from "../reason-of.ts";
import { assertDataFolderWritable, assertWritable } from "../writable-folder.ts";
import { wholeContents } from "./contents.ts";

/** Whoever gives it means that what is there shall make room. */
export const wordToReplace = "replace";

/** When a backup was made, and where the data went that it took the place of. */
type Restored = { readonly madeAt: string; readonly before: string | undefined };

/**
 * Puts a backup where the system keeps its data. A broken one, or one of a newer version, changes nothing; data
 * that is there makes room only by a word, and is kept beside.
 */
export const restoreBackup = async (
  from: string,
  dataDir: string,
  word: string | undefined,
): Promise<Restored> => {
  const { files, madeAt } = await wholeContents(from);
  const path = resolve(dataDir);
  assertDataFolderWritable(path);
  // The backup is assembled beside the data folder and then renamed.
  assertWritable(dirname(path), "set DATA_DIR");
  const isUsed = existsSync(path) && readdirSync(path).length > 0;
  if (isUsed && word !== wordToReplace) {
    throw new StartFailure(
      `${dataDir} holds data: to put the backup in its place, add the word ${wordToReplace}; what is there is kept beside it`,
    );
  }
  // Refused while a host runs there.
  const folder = takeDataFolder(path);
  try {
    const draft = `${path}.restoring`;
    rmSync(draft, { recursive: true, force: true });
    for (const { path: file } of files) {
      mkdirSync(dirname(join(draft, file)), { recursive: true, mode: 0o700 });
      copyFileSync(join(from, file), join(draft, file));
    }
    // Empty before the first paper, and missed by the host if it were not there.
    mkdirSync(join(draft, "s3/objects"), { recursive: true, mode: 0o700 });
    const before = isUsed ? `${path}.before-${stamp(new Date())}` : undefined;
    if (before === undefined) rmSync(path, { recursive: true });
    else renameSync(path, before);
    renameSync(draft, path);
    return { madeAt, before };
  } finally {
    folder.release();
  }
};

const stamp = (at: Date): string => at.toISOString().slice(0, 19).replaceAll(/[:T]/gu, "-");
