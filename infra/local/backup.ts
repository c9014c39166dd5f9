import { commandLine } from "../installation.ts";
import { makeBackup } from "./backup/make-backup.ts";
import { reasonOf } from "./reason-of.ts";

const usage = `usage: ${commandLine("backup")} <new folder>
Copies everything in DATA_DIR, keys included, also while the system runs.`;

const [into, ...more] = process.argv.slice(2);
if (into === undefined || more.length > 0) {
  console.error(usage);
  process.exitCode = 2;
} else {
  process.umask(0o077);
  try {
    const count = await makeBackup(process.env["DATA_DIR"] ?? ".local", into, process.env);
    console.log(
      `${count} files are in ${into}. The keys are among them: keep it where nobody else reads it.\nTwo backups of one open vote tell which ballots came between them: keep only the last.`,
    );
  } catch (error) {
    console.error(`suy-ton: ${reasonOf(error)}`);
    process.exitCode = 1;
  }
}
