import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { withCount } from "#schemas/values/plural.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryReadFile } from "./read-records.ts";

/** Rehashes every stored file of the submitted dossiers and compares the hash with its record. */
export async function verifyDossierFiles(
  deps: Pick<Deps, "files">,
  records: readonly NominationRecord[],
): Promise<VerificationCheck> {
  const submittedFiles = records.flatMap(({ dossiers, files }) => {
    const ids = new Set(dossiers.flatMap(({ fileIds }) => fileIds));
    return files.filter((file) => file.state === "accepted").filter(({ id }) => ids.has(id));
  });
  return {
    checked: `${withCount(submittedFiles.length, "file")} of submitted dossiers: each read from storage and its digest recomputed.`,
    differences: await diffStoredFiles(deps, submittedFiles),
  };
}

export async function diffStoredFiles(deps: Pick<Deps, "files">, files: readonly AcceptedFile[]): Promise<string[]> {
  const differences = await mapInBatches(
    files,
    (file) => diffStoredFile(deps, file, `the file ${file.name} (${file.id})`),
    4,
  );
  return differences.flat();
}

export async function diffStoredFile(
  deps: Pick<Deps, "files">,
  file: Pick<AcceptedFile, "key" | "sha256" | "versionId">,
  what: string,
): Promise<readonly string[]> {
  const result = await tryReadFile(what, () => deps.files.computeHash(file));
  if (result.outcome === "corrupt") return [result.why];
  return listDifferences([{ what, recorded: file.sha256, found: result.found }]);
}
