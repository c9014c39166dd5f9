import type { AcceptedFile } from "../../../schemas/dossier.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type PageRequest } from "../../platform/page.ts";
import type { Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { resolveLink } from "../../auth/resolve-link.ts";
import { redirectToSubmittedFile } from "../redirect-to-submitted-file.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.files,
  providers.links,
  providers.nominations,
  providers.registry,
];

/**
 * Redirects a cross-checker to a file of the dossier version whose scores they were asked to check.
 */
export const openScoredFile =
  (deps: DepsFrom<typeof dependencies>) =>
  async ({
    token,
    params,
    pageContext,
  }: Pick<PageRequest, "pageContext" | "params"> & { readonly token: string }): Promise<Reply> => {
    const resolved = await resolveLink(deps)(token, "scores");
    if (resolved.outcome === "dead") return showDeadLink(deps)(pageContext, resolved.why);
    const { subjectId, occasion } = resolved.link;
    const [dossier, allFiles] = await Promise.all([
      deps.nominations.findDossier(subjectId, occasion),
      deps.nominations.listFiles(subjectId),
    ]);
    const versionFiles = allFiles.filter(
      (file): file is AcceptedFile =>
        file.state === "accepted" && dossier?.fileIds.includes(file.id) === true,
    );
    return redirectToSubmittedFile(deps)(dossier, versionFiles, params["file"]);
  };

export const handler = page({
  name: "open-scored-file",
  for: "link",
  run: inject(dependencies, openScoredFile),
});
