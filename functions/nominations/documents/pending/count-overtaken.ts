import type { Deps } from "#functions/ports/deps.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { parseUploadKey } from "#schemas/files/upload-key.ts";
import { wasSentBefore } from "../pages/batches.rules.ts";

/**
 * A replacement by fewer photos may be the rest of a larger one that was cut, and be checked before any page of it.
 * Returns the file with that one's size as `expected`, so that the old pages do not leave for the smaller batch alone.
 */
export async function countOvertakenBatch(
  { uploadInbox }: Pick<Deps, "uploadInbox">,
  file: DossierFile,
  recorded: readonly DossierFile[],
): Promise<DossierFile> {
  if (file.state !== "accepted" || !file.batch?.replacesAll || !file.mediaType.startsWith("image/")) return file;

  const { size: ownSize = 1, sentAt } = file.batch;
  const unrecorded = (await uploadInbox.list(`${file.nominationId}/${file.slot}`)).filter(
    (upload) => !recorded.some(({ id }) => id === upload.id) && wasSentBefore({ batch: upload }, sentAt),
  );
  const sizes = await Promise.all(
    unrecorded.map(async ({ id, key }) => {
      const { replaces, size = 0 } = parseUploadKey(key) ?? {};
      return replaces === "all" && size > ownSize && !(await uploadInbox.findDropped(id)) ? [size] : [];
    }),
  );
  const largerSizes = sizes.flat();
  return largerSizes.length > 0 ? { ...file, expected: Math.max(...largerSizes) } : file;
}
