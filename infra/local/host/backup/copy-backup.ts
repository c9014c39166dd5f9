import { existsSync, mkdtempDisposableSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { quoteForShell } from "#infra/installation.ts";
import { describeError, StartFailure } from "../../errors.ts";
import { isInside, resolveLinks } from "../data-folder/folder-paths.ts";
import { readSystemId } from "../data-folder/system-id.ts";
import { type BackupManifest, manifestName, readBackupManifest, verifyBackup } from "./contents.ts";
import { readCopyOutcome, recordCopyOutcome } from "./copy-outcome.ts";
import { descendsFrom } from "./lineage.ts";
import { readCopyList } from "./remote-copies.ts";
import { assertDestination, isRemote, runRsync } from "./rsync.ts";

type Copy = {
  readonly backupFolder: string;
  readonly destination: string;
  /** Whether the operator gives up a `latest` that holds other work. */
  readonly discardsLatest?: boolean;
};

const copyOptions = ["-a", "--checksum", "--mkpath", "--delay-updates", "--delete-after", "--link-dest=../latest"];

/**
 * Copies a backup to the folders that it names, and records the outcome for the server's alarm. Returns those folders:
 * none if the data is not live.
 */
export async function copyBackup(dataDir: string, copy: Copy): Promise<string[]> {
  const id = readSystemId(dataDir);
  if (id === undefined) throw new StartFailure(`${dataDir} holds no data of this system: set DATA_DIR`);
  const { backupFolder, destination, discardsLatest = false } = copy;

  try {
    assertDestination(destination);
    const manifest = await verifyBackup(backupFolder);
    const targets = readCopyList(backupFolder, id).map((folder) => `${destination}/${folder}`);
    const [latest] = targets;
    if (latest === undefined) return [];

    if (!isRemote(destination)) assertLocalDestination(dataDir, copy);
    if (!discardsLatest) assertNoWorkOverwritten(manifest, latest, copy);
    for (const target of targets) runRsync(copyOptions, `${resolve(backupFolder)}/`, `${target}/`);

    const isOnOtherDisk = !isRemote(destination) && statSync(destination).dev !== statSync(dataDir).dev;
    recordCopyOutcome(dataDir, { mountedFolder: isOnOtherDisk ? destination : undefined });
    return targets;
  } catch (error) {
    const { mountedFolder } = readCopyOutcome(dataDir) ?? {};
    recordCopyOutcome(dataDir, { failure: describeError(error), mountedFolder });
    throw error;
  }
}

function assertLocalDestination(dataDir: string, { backupFolder, destination }: Copy): void {
  const parent = [dataDir, backupFolder].find((folder) => isInside(resolveLinks(folder), resolveLinks(destination)));
  if (parent !== undefined) throw new StartFailure(`${destination} is inside ${parent}: name a folder outside it`);

  // An unplugged disk leaves its mount point, in which the copy would land on the server's own disk.
  if (readCopyOutcome(dataDir)?.mountedFolder !== destination) return;
  if (existsSync(destination) && statSync(destination).dev !== statSync(dataDir).dev) return;
  throw new StartFailure(
    `the disk that held ${destination} is not connected: connect it, or create that folder on a new one`,
  );
}

function assertNoWorkOverwritten(manifest: BackupManifest, latest: string, { backupFolder, destination }: Copy): void {
  const existing = fetchManifest(latest);
  if (existing === "missing") return;
  if (existing !== "unreadable" && descendsFrom(manifest, existing)) return;

  const finding =
    existing === "unreadable"
      ? `has a damaged ${manifestName}, so it cannot be compared with this server's data`
      : `is a backup of ${existing.madeAt} that this server's data does not come from, and may hold work that the server lacks. To get that work back, restore it by "Recover" in the manual`;
  const discard = `sudo suy-ton copy ${quoteForShell(resolve(backupFolder))} ${quoteForShell(destination)} replace`;
  throw new StartFailure(`no copy was overwritten, because ${latest} ${finding}. To discard it, run "${discard}"`);
}

function fetchManifest(folder: string): BackupManifest | "missing" | "unreadable" {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "suy-ton-copy-"));
  // rsync can ignore a missing file, but reports a missing folder like one that it may not read. So create it first.
  runRsync(["--dirs", "--mkpath"], `${scratch.path}/`, `${folder}/`);
  runRsync(["--ignore-missing-args"], `${folder}/${manifestName}`, `${scratch.path}/`);

  if (!existsSync(join(scratch.path, manifestName))) return "missing";
  return readBackupManifest(scratch.path) ?? "unreadable";
}
