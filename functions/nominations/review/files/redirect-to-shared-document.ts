import { showDeadLink } from "#functions/auth/dead-link.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { FileOpener } from "#functions/serving/http/file-reply.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { listPagesForReaders } from "../../documents/pages/list.rules.ts";
import { loadListForReviewer } from "../list/load-list-for-reviewer.ts";
import { resolveReviewerLink } from "../resolve-review-link.ts";

/** The path segment that replaces a dossier version in the URL of a people list's shared document. */
export const sharedDocumentsSegment = "all";

type LinkRequest = Pick<PageRequest<{ nomination: string; file: string }>, "params" | "pageContext"> & {
  readonly token: string;
};

/** Redirects a reviewer to a document shared by everyone on a people list. */
export async function redirectToSharedDocument(
  deps: Pick<Deps, "clock" | "hasher" | "files" | "links" | "nominations" | "peopleLists" | "registry">,
  { token, params, pageContext }: LinkRequest,
  open: FileOpener,
): Promise<Reply> {
  const resolved = await resolveReviewerLink(deps, token);
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { list } = await loadListForReviewer(deps, resolved.link, params.nomination);
  const listFiles = await deps.peopleLists.listFiles(list.id);
  const file = listPagesForReaders(listFiles, undefined).find(({ id }) => id === params.file);
  if (!file) throw new NotFound(`The requested file was not found in people list ${list.id}`);
  return open(file, await deps.files.createViewUrl(file));
}
