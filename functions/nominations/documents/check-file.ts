import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { FileCheckResult, ReceivedFile } from "#schemas/files/received-file.ts";
import { deriveFileId } from "#schemas/files/upload-key.ts";
import type { Id } from "#schemas/primitives.ts";
import { inspectAndStoreUpload } from "./inspect-upload.ts";
import { receiveOpinionScan } from "./receive-scan.ts";
import { loadUploadDestination } from "./upload-destination.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.earlierAwards,
  providers.files,
  providers.inspector,
  providers.nominations,
  providers.opinionScans,
  providers.peopleLists,
  providers.sessions,
  providers.submissions,
  providers.uploadInbox,
];

/**
 * Inspects an uploaded file and records it, accepted or refused, on its dossier, people list, submission or session.
 * Idempotent per event; another upload through the same form is a new file.
 */
export async function checkFile(deps: DepsFrom<typeof dependencies>, event: ReceivedFile): Promise<FileCheckResult> {
  const id = deriveFileId(deps.hasher, event);
  if (await deps.uploadInbox.findDropped(id)) return { outcome: "ignored" };
  const result = await recordUpload(deps, id, event);
  // Otherwise it would count as pending if its record opened again.
  if (result.outcome === "ignored") await deps.uploadInbox.saveDropped({ id, reason: "late" });
  return result;
}

async function recordUpload(
  deps: DepsFrom<typeof dependencies>,
  id: Id,
  event: ReceivedFile,
): Promise<FileCheckResult> {
  const { clock, files } = deps;
  const scanRefusal = scanRefusalReason(event.verdict);
  const opinionTarget = files.parseOpinionKey(event.key);
  if (opinionTarget) return receiveOpinionScan(deps, opinionTarget, id, event, scanRefusal);

  const location = files.parseUploadKey(event.key);
  const target = location && (await loadUploadDestination(deps, location));
  if (!target) return { outcome: "ignored" };
  const existing = target.files.find((file) => file.id === id);
  if (existing) return { outcome: existing.state };

  const uploaded = scanRefusal ?? (await files.download(event.key, event.versionId));
  if (uploaded === undefined) return { outcome: "ignored" };
  const { nominationId, slot, formId, index, replaces } = location;
  const inspection = await inspectAndStoreUpload(deps, nominationId, id, uploaded);
  const sentAt = typeof uploaded === "object" ? uploaded.sentAt : undefined;
  const batch = { formId, index, ...(sentAt !== undefined && { sentAt }) };
  const received = { receivedAt: clock.now(), removed: false, batch };
  return target.addFile({ id, nominationId, slot, ...received, ...inspection }, replaces);
}

/** Maps the malware scan's verdict to a reason for refusing the file unopened; undefined if it may be opened. */
function scanRefusalReason(verdict: ReceivedFile["verdict"]) {
  if (verdict === undefined || verdict === "NO_THREATS_FOUND") return undefined;
  return verdict === "THREATS_FOUND" ? "malware" : "not-scanned";
}

export const handler = step({
  name: "check-file",
  input: ReceivedFile,
  output: FileCheckResult,
  run: inject(dependencies, checkFile),
});
