import { createTempFolder } from "#test/local/host/test-host.ts";

/** Vitest global setup: names the folder in which the first caller of `startSeasonCopy` leaves the seeded season. */
export const setup = async (): Promise<(() => Promise<void>) | undefined> => {
  // Another project of this run has already made it.
  if (process.env["SEASON_FOLDER"]) return undefined;
  const folder = await createTempFolder();
  process.env["SEASON_FOLDER"] = folder.path;
  return folder[Symbol.asyncDispose];
};
