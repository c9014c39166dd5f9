import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { findAuthorSeat } from "#functions/platform/pure/permissions.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileReply } from "#functions/serving/http/file-reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { parseSubmissionFileName } from "../dispatch/submission-files.rules.ts";
import { loadReadableNomination } from "../dossier/find-nomination.ts";
import { findAddendumFile } from "../questions/council-requests.rules.ts";
import { asRequested, nameForDownload } from "./files.rules.ts";
import { listPagesForReaders } from "./pages/list.rules.ts";
import { redirectToSubmissionFile, redirectToSubmittedFile } from "./redirect-to-submitted-file.ts";

const dependencies = [
  providers.hasher,
  providers.files,
  providers.nominations,
  providers.registry,
  providers.submissions,
];

/**
 * Redirects a viewer who may read a nomination to the exact object version of a file that passed its check. Others
 * than its authors open only submitted files, or the whole papers of a dossier that was never submitted.
 */
export async function openFile(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params, query }: SignedInRequest<{ id: string; file: string }>,
): Promise<Reply> {
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const { reference } = nomination;
  const submissionFile = parseSubmissionFileName(params.file);
  if (submissionFile) return redirectToSubmissionFile(deps, nomination.provinceSubmission, submissionFile);
  const addendum = findAddendumFile(await deps.nominations.listEvents(nomination.id), params.file);
  if (addendum) return fileReply(addendum, await deps.files.createViewUrl(nameForDownload(addendum, reference)));
  const allFiles = await deps.nominations.listFiles(nomination.id);
  const files = allFiles.filter((file) => file.state === "accepted").map((file) => asRequested(file, query));
  const file = files.find(({ id }) => id === params.file);
  if (!file) throw new NotFound(`The requested file was not found in nomination ${nomination.id}`);
  for (let number = nomination.dossierVersion; number > 0; number -= 1) {
    const dossier = await deps.nominations.findDossier(nomination.id, number);
    const versionFiles = files.filter(({ id }) => dossier?.fileIds.includes(id) === true);
    if (versionFiles.includes(file))
      return redirectToSubmittedFile(deps, { dossier, files: versionFiles, reference }, file.id);
  }

  const isAuthor = findAuthorSeat(viewer, nomination) !== undefined;
  const isShownInDraft =
    nomination.dossierVersion === 0 && listPagesForReaders(allFiles, undefined).some(({ id }) => id === file.id);
  if (!isAuthor && !isShownInDraft)
    throw new NotFound(`The requested file is in no version of nomination ${nomination.id}`);
  return fileReply(file, await deps.files.createViewUrl(nameForDownload(file, reference)));
}

export const handler = page({
  name: "open-file",
  for: audiences.dossierReaders,
  run: inject(dependencies, openFile),
});
