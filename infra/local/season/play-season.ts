import { join } from "node:path";
import { grantedFigures } from "../../../schemas/catalogue/granted-figures.ts";
import { workFolder } from "../../installation.ts";
import { reasonOf } from "../reason-of.ts";
import { awardTable, scaled, slipsIn } from "./award-table.ts";
import { emptySeasonFolder, readAsked, type SeasonName } from "./read-asked.ts";
import { type CountName, countNames, runSeason, type SeasonAccount } from "./run-season.ts";

/** The year under which the catalogue has the figures of a season. */
const yearOf = { "2021-H1": 2021 } as const satisfies Readonly<Record<SeasonName, number>>;

/** Plays what the command line asks for: 0 when it came out as the source says, 1 when not. */
const playSeason = async (): Promise<number> => {
  const asked = readAsked(process.argv.slice(2));
  if (asked.outcome === "refused") {
    console.error(`suy-ton: ${asked.why}`);
    return 2;
  }
  const { season, scale, json } = asked;
  const source = grantedFigures.find(({ year }) => year === yearOf[season]);
  if (!source) throw new Error(`the catalogue has lost the figures of ${season}`);
  const left = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      left.abort();
    });
  }
  const dataDir = process.env["DATA_DIR"] ?? join(workFolder, ".local/season");
  emptySeasonFolder(dataDir, season);
  // Machines read the one object on the standard output; people may watch beside it.
  const say = json ? console.error : console.log;
  say(`Season ${season}, ${scale} times, in ${dataDir}`);
  const out = join(workFolder, "out/season");
  const account = await runSeason({
    figures: scaled(source.granted, scale),
    dataDir,
    out,
    left: left.signal,
    ready: (url) => {
      say(`ready ${url}\n`);
    },
    tell: ({ at, what, milliseconds }) => {
      say(`${at}  ${what} (${(milliseconds / 1000).toFixed(1)} s)`);
    },
  });
  const faults = [...slipsIn(source), ...account.faults];
  const exact = account.exact && faults.length === 0;
  if (json) console.log(JSON.stringify({ season, scale, ...account, exact, faults }));
  else console.log(accountLines({ ...account, exact }, out).join("\n"));
  for (const fault of faults) console.error(`suy-ton: ${fault}`);
  return exact ? 0 : 1;
};

const words: Readonly<Record<CountName, string>> = {
  nominations: "nominations",
  decisions: "decisions, each proved from its records",
  ballots: "ballots by mailed links",
  mails: "mails",
  executions: "executions",
  stateTransitions: "state transitions",
  tableRequests: "requests to the tables",
  seconds: "seconds",
  peakMegabytes: "MB at most, host and database",
};

/** What a season came to, for people: the award table, the counts, and the verdict. */
const accountLines = (account: SeasonAccount, out: string): string[] => [
  "",
  awardTable(account.awards),
  "",
  ...countNames.map((name) => `${String(account.counted[name]).padStart(8)}  ${words[name]}`),
  "",
  `Decisions, and the report on them: ${out}`,
  account.exact
    ? "Every award was granted exactly as often as the source says."
    : "This is not what the source says.",
];

try {
  process.exitCode = await playSeason();
} catch (error) {
  console.error(`suy-ton: ${reasonOf(error)}`);
  process.exitCode = 1;
}
// Whoever was left in the middle of a page is not waited for.
process.exit();
