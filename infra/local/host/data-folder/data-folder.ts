import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { StartFailure } from "../../errors.ts";
import { readFolderMarker } from "../migrations/folder-marker.ts";
import { restoreStagingName } from "./data-entries.ts";
import { tryLockFile } from "./file-lock.ts";
import { assertDataFolderWritable } from "./writable-folder.ts";

/** A data folder locked by this host until it is released or the process ends. */
export type DataFolder = {
  readonly path: string;
  /** Whether the previous owner died without releasing the folder. */
  readonly wasAbandoned: boolean;
  /** Records the host's URL, which is shown to any other process that tries to lock the folder. */
  readonly announce: (url: string) => void;
  readonly release: () => void;
};

/** Another process has locked the data folder. `url` is its address, once it is listening. */
export class FolderInUse extends StartFailure {
  readonly url: string | undefined;

  constructor(folder: string, owner: string) {
    super(`${folder} is in use by ${owner}: stop it, or set DATA_DIR`);
    this.url = /answers at (\S+)$/u.exec(owner)?.[1];
  }
}

/** Refuses a data folder that is half restored, of a newer format or not writable. Changes nothing. */
export function assertFolderUsable(folder: string): void {
  if (existsSync(join(folder, restoreStagingName)))
    throw new StartFailure(`${folder} has an unfinished restore: let it end, or restore again`);
  if (existsSync(join(folder, "format.json"))) readFolderMarker(folder);
  assertDataFolderWritable(folder);
}

export function lockDataFolder(folder: string): DataFolder {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const path = realpathSync(folder);
  const ownerFile = join(path, "host.txt");
  const lock = tryLockFile(join(path, "host.lock"));
  if (!lock) throw new FolderInUse(folder, readOwner(ownerFile));
  const wasAbandoned = existsSync(ownerFile);
  writeFileSync(ownerFile, `process ${process.pid}`);

  return {
    path,
    wasAbandoned,
    announce: (url) => {
      writeFileSync(ownerFile, `process ${process.pid}, which answers at ${url}`);
    },
    release: () => {
      rmSync(ownerFile, { force: true });
      lock.close();
    },
  };
}

function readOwner(ownerFile: string) {
  try {
    return readFileSync(ownerFile, "utf8");
  } catch {
    return "another process";
  }
}
