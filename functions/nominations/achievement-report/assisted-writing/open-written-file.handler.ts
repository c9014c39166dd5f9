import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileReply } from "#functions/serving/http/file-reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { nameForDownload } from "../../documents/files.rules.ts";

const dependencies = [providers.clock, providers.files, providers.links, providers.nominations, providers.registry];

/** Redirects to a file of the dossier that an officer was asked to confirm. */
async function openWrittenFile(
  deps: DepsFrom<typeof dependencies>,
  {
    token,
    params,
    pageContext,
  }: Pick<PageRequest<{ file: string }>, "params" | "pageContext"> & { readonly token: string },
): Promise<Reply> {
  const resolved = await resolveLink(deps, token, "facts");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const dossierFiles = await deps.nominations.listFiles(resolved.link.subjectId);
  const file = dossierFiles.find(({ id }) => id === params.file);
  if (file?.state !== "accepted")
    throw new NotFound(`The requested file was not found in nomination ${resolved.link.subjectId}`);

  const nomination = await deps.nominations.find(resolved.link.subjectId);
  return fileReply(file, await deps.files.createViewUrl(nameForDownload(file, nomination?.reference)));
}

export const handler = page({
  name: "open-written-file",
  for: "link",
  run: inject(dependencies, openWrittenFile),
});
