import { cpSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { errorCodeOf } from "#infra/local/errors.ts";
import { writeFileAtomically } from "#infra/local/host/data-folder/state-files.ts";
import type { HostOptions } from "#infra/local/host/host.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { type SeasonHost, startSeasonHost } from "#test/journeys/support/season-host.ts";
import { type BrowserSeason, seedBrowserSeason, uploadUrlOf } from "./seed-browser-season.ts";

type SeedResult = { readonly stage: BrowserSeason } | { readonly error: string };

/** Of the workers that try at once, exactly one creates the folder. */
function claimFolder(path: string): boolean {
  try {
    mkdirSync(path);
    return true;
  } catch (error) {
    if (errorCodeOf(error) === "EEXIST") return false;
    throw error;
  }
}

async function seedInto(template: string): Promise<SeedResult> {
  await using host = await startSeasonHost();
  const stage = await seedBrowserSeason(host);
  await host.settled();
  await host.close();
  closeBrowsers();
  // Without the saved ports, each copy takes free ones.
  cpSync(host.folder, template, { recursive: true, filter: (path) => !path.endsWith("ports.json") });
  return { stage };
}

/** Starts a host on its own copy of the browser tests' season, which is seeded once in a run. */
export async function startSeasonCopy(
  options: Partial<HostOptions> = {},
): Promise<{ readonly host: SeasonHost; readonly stage: BrowserSeason }> {
  const folder = process.env["SEASON_FOLDER"];
  if (!folder) throw new Error("This project needs season-folder.ts as its global setup");
  const [template, resultFile] = [join(folder, "data"), join(folder, "result.json")];
  if (claimFolder(template)) {
    const seeded = await seedInto(template).catch((error: unknown) => ({
      error: error instanceof Error ? (error.stack ?? error.message) : String(error),
    }));
    writeFileAtomically(resultFile, JSON.stringify(seeded));
  }
  while (!existsSync(resultFile)) await sleep(200);
  const result = JSON.parse(readFileSync(resultFile, "utf8")) as SeedResult;
  if ("error" in result) throw new Error(`The season could not be seeded: ${result.error}`);
  const host = await startSeasonHost(options, template);
  return { host, stage: { ...result.stage, url: host.url, store: uploadUrlOf(host) } };
}
