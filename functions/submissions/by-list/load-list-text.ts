import { Altered } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

/** Loads the lines from which a paper was drawn. Only they hold each person's post and her answer about namesakes. */
export async function loadListText(
  { files }: Pick<Deps, "files">,
  { id, listSource }: ProvinceSubmission,
): Promise<string> {
  const stored = listSource && (await files.download(listSource.key, listSource.versionId));
  if (typeof stored !== "object") throw new Altered(`The list of submission ${id} cannot be read`);
  return new TextDecoder().decode(stored.bytes);
}
