import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { listScanPages } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import { type DossierFile, isWord, maxEvidenceFiles } from "#schemas/files/dossier.ts";
import type { FileCheckResult } from "#schemas/files/received-file.ts";
import { findPlaceInSentOrder } from "./pages/batches.rules.ts";

/** Refused and removed uploads that stay on an entry, so that a redelivered event is recognised. */
const maxDiscardedFiles = 10;

/** Adds an inspected upload to the scan of an earlier award that has not been sent. Idempotent. */
export function addToEarlierAward(
  deps: Pick<Deps, "earlierAwards" | "uploadInbox">,
  file: DossierFile,
): Promise<FileCheckResult> {
  return retryOnConflict(async () => {
    const entry = await deps.earlierAwards.find(file.nominationId);
    if (entry?.state !== "draft") return { outcome: "ignored" };
    const existing = entry.files.find(({ id }) => id === file.id);
    if (existing) return { outcome: existing.state };
    const page = toScanPage(file, entry);
    const forgotten = entry.files
      .filter(({ state, removed }) => state === "refused" || removed)
      .slice(0, -maxDiscardedFiles);
    for (const { id } of forgotten) await deps.uploadInbox.saveDropped({ id, reason: "removed" });

    const kept = entry.files.filter((other) => !forgotten.includes(other));
    const files = kept.toSpliced(findPlaceInSentOrder(kept, page), 0, page);
    await deps.earlierAwards.save({ ...entry, files });
    return { outcome: page.state };
  });
}

/** Drops the thumbnail, because every history lookup of the organisation reads the entry. */
function toScanPage(file: DossierFile, entry: EarlierAward): DossierFile {
  if (file.state === "refused") return file;
  const { thumbnail: _thumbnail, ...page } = file;
  const isFull = listScanPages(entry).length >= maxEvidenceFiles;
  if (!isFull && !isWord(file)) return page;
  const { id, nominationId, slot, name, size, receivedAt, removed } = file;
  const reason = isFull ? "too-many-files" : "not-a-scan";
  return {
    id,
    nominationId,
    slot,
    name,
    size,
    receivedAt,
    removed,
    state: "refused",
    reason,
    details: [],
  };
}
