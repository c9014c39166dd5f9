import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandLine } from "#infra/installation.ts";
import { StartFailure } from "#infra/local/errors.ts";
import { lockDataFolder } from "#infra/local/host/data-folder/data-folder.ts";

/** The seasons that can be simulated, as named on the command line. */
const seasonNames = ["2021-H1", "provinces"] as const;
/** A season that `npm run season` can simulate. */
type SeasonName = (typeof seasonNames)[number];

const stopStages = ["province", "desk", "council", "signature"] as const;
/** A stage at which `--until` leaves the dossiers waiting. */
export type StopStage = (typeof stopStages)[number];

/** The parsed command line, or the reason why it is invalid. */
type SeasonOptions =
  | {
      readonly outcome: "asked";
      readonly season: SeasonName;
      readonly scale: number;
      readonly json: boolean;
      readonly until: StopStage | undefined;
    }
  | { readonly outcome: "refused"; readonly reason: string };

/** The largest `--scale` that the local database handles in reasonable time. */
const maxScale = 20;

const usage = `${commandLine("season")} 2021-H1 [--scale N] [--json] [--until STAGE] | provinces [--json]`;
const invalid = (why: string): SeasonOptions => ({
  outcome: "refused",
  reason: `${why}; usage: ${usage}`,
});

/** Parses the arguments of the `season` command. A fractional scale runs part of a season. */
export function parseSeasonOptions(args: readonly string[]): SeasonOptions {
  const flags = splitArguments(args);
  if ("unknownFlag" in flags) return invalid(`there is no flag ${flags.unknownFlag}`);
  const { names, json, scale, stage } = flags;

  const factor = /^\d+(\.\d+)?$/.test(scale) ? Number(scale) : 0;
  if (factor <= 0 || factor > maxScale) {
    return invalid(`--scale is "${scale}": it must be a number above 0, ${maxScale} at most`);
  }

  if (names.length === 0) return invalid("no season was named");
  const season = seasonNames.find((candidate) => candidate === names[0]);
  if (season === undefined || names.length > 1) return invalid(`there is no season "${names.join(" ")}"`);

  if (season === "provinces" && factor !== 1) return invalid("provinces has no --scale");
  if (season === "provinces" && stage !== undefined) return invalid("provinces has no --until");

  const until = stopStages.find((candidate) => candidate === stage);
  if (until !== stage) return invalid(`--until is "${stage}": it must be one of ${stopStages.join(", ")}`);

  return { outcome: "asked", season, scale: factor, json, until };
}

/** The command line as typed, before its values are validated. */
type SeasonArguments = { names: string[]; json: boolean; scale: string; stage?: string };

/** A flag's value follows `=`, or is the next argument. */
function splitArguments(args: readonly string[]): SeasonArguments | { readonly unknownFlag: string } {
  const found: SeasonArguments = { names: [], json: false, scale: "1" };
  const remaining = args.values();

  for (const argument of remaining) {
    const [flag, value] = argument.split("=", 2);
    const takeValue = () => value ?? remaining.next().value ?? "";

    if (argument === "--json") found.json = true;
    else if (flag === "--scale") found.scale = takeValue();
    else if (flag === "--until") found.stage = takeValue();
    else if (argument.startsWith("-")) return { unknownFlag: argument };
    else found.names.push(argument);
  }
  return found;
}

const markerFile = "season.txt";

/**
 * Empties the data folder for a new season. Throws instead if the folder was not created by a season run, or is in use.
 */
export function emptySeasonFolder(folder: string, season: string): void {
  const found = existsSync(folder) ? readdirSync(folder) : [];
  if (found.length > 0) {
    if (!found.includes(markerFile)) {
      throw new StartFailure(`${folder} contains data that is not from a season run: set DATA_DIR`);
    }
    lockDataFolder(folder).release();
    rmSync(folder, { recursive: true });
  }
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, markerFile), `${season}\n`);
}
