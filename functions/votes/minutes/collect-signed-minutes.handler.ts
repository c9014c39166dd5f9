import * as providers from "#functions/adapters/providers.ts";
import { changeSignedMinutes } from "#functions/nominations/documents/change-signed-minutes.ts";
import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import { parseBasicEdit, uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import { repeatsFileEdit } from "#functions/nominations/documents/pages/repeated-edit.rules.ts";
import { discardUpload, loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { refuseFileEdit } from "#functions/nominations/documents/refuse-file-edit.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { minutesUploadOwner } from "#schemas/files/upload-key.ts";
import type { Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadManagedSession } from "../session/find-session.ts";
import { SignedMinutesPage } from "./signed-minutes.page.tsx";

const dependencies = [
  providers.clock,
  providers.files,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.uploadInbox,
];

/**
 * Shows an announced session's signed minutes to those who run it, with the form that uploads them. Opens a page
 * (`?file=`) or edits them (`remove`, `restore`).
 */
export async function collectSignedMinutes(
  deps: DepsFrom<typeof dependencies>,
  { form, method, pageContext, params, query, viewer }: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const session = await loadManagedSession(deps, viewer, params.id);
  const { id, state } = session;
  if (state !== "announced") return seeOther(routes.session(id));

  const path = routes.sessionMinutes(id);
  const ownerId = minutesUploadOwner(id);
  if (method === "POST") {
    await discardUpload(deps, ownerId, form);
    if (await editMinutes(deps, id, form)) return seeOther(path);
    return refuseFileEdit({ form, pageContext }, path, await deps.sessions.listMeetingFiles(id));
  }

  const files = await deps.sessions.listMeetingFiles(id);
  if (query.has("file")) {
    const file = currentFiles(files).find((one) => one.id === query.get("file"));
    if (!file) throw new NotFound(`The minutes of session ${id} have no such file`);
    return seeOther(await deps.files.createViewUrl(file));
  }

  const returnTo = `${deps.publicUrl}${path}?${uploadReturnQuery("minutes", files)}`;
  return htmlReply(pageContext, SignedMinutesPage, {
    session,
    files,
    uploadStatus: await loadUploadStatus(deps, { pageContext, query }, { ownerId, files, isOpen: true }),
    uploadForm: await deps.files.createUploadForm(id, "minutes", returnTo),
  });
}

/** Returns whether the pages now stand as the form asks. */
async function editMinutes(deps: DepsFrom<typeof dependencies>, id: Id, form: URLSearchParams): Promise<boolean> {
  let isRecorded = false;
  await changeSignedMinutes(deps, id, (files) => {
    const edit = parseBasicEdit(form, files, deps.clock.now());
    isRecorded = edit !== undefined || repeatsFileEdit(form, files);
    return edit?.changed ?? [];
  });
  return isRecorded;
}

export const handler = page({
  name: "collect-signed-minutes",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, collectSignedMinutes),
});
