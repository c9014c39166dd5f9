import type { IssuedDocument } from "../../../schemas/decision.ts";
import type { NumberInYear } from "../../../schemas/documents/produced-document.ts";
import { yearOf } from "../../../schemas/rules/decisions/decision-number.rules.ts";
import { Unavailable } from "../../platform/pure/errors.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { reportHandledError } from "../../platform/report-failure.ts";
import type { StoredFileRef } from "../../ports/decisions.ts";
import type { Deps } from "../../ports/deps.ts";

/** Dependencies for reading an archived file and verifying its signature. */
export type ArchiveDeps = Pick<
  Deps,
  "archive" | "extractDecisionData" | "readSignature" | "signingKey"
>;

/** An archived decision file that is fully covered by a valid signature of the system's key. */
export type SignedFile = {
  readonly bytes: Uint8Array;
  readonly sha256: string;
  readonly paper: IssuedDocument & { readonly number: number; readonly date: string };
};

/** Reads an archived file. Returns undefined unless the system's key signed the whole file. */
export async function readSignedFile(
  { archive, extractDecisionData, readSignature, signingKey }: ArchiveDeps,
  file: StoredFileRef,
): Promise<SignedFile | undefined> {
  const bytes = await archive.read(file).catch((error: unknown) => {
    if (error instanceof Unavailable) throw error;
    reportHandledError(error, "Read signed decision");
    return undefined; // The file is missing, even though a record refers to it.
  });
  if (!bytes) return undefined;
  const { valid, coversWholeFile, signer, digest } = await readSignature(bytes);
  if (!valid || !coversWholeFile || signer?.publicKey !== (await signingKey())) return undefined;
  const paper = extractDecisionData(bytes);
  const { number, date } = paper ?? {};
  if (!paper || typeof number !== "number" || typeof date !== "string") return undefined;
  return { bytes, sha256: digest, paper: { ...paper, number, date } };
}

const numberedFolder = /(\d{4})\/(\d{6})\/[^/]+$/u;

/** Reads the signed files of data format 1, which are not in the folder of a number. */
export async function loadLegacyFiles(deps: ArchiveDeps, year?: number): Promise<SignedFile[]> {
  return readLegacyFiles(deps, await deps.archive.listByPrefix(String(year ?? "")));
}

const readLegacyFiles = async (deps: ArchiveDeps, files: readonly StoredFileRef[]) => {
  const legacy = files.filter(({ key }) => !numberedFolder.test(key));
  return (await mapInBatches(legacy, (file) => readSignedFile(deps, file))).filter(
    (file) => file !== undefined,
  );
};

/** Lists the numbers that have a file in the archive, in one year or in all, oldest first. */
export async function listArchivedNumbers(
  deps: ArchiveDeps,
  onlyYear?: number,
): Promise<NumberInYear[]> {
  const files = await deps.archive.listByPrefix(String(onlyYear ?? ""));
  const legacy = await readLegacyFiles(deps, files);
  return uniqueNumbers([
    ...legacy.map(({ paper }) => ({ number: paper.number, year: yearOf(paper.date) })),
    ...files.flatMap(({ key }) => {
      const [, year, number] = numberedFolder.exec(key) ?? [];
      return year === undefined ? [] : { number: Number(number), year: Number(year) };
    }),
  ]);
}

/** Removes duplicates and sorts by year and number. */
export const uniqueNumbers = (numbers: readonly NumberInYear[]): NumberInYear[] =>
  [...new Map(numbers.map((entry) => [`${entry.number}/${entry.year}`, entry])).values()].sort(
    (a, b) => a.year - b.year || a.number - b.number,
  );
