import { join } from "node:path";
import * as z from "zod";
import { describeError } from "../../errors.ts";
import { readBackupOutcome } from "../backup/backup-outcome.ts";
import { readCopyOutcome } from "../backup/copy-outcome.ts";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";
import type { Figure } from "../monitoring/figures.ts";

type BackupWatch = {
  readonly isStale: () => boolean;
  /** Counts time in which the server ran. Data does not change while it is off. */
  readonly addRunningTime: (ms: number) => void;
  readonly figure: () => Figure;
};

/** How long the server has run since the backup or copy that ended at `since`. */
const BackupAge = z.object({ since: z.string(), runningMs: z.number() });

const hourMs = 3_600_000;
const maxAgeHours = 36;

/** Watches the outcomes that `backup … replace` and `copy` record. Until the first one, nothing is stale. */
export function createBackupWatch(folder: string): BackupWatch {
  const path = join(folder, "backup-age.json");
  let age = readAge(path);
  const runningMsSince = (at: string | undefined) => (age && age.since === at ? age.runningMs : 0);

  const figure = (): Figure => {
    const hours = Math.floor(runningMsSince(readOlderOutcomeTime(folder)) / hourMs);
    const problems = listProblems(folder);
    const problem = problems.length > 0 ? problems.join(". ") : "No recent backup has ended, or its copy has not";
    return {
      name: "BackupStale",
      description: `${problem}. Running hours since the last backup`,
      label: "Sao lưu bị lỗi hoặc đã quá lâu. Số giờ chạy từ lần sao lưu trước",
      periodMinutes: 1,
      value: hours,
      state: problems.length > 0 || hours >= maxAgeHours ? "ALARM" : "OK",
    };
  };
  return {
    figure,
    isStale: () => figure().state === "ALARM",
    addRunningTime: (ms) => {
      const since = readOlderOutcomeTime(folder);
      if (since === undefined) return;
      age = { since, runningMs: runningMsSince(since) + ms };
      try {
        writeFileAtomically(path, JSON.stringify(age));
      } catch (error) {
        // A full disk must not stop the alarms, which are checked next.
        console.error(`suy-ton: cannot record the backup's age: ${describeError(error)}`);
      }
    },
  };
}

function listProblems(folder: string): string[] {
  const { failure, loss } = readBackupOutcome(folder) ?? {};
  const copyFailure = readCopyOutcome(folder)?.failure;
  return [
    failure === undefined ? loss : `The last backup failed: ${failure}`,
    copyFailure === undefined ? undefined : `The last copy failed: ${copyFailure}`,
  ].filter((problem) => problem !== undefined);
}

/** A copy that hangs or is killed records nothing, so only its age shows it. */
function readOlderOutcomeTime(folder: string): string | undefined {
  const times = [readBackupOutcome(folder)?.at, readCopyOutcome(folder)?.at];
  return times.filter((time) => time !== undefined).toSorted()[0];
}

function readAge(path: string): z.infer<typeof BackupAge> | undefined {
  const text = readTextFile(path);
  try {
    return text === undefined ? undefined : BackupAge.parse(JSON.parse(text));
  } catch {
    console.error(`suy-ton: ${path} is corrupt, so the backup's age is counted from now`);
    return undefined;
  }
}
