import { statSync } from "node:fs";
import { join } from "node:path";
import { isRemote } from "../../backup/rsync.ts";
import { indent } from "./install-files.ts";
import { type Machine, paths } from "./machine.ts";
import type { Settings } from "./settings-file.ts";

/** Runs the job's two commands through the wrapper, as cron will. Returns what the operator must do. */
export async function tryNightlyJob(machine: Machine, { COPY_TO }: Settings): Promise<string[]> {
  machine.print("Making a backup …");
  const backup = await machine.run(paths.wrapper, "backup", paths.backup, "replace");
  if (!backup.isOk) return [`The backup failed:\n${indent(backup.output)}`];
  machine.print(backup.output);

  if (!COPY_TO) {
    machine.print(
      "Warning: COPY_TO is not set, so setup has arranged no copy. Without one, a lost disk takes its backup with it. Run setup again when you have a second machine or disk.",
    );
    return [];
  }

  machine.print(`Copying it to ${COPY_TO} …`);
  const copy = await machine.run(paths.wrapper, "copy", paths.backup, COPY_TO);
  if (copy.isOk) {
    machine.print(copy.output);
    if (isOnDataDisk(machine, COPY_TO)) {
      machine.print(
        `Warning: ${COPY_TO} is on the same disk as the data, so a lost disk takes both. Mount the second disk there, or change COPY_TO in ${paths.settings}, and run setup again.`,
      );
    }
    return [];
  }

  // The command's other failures carry their own advice.
  const advice = copy.output.includes("rsync ended with") ? `\n  ${adviseOnDestination(COPY_TO)}` : "";
  return [`The copy failed:\n${indent(copy.output)}${advice}`];
}

function isOnDataDisk({ root }: Machine, destination: string): boolean {
  const diskOf = (path: string) => statSync(join(root, path), { throwIfNoEntry: false })?.dev;
  return !isRemote(destination) && diskOf(destination) === diskOf(paths.data);
}

function adviseOnDestination(destination: string): string {
  const check = `Check COPY_TO in ${paths.settings}, and that the folder can be written and has room.`;
  if (!isRemote(destination)) return `${check} Its disk needs a Linux file system, such as ext4.`;

  return `${check}
  The second machine must be on, have rsync 3.2.3 or later, and let this machine's root sign in without a password:
    sudo apt install openssh-client
    sudo ssh-keygen -t ed25519 -N "" -f /root/.ssh/id_ed25519   # unless that key exists
    sudo ssh-copy-id ${destination.slice(0, destination.indexOf(":"))}`;
}
