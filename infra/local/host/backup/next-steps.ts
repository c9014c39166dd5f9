import { commandLineFor, inDataFolder, serverDataFolder, startCommandLine } from "#infra/installation.ts";
import { isServerFolder } from "../data-folder/server-folder.ts";

/** Tells the operator how to put restored data to use. */
export function describeNextSteps(dataDir: string, madeAt: string): string[] {
  const restored = `${dataDir} is restored to ${madeAt}`;
  const hold = `It sends no email and calls no webhook until you run: ${commandLineFor(dataDir, "go-live")}`;
  // Starting the service alone would leave a new machine without its proxy, its nightly job and its start after a reboot.
  if (dataDir === serverDataFolder)
    return [
      `${restored}.`,
      hold,
      `Then start the server and its nightly job with: ${commandLineFor(dataDir, "setup")}`,
    ];

  const start = isServerFolder(dataDir)
    ? "the server, started with its own variables (systemctl start suy-ton),"
    : inDataFolder(dataDir, startCommandLine);
  return [`${restored}; ${start} continues from there.`, hold];
}
