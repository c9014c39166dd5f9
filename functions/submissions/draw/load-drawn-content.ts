import { Altered } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DrawnContent } from "#functions/ports/documents.ts";
import type { SubmissionFile } from "#schemas/submissions/province-submission.ts";

/** The PDF's own content is read, because the registry and the wording may have changed since it was drawn. */
export async function loadDrawnContent(
  { files, readDrawnContent }: Pick<Deps, "files" | "readDrawnContent">,
  file: SubmissionFile,
): Promise<DrawnContent> {
  const stored = await files.download(file.key, file.versionId);
  const isIntact = typeof stored === "object" && (await files.computeHash(file)) === file.sha256;
  const content = isIntact ? readDrawnContent(stored.bytes) : undefined;
  if (!content) throw new Altered(`The drawn file ${file.key} cannot be read`);
  return content;
}
