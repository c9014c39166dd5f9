import * as providers from "#functions/adapters/providers.ts";
import { findIndependentWriter } from "#functions/nominations/achievement-report/assisted-writing/find-writer.ts";
import { editFile } from "#functions/nominations/documents/edit-file.ts";
import { fileEditRedirectSuffix } from "#functions/nominations/documents/files.rules.ts";
import { discardUpload } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { refuseFileEdit } from "#functions/nominations/documents/refuse-file-edit.ts";
import { reusePaper } from "#functions/nominations/documents/reuse/reuse-paper.ts";
import { isEditable } from "#functions/nominations/dossier/editing.rules.ts";
import { loadNominationForAuthor } from "#functions/nominations/dossier/find-nomination.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { findOwnerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { loadStatusOf } from "../load-status.ts";
import { showDraft } from "./show-draft.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.files,
  providers.hasher,
  providers.mailRecords,
  providers.nominations,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.submissions,
  providers.uploadInbox,
];

/** Shows the draft's page, also for a returned dossier. A POST edits a file, or reuses a paper. */
export async function collectFiles(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { nomination, seat } = await loadNominationForAuthor(deps, request.viewer, request.params.id);
  await discardUpload(deps, nomination.id, request.form);
  if (request.form.has("late")) return seeOther(routes.nomination(nomination.id));
  if (!isEditable(nomination)) {
    const sealedPath = `${routes.nomination(nomination.id)}?said=sealed`;
    return request.method === "POST" ? notRecorded(request.pageContext, sealedPath) : seeOther(sealedPath);
  }
  if (request.method === "POST" && request.form.has("reuse")) return reusePaper(deps, request, nomination);
  return request.method === "POST" ? applyEdit(deps, request, nomination, seat) : showFiles(deps, request, nomination);
}

async function applyEdit(
  deps: Pick<Deps, "clock" | "hasher" | "nominations">,
  { form, pageContext, query }: SignedInRequest,
  { id }: Nomination,
  seat: PersonRole,
): Promise<Reply> {
  const { files, isRecorded } = await editFile(deps, id, { form, seat });
  if (!isRecorded) return refuseFileEdit({ form, pageContext }, routes.nominationFiles(id), files);
  if (query.get("from") === "draft") return seeOther(routes.nomination(id));
  return seeOther(`${routes.nominationFiles(id)}${fileEditRedirectSuffix(form, files)}`);
}

async function showFiles(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest,
  nomination: Nomination,
): Promise<Reply> {
  const { viewer, pageContext } = request;
  const isOfficer = findOwnerSeat(viewer, nomination) !== undefined;
  const [status, independentWriter] = await Promise.all([
    loadStatusOf(deps, viewer, nomination, pageContext),
    isOfficer ? findIndependentWriter(deps, nomination, viewer.person) : undefined,
  ]);
  const confirmer = independentWriter !== undefined;
  return showDraft(deps, request, routes.nominationFiles(nomination.id), {
    ...status,
    now: deps.clock.now(),
    is: { owner: true, writer: !isOfficer, confirmer, desk: false, reviewer: false },
    mails: [],
    trace: undefined,
    notice: undefined,
    remindedBefore: undefined,
  });
}

export const handler = page({
  name: "collect-files",
  for: audiences.dossierReaders,
  run: inject(dependencies, collectFiles),
});
