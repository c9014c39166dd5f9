import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ExternalSigning } from "#schemas/documents/external-signing.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { FileCheckResult } from "#schemas/files/received-file.ts";

export function addToDecision({ decisions }: Pick<Deps, "decisions">, file: DossierFile): Promise<FileCheckResult> {
  return retryOnConflict(async () => {
    const decision = await decisions.find(file.nominationId);
    if (decision?.state !== "signing" || !decision.external) return { outcome: "ignored" };
    const external = addCopy(decision.external, file);
    if (external) await decisions.save({ ...decision, external });
    return { outcome: file.state };
  });
}

export function addToReplacement({ decisions }: Pick<Deps, "decisions">, file: DossierFile): Promise<FileCheckResult> {
  return retryOnConflict(async () => {
    const before = await decisions.findReplacement(file.nominationId);
    // Another file would silently end the request that a second person is reading.
    if (before.filing) return { outcome: "ignored" };
    const progress = addCopy(before, file);
    if (progress) await decisions.saveReplacement(progress);
    return { outcome: file.state };
  });
}

/** A new file replaces the upload, and must be sent for confirmation again. Undefined if it is already recorded. */
function addCopy<Holder extends Pick<ExternalSigning, "files" | "filing">>(
  holder: Holder,
  file: DossierFile,
): Holder | undefined {
  const { files, filing } = holder;
  if (files.some(({ id }) => id === file.id)) return undefined;
  const isAccepted = file.state === "accepted";
  const earlier = files.map((one) => (isAccepted || one.state === "refused" ? { ...one, removed: true } : one));
  return {
    ...holder,
    // A decision with hundreds of awardees leaves no room for pictures in its row.
    files: [...earlier, isAccepted ? { ...file, thumbnail: undefined } : file],
    filing: isAccepted ? undefined : filing,
  };
}
