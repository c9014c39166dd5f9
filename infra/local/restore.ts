import { commandLine, startCommandLine } from "../installation.ts";
import { restoreBackup, wordToReplace } from "./backup/restore-backup.ts";
import { reasonOf } from "./reason-of.ts";

const usage = `usage: ${commandLine("restore")} <folder of a backup> [${wordToReplace}]
Puts a backup into DATA_DIR. Data that is there makes room only with the word "${wordToReplace}".`;

const [from, word, ...more] = process.argv.slice(2);
if (from === undefined || more.length > 0) {
  console.error(usage);
  process.exitCode = 2;
} else {
  process.umask(0o077);
  try {
    const dataDir = process.env["DATA_DIR"] ?? ".local";
    const { madeAt, before } = await restoreBackup(from, dataDir, word);
    console.log(`${dataDir} is as it was at ${madeAt}; ${startCommandLine} goes on from there.`);
    if (before !== undefined) console.log(`What was there before is in ${before}.`);
  } catch (error) {
    console.error(`suy-ton: ${reasonOf(error)}`);
    process.exitCode = 1;
  }
}
