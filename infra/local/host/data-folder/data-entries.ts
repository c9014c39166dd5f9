import { readdirSync } from "node:fs";

/** Where a restore assembles the backup. While it exists, the data may be half replaced. */
export const restoreStagingName = ".restoring";

/** The lock, the state of backups, a mount point's own folder, a restore in progress, and replaced data. */
const foreignEntry =
  /^(?:host\.(?:lock|lock-journal|txt)|backup-(?:outcome|age)\.json|copy-outcome\.json|lost\+found|\.restoring|before-[\d-]+)$/u;

/** Lists the files and folders at the top of a data folder that make up its data. */
export const listDataEntries = (folder: string): string[] =>
  readdirSync(folder).filter((name) => !foreignEntry.test(name));
