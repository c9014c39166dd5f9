import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { fileReply } from "#functions/serving/http/file-reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { loadOwnPeopleList } from "../people-list/find-people-list.ts";
import { asRequested } from "./files.rules.ts";

const dependencies = [providers.clock, providers.files, providers.peopleLists, providers.registry];

/** Redirects to the exact checked object version of a people list's shared document. */
async function openListFile(
  deps: DepsFrom<typeof dependencies>,
  { viewer, params, query }: SignedInRequest<{ list: string; file: string }>,
): Promise<Reply> {
  const { list } = await loadOwnPeopleList(deps, viewer, params.list);
  const listFiles = await deps.peopleLists.listFiles(list.id);
  const file = listFiles.find(({ id }) => id === params.file);
  if (file?.state !== "accepted") throw new NotFound(`The requested file was not found in people list ${list.id}`);
  return fileReply(asRequested(file, query), await deps.files.createViewUrl(file));
}

export const handler = page({
  name: "open-list-file",
  for: audiences.peopleListOwners,
  run: inject(dependencies, openListFile),
});
