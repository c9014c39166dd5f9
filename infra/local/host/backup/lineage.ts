import { join } from "node:path";
import * as z from "zod";
import { describeError } from "../../errors.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";

/** The backups whose work some data contains. Each is named by the time at which it was made. */
export const Lineage = z.object({
  /** Releases before 0.15 kept no list, so all their backups until this time count. */
  unlistedUntil: z.iso.datetime(),
  backups: z.array(z.iso.datetime()),
});
export type Lineage = z.infer<typeof Lineage>;

type Backup = { readonly madeAt: string; readonly lineage?: Lineage | undefined };

/** A backup leaves this file out, and has its lineage in its manifest. */
export const lineageName = "backup-lineage.json";

/** Whether `backup` contains all the work of `other`. Being newer is not enough, because its data may have gone back. */
export function descendsFrom(backup: Backup, other: Backup): boolean {
  const { unlistedUntil, backups } = lineageOf(backup);
  return other.lineage ? backups.includes(other.madeAt) : other.madeAt <= unlistedUntil;
}

export const lineageOf = ({ madeAt, lineage }: Backup): Lineage => lineage ?? { unlistedUntil: madeAt, backups: [] };

/** Adds a backup to the data's lineage, and returns the result. A full data disk must not stop a backup to another. */
export function extendLineage(dataDir: string, madeAt: string): Lineage {
  const earlier = lineageOf({ madeAt, lineage: readLineage(dataDir) });
  const lineage = { ...earlier, backups: [...earlier.backups, madeAt] };
  try {
    writeLineage(dataDir, lineage);
  } catch (error) {
    console.error(`suy-ton: the backup was not added to ${lineageName}: ${describeError(error)}`);
  }
  return lineage;
}

export function writeLineage(dataDir: string, lineage: Lineage): void {
  writeFileAtomically(join(dataDir, lineageName), JSON.stringify(lineage));
}

function readLineage(dataDir: string): Lineage | undefined {
  try {
    const text = readTextFile(join(dataDir, lineageName));
    return text === undefined ? undefined : Lineage.parse(JSON.parse(text));
  } catch {
    console.error(`suy-ton: ${lineageName} cannot be read, so the list of backups begins again`);
    return undefined;
  }
}
