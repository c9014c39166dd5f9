import { join } from "node:path";
import { publishedAwardCounts } from "../../../schemas/catalogue/reports/published-award-counts.ts";
import { exitIfHelpAsked } from "../../command-help.ts";
import { workFolder } from "../../installation.ts";
import { describeError } from "../../local/errors.ts";
import {
  assertDataFolderWritable,
  assertWritable,
} from "../../local/host/data-folder/writable-folder.ts";
import { formatAwardTable, scaleFigures, findTotalMismatches } from "./award-table.ts";
import { emptySeasonFolder, parseSeasonOptions, type SeasonName } from "./season-options.ts";
import { type CountName, countNames, runSeason, type SeasonResult } from "./run-season.ts";

/** The year under which the catalogue lists each season's published figures. */
const yearOf = { "2021-H1": 2021 } as const satisfies Readonly<Record<SeasonName, number>>;

/**
 * Runs the season named on the command line. Returns exit code 0 if it matches the published
 * figures, 1 if not, and 2 for bad arguments.
 */
const playSeason = async (): Promise<number> => {
  const options = parseSeasonOptions(process.argv.slice(2));
  if (options.outcome === "refused") {
    console.error(`suy-ton: ${options.reason}`);
    return 2;
  }
  const { season, scale, json } = options;
  const source = publishedAwardCounts.find(({ year }) => year === yearOf[season]);
  if (!source) throw new Error(`the catalogue has no figures for ${season}`);
  const abort = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      abort.abort();
    });
  }
  const dataDir = process.env["DATA_DIR"] ?? join(workFolder, ".local/season");
  const out = join(workFolder, "out/season");
  assertWritable(out, "run the command in another folder");
  assertDataFolderWritable(dataDir);
  emptySeasonFolder(dataDir, season);
  // With --json, stdout holds only the result, so progress goes to stderr.
  const print = json ? console.error : console.log;
  print(`Season ${season}, ${scale} times, in ${dataDir}`);
  const result = await runSeason({
    figures: scaleFigures(source.granted, scale),
    dataDir,
    out,
    signal: abort.signal,
    onReady: (url) => {
      print(`ready ${url}\n`);
    },
    onScene: ({ at, what, milliseconds }) => {
      print(`${at}  ${what} (${(milliseconds / 1000).toFixed(1)} s)`);
    },
  });
  const faults = [...findTotalMismatches(source), ...result.faults];
  const exact = result.exact && faults.length === 0;
  if (json) console.log(JSON.stringify({ season, scale, ...result, exact, faults }));
  else console.log(formatResult({ ...result, exact }, out).join("\n"));
  for (const fault of faults) console.error(`suy-ton: ${fault}`);
  return exact ? 0 : 1;
};

const countLabels: Readonly<Record<CountName, string>> = {
  nominations: "nominations",
  decisions: "decisions, each verified against its records",
  ballots: "ballots by mailed links",
  mails: "mails",
  executions: "executions",
  stateTransitions: "state transitions",
  tableRequests: "requests to the tables",
  seconds: "seconds",
  peakMegabytes: "MB peak memory, host and database",
};

/** Formats a season's result for the terminal: the award table, the counts and the verdict. */
const formatResult = (result: SeasonResult, out: string): string[] => [
  "",
  formatAwardTable(result.awards),
  "",
  ...countNames.map((name) => `${String(result.counted[name]).padStart(8)}  ${countLabels[name]}`),
  "",
  `Decisions, and the report on them: ${out}`,
  result.exact
    ? "Every award was granted exactly as often as the source says."
    : "This is not what the source says.",
];

exitIfHelpAsked("season");
try {
  process.exitCode = await playSeason();
} catch (error) {
  console.error(`suy-ton: ${describeError(error)}`);
  process.exitCode = 1;
}
// Do not wait for requests that are still in flight.
process.exit();
