import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { commandLine } from "../../installation.ts";
import { takeDataFolder } from "../data-folder.ts";
import { StartFailure } from "../reason-of.ts";
/** The seasons that can be played, as they are asked for. */
const seasonNames = ["2021-H1"] as const;
export type SeasonName = (typeof seasonNames)[number];

/** What the command line asks for, or the one line that says why it cannot be done. */
type Asked =
  | {
      readonly outcome: "asked";
      readonly season: SeasonName;
      readonly scale: number;
      readonly json: boolean;
    }
  | { readonly outcome: "refused"; readonly why: string };

/** How often a season may be multiplied: a table of a data folder holds no more in reasonable time. */
const largestScale = 20;

const usage = `${commandLine("season")} ${seasonNames.join("|")} [--scale N] [--json]`;
const refused = (why: string): Asked => ({ outcome: "refused", why: `${why}; usage: ${usage}` });

/** Reads the words after the command; a fraction plays part of a season. */
export const readAsked = (words: readonly string[]): Asked => {
  const names: string[] = [];
  let json = false;
  let scale = "1";
  for (let at = 0; at < words.length; at += 1) {
    const [flag = "", given] = (words[at] ?? "").split("=", 2);
    if (flag === "--json" && given === undefined) json = true;
    else if (flag === "--scale") scale = given ?? words[(at += 1)] ?? "";
    else if (flag.startsWith("-")) return refused(`there is no flag ${words[at] ?? ""}`);
    else names.push(words[at] ?? "");
  }
  const times = /^\d+(\.\d+)?$/.test(scale) ? Number(scale) : 0;
  if (times <= 0 || times > largestScale) {
    return refused(`--scale is "${scale}": it must be a number above 0, ${largestScale} at most`);
  }
  const [name, ...more] = names;
  if (name === undefined) return refused("no season was named");
  const season = seasonNames.find((one) => one === name);
  if (season === undefined || more.length > 0) {
    return refused(`there is no season "${names.join(" ")}"`);
  }
  return { outcome: "asked", season, scale: times, json };
};

const mark = "season.txt";

/**
 * Empties the folder of seasons for a new one. What a season did not leave there is never deleted:
 * another folder has to be named then; nor is one in which a season is being played.
 */
export const emptySeasonFolder = (folder: string, season: string): void => {
  const found = existsSync(folder) ? readdirSync(folder) : [];
  if (found.length > 0) {
    if (!found.includes(mark)) {
      throw new StartFailure(`${folder} holds something else than a played season: set DATA_DIR`);
    }
    takeDataFolder(folder).release();
    rmSync(folder, { recursive: true });
  }
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, mark), `${season}\n`);
};
