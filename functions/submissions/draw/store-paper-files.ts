import type { Deps } from "#functions/ports/deps.ts";
import type { ProvinceSubmission, SubmissionFile } from "#schemas/submissions/province-submission.ts";

export type StoreDeps = Pick<Deps, "files" | "hasher">;

type Paper = Pick<ProvinceSubmission, "contentHash" | "id" | "number">;

/** Stands for the number in a blank paper's file name. */
export const blankLabel = "chua-co-so";

/** Stores a file of a paper. Its id follows from the paper's content and `label`, so a repeat makes no second one. */
export const storePaperFile = (
  { files, hasher }: StoreDeps,
  { id, contentHash }: Paper,
  { label, bytes, mediaType }: { readonly label: string; readonly bytes: Uint8Array; readonly mediaType: string },
) => files.save(id, `f-${hasher(`${contentHash} ${label}`).slice(0, 16)}`, bytes, mediaType);

/** Stores a drawn PDF. `label` tells apart several files of one `name`. */
export async function storePaperPdf(
  deps: StoreDeps,
  paper: Paper,
  { name, label = name, bytes }: { readonly name: string; readonly label?: string; readonly bytes: Uint8Array },
): Promise<SubmissionFile> {
  const mediaType = "application/pdf";
  const stored = await storePaperFile(deps, paper, { label, bytes, mediaType });
  const sha256 = await deps.files.computeHash(stored);
  return { ...stored, name: `${name}-${formatNameSuffix(paper)}.pdf`, type: "pdf", mediaType, sha256 };
}

/** Blank papers, and the redrawings of a numbered one, would otherwise share a name in the clerk's downloads. */
function formatNameSuffix({ id, number }: Paper): string {
  return `${number ?? blankLabel}-${id.slice(-6)}`;
}
