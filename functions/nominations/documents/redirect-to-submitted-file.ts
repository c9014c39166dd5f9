import { Altered, NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type FileOpener, fileReply } from "#functions/serving/http/file-reply.ts";
import type { AcceptedFile, DossierVersion } from "#schemas/files/dossier.ts";
import type { SubmissionReference } from "#schemas/submissions/submission-reference.ts";
import type { SubmissionPart } from "../dispatch/submission-files.rules.ts";
import { hashSubmission } from "../dispatch/submission-reference.rules.ts";
import { hashDossier } from "../submit/dossier-version.rules.ts";
import { nameForDownload } from "./files.rules.ts";

type SubmittedDossier = {
  readonly dossier: DossierVersion | undefined;
  readonly files: readonly AcceptedFile[];
  readonly reference: string | undefined;
};

/**
 * Redirects to a file of a submitted dossier version, after verifying the version's hash. Throws `Altered` on a
 * mismatch.
 */
export async function redirectToSubmittedFile(
  deps: Pick<Deps, "hasher" | "files">,
  { dossier, files, reference }: SubmittedDossier,
  id: string | undefined,
  open: FileOpener = fileReply,
): Promise<Reply> {
  const file = files.find((candidate) => candidate.id === id);
  if (!file || !dossier) throw new NotFound("The dossier version or the requested file was not found");
  if (hashDossier({ ...dossier, files }, deps.hasher) !== dossier.hash) {
    throw new Altered(`Version ${dossier.number} of nomination ${dossier.nominationId} does not match its hash`);
  }
  return open(file, await deps.files.createViewUrl(nameForDownload(file, reference)));
}

/**
 * Redirects to a file of the province's submission that a nomination refers to, after verifying the submission's hash.
 * Throws `Altered` on a mismatch.
 */
export async function redirectToSubmissionFile(
  deps: Pick<Deps, "hasher" | "files" | "submissions">,
  reference: SubmissionReference | undefined,
  { part, index }: { readonly part: SubmissionPart; readonly index: number },
  open: FileOpener = fileReply,
): Promise<Reply> {
  const submission = reference && (await deps.submissions.find(reference.id));
  const file = submission?.issue?.[part][index];
  if (!submission || !file) throw new NotFound("The submission or its file was not found");
  if (hashSubmission(submission, deps.hasher) !== reference.hash)
    throw new Altered(`Submission ${submission.id} does not match its hash`);
  return open(file, await deps.files.createViewUrl(file));
}
