import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { PeopleList } from "#schemas/nominations/people-list.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadOwnPeopleList } from "../people-list/find-people-list.ts";
import { sharedDocumentSlots, takesFiles } from "../people-list/people-list.rules.ts";
import { submitMessages } from "../submit/submit.messages.ts";
import { noteRemoval } from "../submit/timely-attempt.rules.ts";
import { filesMessages } from "./files.messages.ts";
import { fileEditRedirectSuffix, parseFileEdit } from "./files.rules.ts";
import { discardUpload } from "./pending/pending-uploads.ts";
import { loadReturnsElsewhere } from "./reuse/load-returned-papers.ts";
import { showUploadPage } from "./show-upload-page.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.nominations,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
  providers.uploadInbox,
];

type ListFilesDeps = DepsFrom<typeof dependencies>;
type ListFilesRequest = SignedInRequest<{ list: string }>;

/** Shows and edits the documents shared by a whole people list, until the list is submitted. */
export async function collectListFiles(deps: ListFilesDeps, request: ListFilesRequest): Promise<Reply> {
  const { list } = await loadOwnPeopleList(deps, request.viewer, request.params.list);
  if (!takesFiles(list)) return seeOther(routes.peopleList(list.id));

  await discardUpload(deps, list.id, request.form);
  const files = await deps.peopleLists.listFiles(list.id);
  return request.method === "POST" ? editFiles(deps, request, list, files) : showFiles(deps, request, list, files);
}

async function editFiles(
  { peopleLists }: ListFilesDeps,
  { form }: ListFilesRequest,
  list: PeopleList,
  files: readonly DossierFile[],
): Promise<Reply> {
  const edit = parseFileEdit(form, files);
  const press = noteRemoval(list.press, form.get("remove"));
  if (edit ?? press) await peopleLists.save({ ...list, ...(press && { press }) }, edit?.changed);

  return seeOther(`${routes.peopleListFiles(list.id)}${fileEditRedirectSuffix(form, files)}`);
}

async function showFiles(
  deps: ListFilesDeps,
  request: ListFilesRequest,
  list: PeopleList,
  files: readonly DossierFile[],
): Promise<Reply> {
  const { language } = request.pageContext;
  const messages = filesMessages[language];
  return showUploadPage(deps, request, {
    id: list.id,
    files,
    slots: sharedDocumentSlots(list, files, await loadReturnsElsewhere(deps, list, files)),
    pageInfo: {
      over: `${messages.forAll(list.people)} · ${shortAwardName(list.award)[language]}`,
      lead: isWaiting(list.press) ? submitMessages[language].press.editsStop : messages.leadForAll,
      uploadUrl: routes.peopleListFiles(list.id),
      back: { href: routes.peopleList(list.id), label: messages.backToList },
    },
  });
}

export const handler = page({
  name: "collect-list-files",
  for: audiences.peopleListOwners,
  run: inject(dependencies, collectListFiles),
});
