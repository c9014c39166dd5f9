import { createHash } from "node:crypto";
import { basename, dirname, join } from "node:path";
import { registryLayoutVersion } from "../../../schemas/registry/registry-file.ts";
import { LoadedRegistryCounts } from "../../../schemas/runtime/steps.ts";
import { parseJsonFile } from "../../../schemas/values/decode-text.ts";
import { describeError, StartFailure } from "../../local/errors.ts";
import { readTextFile, writeFileAtomically } from "../../local/host/data-folder/state-files.ts";
import { registryMarkerPath } from "../../local/host/data-folder/used-folder.ts";
import type { Host } from "../../local/host/host.ts";

/** When the seeded demo starts, in epoch milliseconds: Monday 3 October 2022, 08:30 in Vietnam. */
export const demoStartMs = Date.parse("2022-10-03T01:30:00Z");

const baseRegistryPath = join(import.meta.dirname, "../../../schemas/data/registry.json");
const demoRegistryPath = join(import.meta.dirname, "data/registry.json");
const provinceRegistryPath = join(import.meta.dirname, "province/data/registry.json");

/**
 * Loads the registry data that every installation has: provincial alliances, clusters and
 * campaigns.
 */
export const loadBaseRegistry = (host: Host) => loadRegistryFile(host, baseRegistryPath);

/** Loads the demo's invented people and seasons into the registry. */
export const loadDemoRegistry = (host: Host) => loadRegistryFile(host, demoRegistryPath);

/** Loads Đắk Lắk's own season, and its bloc of invented cooperatives. */
export const loadDemoProvince = (host: Host) => loadRegistryFile(host, provinceRegistryPath);

/** Appoints the first administrator. Does nothing if there has ever been one. */
export const appointAdministrator = async (host: Host, email = ""): Promise<void> => {
  if (email === "") return;
  try {
    const result = await host.invoke("LoadRegistry", { firstAdministrator: email });
    if (LoadedRegistryCounts.parse(result).firstAdministratorEmail === "not-sent")
      console.error("suy-ton: the email to ADMIN_EMAIL was not sent; the next start sends it again");
  } catch (error) {
    const isInvalidInput = error instanceof Error && error.name === "InvalidInput";
    throw isInvalidInput ? new StartFailure(`ADMIN_EMAIL is "${email}": it must be a mail address`) : error;
  }
};

const maxAttempts = 3;

/**
 * Seeds or resumes the demo, with up to three attempts. A failed attempt is logged and does not
 * stop the host; retrying is safe because scenario actions are idempotent.
 */
export const seedDemoWithRetries = async (host: Host): Promise<void> => {
  const { resumeOrSeedDemo: playOn } = await import("./scenarios.ts");
  for (let attempt = 1; attempt <= maxAttempts; attempt += 1) {
    try {
      await playOn(host);
      return;
    } catch (error) {
      const cause = error instanceof Error && error.cause ? ` (${describeError(error.cause)})` : "";
      console.error(`suy-ton: the demonstration stopped half-way: ${describeError(error)}${cause}`);
    }
  }
};

/**
 * Loads a registry file unless the same content was loaded before, so that later edits to the
 * registry are preserved.
 */
const loadRegistryFile = async (host: Host, path: string) => {
  const file = readTextFile(path);
  if (file === undefined) return;
  const digest = createHash("sha256").update(`${registryLayoutVersion} ${file}`).digest("hex");
  const markerPath = registryMarkerPath(host.folder, basename(dirname(dirname(path))));
  if (readTextFile(markerPath) === digest) return;
  try {
    await host.invoke("LoadRegistry", parseJsonFile(file));
  } catch (error) {
    const isInvalidInput = error instanceof Error && ["InvalidInput", "SyntaxError"].includes(error.name);
    throw isInvalidInput ? new StartFailure(`${path} does not fit: ${error.message}`) : error;
  }
  writeFileAtomically(markerPath, digest);
};
