import { createHash } from "node:crypto";
import { basename, dirname, join } from "node:path";
import { describeError, StartFailure } from "#infra/local/errors.ts";
import { readTextFile, writeFileAtomically } from "#infra/local/host/data-folder/state-files.ts";
import { registryMarkerPath } from "#infra/local/host/data-folder/used-folder.ts";
import type { Host } from "#infra/local/host/host.ts";
import { parseJsonFile } from "#infra/parse-json-file.ts";
import { registryLayoutVersion } from "#schemas/registry/registry-file.ts";
import { LoadedRegistryCounts } from "#schemas/runtime/steps.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { UnfinishedDemo } from "./scenarios.ts";

/** When the seeded demo starts, in epoch milliseconds: Monday 3 October 2022, 08:30 in Vietnam. */
export const demoStartMs = Date.parse("2022-10-03T01:30:00Z");

const baseRegistryPath = join(import.meta.dirname, "../../../schemas/data/registry.json");
const demoRegistryPath = join(import.meta.dirname, "data/registry.json");
const provinceRegistryPath = join(import.meta.dirname, "province/data/registry.json");

/** Loads the registry data that every installation has: provincial alliances, clusters and campaigns. */
export const loadBaseRegistry = (host: Host) => loadRegistryFile(host, baseRegistryPath);

/** Loads the demo's invented people and seasons into the registry. */
export const loadDemoRegistry = (host: Host) => loadRegistryFile(host, demoRegistryPath);

/** Loads Đắk Lắk's own season, and its bloc of invented cooperatives. */
export const loadDemoProvince = (host: Host) => loadRegistryFile(host, provinceRegistryPath);

/** Appoints the first administrator. If there has ever been another, it only says so. */
export async function appointAdministrator(host: Host, email = ""): Promise<void> {
  if (email === "") return;
  try {
    const result = await host.invoke("LoadRegistry", { firstAdministrator: email });
    const { firstAdministratorEmail, firstAdministratorIgnored: reason } = LoadedRegistryCounts.parse(result);
    if (reason !== undefined) console.error(`suy-ton: ADMIN_EMAIL was ignored, because ${reason}`);
    if (firstAdministratorEmail === "not-sent")
      console.error("suy-ton: the email to ADMIN_EMAIL was not sent; the next start sends it again");
  } catch (error) {
    const isInvalidInput = error instanceof Error && error.name === "InvalidInput";
    throw isInvalidInput ? new StartFailure(`ADMIN_EMAIL is "${email}": it must be a mail address`) : error;
  }
}

const maxAttempts = 5;

/**
 * Plays a demonstration to its end, or throws `StartFailure` with the way out. A busy machine may ask for a file or a
 * form a second time, so it gives up only when a failure repeats.
 */
export async function finishDemo(
  { folder }: Pick<Host, "folder">,
  demo: UnfinishedDemo,
  isShuttingDown: () => boolean,
): Promise<void> {
  const failures: string[] = [];
  for (;;) {
    try {
      await demo.play();
      return;
    } catch (error) {
      // A host that is closing refuses every request. The next start continues the demonstration.
      if (isShuttingDown()) throw error;
      const cause = error instanceof Error && error.cause ? ` (${describeError(error.cause)})` : "";
      const scene = demo.listScenes().find(({ isCompleted }) => !isCompleted)?.what ?? "the last sweep";
      const failure = `the demonstration stopped at "${scene}": ${describeError(error)}${cause}`;
      if (failures.includes(failure) || failures.length + 1 === maxAttempts)
        throw new StartFailure(`${failure}
  To continue it from there, start again.
  To begin afresh, delete ${folder} or set DATA_DIR to a new folder.
  To open the unfinished data without the demonstration, set DEMO=0.`);
      failures.push(failure);
      console.error(`suy-ton: ${failure}\n  Trying again.`);
    }
  }
}

/**
 * Loads a registry file unless the same content was loaded before, so that later edits to the registry are preserved.
 */
async function loadRegistryFile(host: Host, path: string) {
  const file = readTextFile(path);
  if (file === undefined) return;
  const digest = createHash("sha256").update(`${registryLayoutVersion} ${file}`).digest("hex");
  const markerPath = registryMarkerPath(host.folder, basename(dirname(dirname(path))));
  if (readTextFile(markerPath) === digest) return;
  try {
    const answer = await host.invoke("LoadRegistry", parseJsonFile(file));
    const { skippedAwards, warnings = [] } = LoadedRegistryCounts.parse(answer);
    for (const warning of warnings) console.error(`suy-ton: in ${path}, ${warning}`);
    if (skippedAwards)
      console.error(`suy-ton: left out ${withCount(skippedAwards.length, "recorded award")} of ${path}`);
  } catch (error) {
    const isInvalidInput = error instanceof Error && ["InvalidInput", "SyntaxError"].includes(error.name);
    throw isInvalidInput ? new StartFailure(`${path} does not fit: ${error.message}`) : error;
  }
  writeFileAtomically(markerPath, digest);
}
