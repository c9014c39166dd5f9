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
  const names: string[] = [];
  let json = false;
  let scale = "1";
  let stage: string | undefined;
  for (let index = 0; index < args.length; index += 1) {
    const [flag = "", value] = (args[index] ?? "").split("=", 2);
    if (flag === "--json" && value === undefined) json = true;
    else if (flag === "--scale") scale = value ?? args[(index += 1)] ?? "";
    else if (flag === "--until") stage = value ?? args[(index += 1)] ?? "";
    else if (flag.startsWith("-")) return invalid(`there is no flag ${args[index] ?? ""}`);
    else names.push(args[index] ?? "");
  }
  const factor = /^\d+(\.\d+)?$/.test(scale) ? Number(scale) : 0;
  if (factor <= 0 || factor > maxScale) {
    return invalid(`--scale is "${scale}": it must be a number above 0, ${maxScale} at most`);
  }
  const [name, ...extraNames] = names;
  if (name === undefined) return invalid("no season was named");
  const season = seasonNames.find((candidate) => candidate === name);
  if (season === undefined || extraNames.length > 0) {
    return invalid(`there is no season "${names.join(" ")}"`);
  }
  if (season === "provinces" && factor !== 1) return invalid("provinces has no --scale");
  if (season === "provinces" && stage !== undefined) return invalid("provinces has no --until");
  const until = stopStages.find((candidate) => candidate === stage);
  if (until !== stage) {
    return invalid(`--until is "${stage}": it must be one of ${stopStages.join(", ")}`);
  }
  return { outcome: "asked", season, scale: factor, json, until };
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
