import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { type ArchiveDeps, readFileOfAnyKey, type SignedFile } from "../archive/archived-decisions.ts";

type FileReceiptDeps = ArchiveDeps & Pick<Deps, "decisions">;

/** Idempotent. */
export async function writeFileReceipt({ readSignature, receipts }: ArchiveDeps, bytes: Uint8Array): Promise<void> {
  const { digest: sha256, roots } = await readSignature(bytes);
  if (!(await receipts.find(sha256))) await receipts.add({ sha256, roots });
}

/** Yields each intact file once, although an amendment is stored twice. Only one is in memory. */
export async function* readArchive(deps: ArchiveDeps): AsyncGenerator<SignedFile> {
  const seen = new Set<string>();
  for (const stored of await deps.archive.listByPrefix("")) {
    const file = await readFileOfAnyKey(deps, stored);
    if (!file || seen.has(file.sha256)) continue;
    seen.add(file.sha256);
    yield file;
  }
}

/** Gives a receipt to each archived file of a key, or of the `current` one, and counts them. */
export async function acceptKey(deps: FileReceiptDeps, fingerprint: string): Promise<number> {
  let count = 0;
  for await (const file of readArchive(deps)) {
    const key = fingerprint === "current" ? await deps.signingKey() : fingerprint;
    if (file.signer.publicKey !== key) continue;
    await writeFileReceipt(deps, file.bytes);
    await copySignedMode(deps, file);
    count += 1;
  }
  return count;
}

const copySignedMode = ({ decisions }: FileReceiptDeps, { paper, sha256 }: SignedFile) =>
  retryOnConflict(async () => {
    const decision = await decisions.findByNumber(paper.number, yearOf(paper.date));
    if (decision?.file?.sha256 === sha256 && decision.signedMode === undefined)
      await decisions.save({ ...decision, signedMode: paper.mode });
  });

/** Gives receipts to the current key's files from before data format 7, once. */
export async function addOlderFileReceipts(deps: FileReceiptDeps): Promise<void> {
  if (await deps.receipts.isComplete()) return;
  await acceptKey(deps, "current");
  await deps.receipts.markComplete();
}
