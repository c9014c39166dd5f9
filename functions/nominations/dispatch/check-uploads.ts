import { Altered } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedCopyFacts } from "#schemas/documents/signed-copy-facts.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { ProvinceSubmission, SubmissionFile } from "#schemas/submissions/province-submission.ts";
import { type CheckedUpload, uploadsOfPart } from "./submission-files.rules.ts";

type CheckDeps = Pick<Deps, "checkSignedCopy" | "files">;

type PaperWithFiles = { readonly submission: ProvinceSubmission; readonly files: readonly DossierFile[] };

/** Checks a PDF as the signed copy of a drawn paper. */
export async function checkAgainstDrawn(
  deps: CheckDeps,
  drawn: SubmissionFile,
  signed: Uint8Array,
): Promise<SignedCopyFacts> {
  return deps.checkSignedCopy({ signed, drawn: await download(deps, drawn) });
}

/**
 * Checks the uploads that a release before data format 20 stored without their facts. Each result is saved at once, so
 * that a request which runs out of time does not lose it.
 */
export async function checkEarlierUploads(
  deps: CheckDeps & Pick<Deps, "submissions">,
  paper: PaperWithFiles,
): Promise<PaperWithFiles> {
  let { submission, files } = paper;
  for (const upload of uploadsOfPart(paper.files, "signed")) {
    if (upload.type !== "pdf" || upload.copyFacts) continue;
    const copyFacts = await checkAgainstDrawn(deps, submission.drawn, await download(deps, upload));
    const checked = { ...upload, copyFacts };
    submission = await deps.submissions.save(submission, [checked]);
    files = files.map((file) => (file.id === checked.id ? checked : file));
  }
  return { submission, files };
}

/** Checks a filed paper's files again, one at a time, because each may have 20 MB. Compares them with `drawn`, if given. */
export async function checkFiledUploads(
  deps: CheckDeps,
  drawn: SubmissionFile | undefined,
  signed: readonly SubmissionFile[],
): Promise<CheckedUpload[]> {
  const request = { ...(drawn && { drawn: await download(deps, drawn) }), isFiled: true };
  const checked: CheckedUpload[] = [];
  for (const file of signed) {
    const bytes = file.type === "pdf" ? await download(deps, file) : undefined;
    checked.push({ ...file, copyFacts: bytes && (await deps.checkSignedCopy({ ...request, signed: bytes })) });
  }
  return checked;
}

async function download({ files }: CheckDeps, { key, versionId }: SubmissionFile): Promise<Uint8Array> {
  const file = await files.download(key, versionId);
  if (typeof file !== "object") throw new Altered(`The submission's file ${key} cannot be read`);
  return file.bytes;
}
