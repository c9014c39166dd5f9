import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileOpenerFor } from "#functions/serving/http/file-reply.ts";
import { frameable } from "#functions/serving/http/framing.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { redirectToSubmittedFile } from "../documents/redirect-to-submitted-file.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.files,
  providers.links,
  providers.nominations,
  providers.readWordText,
  providers.registry,
];

/** Redirects a cross-checker to a file of the dossier version whose scores they were asked to check. */
export async function openScoredFile(
  deps: DepsFrom<typeof dependencies>,
  {
    token,
    query,
    params,
    pageContext,
  }: Pick<PageRequest<{ file: string }>, "pageContext" | "params" | "query"> & {
    readonly token: string;
  },
): Promise<Reply> {
  const resolved = await resolveLink(deps, token, "scores");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { subjectId, occasion } = resolved.link;
  const [nomination, dossier, allFiles] = await Promise.all([
    deps.nominations.find(subjectId),
    deps.nominations.findDossier(subjectId, occasion),
    deps.nominations.listFiles(subjectId),
  ]);
  const versionFiles = allFiles.filter(
    (file): file is AcceptedFile => file.state === "accepted" && dossier?.fileIds.includes(file.id) === true,
  );
  const open = fileOpenerFor(deps, { query, pageContext });
  return redirectToSubmittedFile(
    deps,
    { dossier, files: versionFiles, reference: nomination?.reference },
    params.file,
    open,
  );
}

export const handler = page({
  name: "open-scored-file",
  for: "link",
  run: frameable(inject(dependencies, openScoredFile)),
});
