import { VerifyRecordOutput } from "../../schemas/verification.ts";
import { commandLine } from "../installation.ts";
import { exitOnSignal } from "../signals.ts";
import { FolderInUse } from "./data-folder.ts";
import { askHost, startQuietHost } from "./quiet-host.ts";
import { reasonOf } from "./reason-of.ts";

const usage = `usage: ${commandLine("verify")} <number of a decision, id of a nomination, a session or a decision, or: seal, seats>
Proves a record from what is stored in DATA_DIR, without asking anyone.
Ends with 0 when everything fits, 1 when something differs, 2 when nothing could be verified.`;

/** Asks whoever has the data folder: a host that runs, or one that is opened for this alone. */
const verify = async (asked: string): Promise<unknown> => {
  const dataDir = process.env["DATA_DIR"] ?? ".local";
  try {
    const host = await startQuietHost(dataDir, process.env);
    try {
      return await host.verifyRecord({ asked });
    } finally {
      await host.close();
    }
  } catch (error) {
    if (error instanceof FolderInUse && error.url !== undefined) {
      return askHost(error.url, { asked });
    }
    throw error;
  }
};

/** How a report reads on a terminal, and the status that the command ends with. */
type Report = { readonly lines: readonly string[]; readonly status: 0 | 1 | 2 };

/** What a verification came to, in plain sentences. */
const reportOf = (asked: string, output: VerifyRecordOutput): Report => {
  switch (output.outcome) {
    case "unreadable":
      return {
        lines: [
          `"${asked}" is neither a number with its year, such as 01/2022 or 01/QĐ-LMHTXVN/2022, nor the id of a nomination, a session or a decision.`,
        ],
        status: 2,
      };
    case "not-found":
      return { lines: [`There is no ${output.subject} here.`], status: 2 };
    case "fits":
    case "differs": {
      const { checks, subject } = output;
      const wrong = checks.filter(({ differences }) => differences.length > 0);
      const lines = checks.flatMap(({ checked, differences }) => [
        `${differences.length > 0 ? "DIFFERS" : "ok     "}  ${checked}`,
        ...differences.map((difference) => `           - ${difference}`),
      ]);
      const end =
        wrong.length === 0
          ? `Everything fits: ${checks.length} checks of the ${subject}.`
          : `${wrong.length} of ${checks.length} checks of the ${subject} found differences.`;
      return { lines: [...lines, "", end], status: wrong.length === 0 ? 0 : 1 };
    }
  }
};

const [asked, ...more] = process.argv.slice(2);
if (asked === undefined || more.length > 0) {
  console.error(usage);
  process.exitCode = 2;
} else {
  exitOnSignal();
  try {
    const { lines, status } = reportOf(asked, VerifyRecordOutput.parse(await verify(asked)));
    console.log(lines.join("\n"));
    process.exitCode = status;
  } catch (error) {
    console.error(`suy-ton: ${reasonOf(error)}`);
    process.exitCode = 2;
  }
}
