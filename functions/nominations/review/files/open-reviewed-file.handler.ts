import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileOpenerFor } from "#functions/serving/http/file-reply.ts";
import { frameable } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { parseSubmissionFileName } from "../../dispatch/submission-files.rules.ts";
import { redirectToSubmissionFile, redirectToSubmittedFile } from "../../documents/redirect-to-submitted-file.ts";
import { loadLinkedDossier } from "../load-review-content.ts";
import { loadReview } from "../load-review.ts";
import { type ReviewParams, reviewAddressFromParams } from "../resolve-review-link.ts";
import { sharedDocumentsSegment, redirectToSharedDocument } from "./redirect-to-shared-document.ts";

type LinkRequest = Pick<PageRequest<ReviewParams & { file: string }>, "params" | "pageContext" | "query"> & {
  readonly token: string;
};

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.files,
  providers.links,
  providers.nominations,
  providers.peopleLists,
  providers.readWordText,
  providers.registry,
  providers.submissions,
];

/** Redirects a reviewer to a file of the exact dossier version under review. */
export async function openReviewedFile(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { token, params, pageContext } = request;
  const open = fileOpenerFor(deps, request);
  if (params.seen === sharedDocumentsSegment) return redirectToSharedDocument(deps, request, open);
  const review = await loadReview(deps, reviewAddressFromParams(token, params));
  if (review.outcome === "dead") return showDeadLink(deps, pageContext, review.why);
  const submissionFile = parseSubmissionFileName(params.file);
  if (submissionFile) return redirectToSubmissionFile(deps, review.nomination.provinceSubmission, submissionFile, open);
  const { dossier, files } = await loadLinkedDossier(deps, review);
  return redirectToSubmittedFile(deps, { dossier, files, reference: review.nomination.reference }, params.file, open);
}

export const handler = page({
  name: "open-reviewed-file",
  for: "link",
  run: frameable(inject(dependencies, openReviewedFile)),
});
