import * as providers from "#functions/adapters/providers.ts";
import { uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import { discardUpload, loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import {
  type ReplacementProgress,
  signedCopySlots,
  toPublishedReplacement,
} from "#schemas/documents/copy-replacement.ts";
import { Account } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { checkUpload, copyCheckDependencies, loadFindings } from "../external/check-copy.ts";
import { findConfirmers } from "../external/signing-steps.ts";
import type { CopyProblem } from "../external/signing.messages.ts";
import { findCurrentUpload, uploadOwnerId } from "../external/signing.rules.ts";
import { loadDecision } from "../record/find-decision.ts";
import { ReplaceCopyPage, replacementForm } from "./replace-copy.page.tsx";
import { loadFiledCopies, saveReplacementStep } from "./replacement-steps.ts";
import { clearFiling, type FiledDecision, findReplacementRefusal, hasFiledCopy } from "./replacement.rules.ts";

const dependencies = [
  ...copyCheckDependencies,
  providers.decisions,
  providers.mailer,
  providers.receipts,
  providers.signedCopies,
  providers.uploadInbox,
];

type ReplaceDeps = DepsFrom<typeof dependencies>;
type ReplaceRequest = SignedInRequest<{ id: string }>;
type Records = { readonly decision: FiledDecision; readonly progress: ReplacementProgress };

const slot = signedCopySlots.replacement;

/** The desk's page on which it files another signed copy of a published decision. */
export async function replaceCopy(deps: ReplaceDeps, request: ReplaceRequest): Promise<Reply> {
  const { params, method, form, query } = request;
  const [decision, progress] = await Promise.all([
    loadDecision(deps, params.id),
    deps.decisions.findReplacement(params.id),
  ]);
  if (!hasFiledCopy(decision)) return seeOther(routes.decision(decision.id));

  if (query.has("file")) return seeOther(await createFileUrl(deps, { decision, progress }, query.get("file")));
  if (method !== "GET" && form.has("remove")) return removeUpload(deps, request, { decision, progress });
  return serveReasonForm(deps, request, { decision, progress });
}

async function removeUpload(
  deps: ReplaceDeps,
  { form, pageContext }: ReplaceRequest,
  { decision, progress }: Records,
): Promise<Reply> {
  const file = progress.files.find(({ id }) => id === form.get("remove"));
  const isConfirmed =
    file?.state === "accepted" &&
    file.id !== findCurrentUpload(progress)?.id &&
    progress.confirmed.at(-1)?.copy.sha256 === file.sha256;
  if (isConfirmed) return notRecorded(pageContext, routes.decisionReplace(decision.id));

  await discardUpload(deps, uploadOwnerId(decision, "replacement"), form);
  if (form.has("remove", findCurrentUpload(progress)?.id ?? ""))
    await deps.decisions.saveReplacement(clearFiling(progress));
  return seeOther(routes.decisionReplace(decision.id));
}

/** `name` is `signed` for the upload, or the hash of a replaced copy. */
async function createFileUrl(deps: ReplaceDeps, { decision, progress }: Records, name: string | null) {
  const upload = findCurrentUpload(progress);
  if (name === "signed" && upload) return deps.files.createViewUrl(upload);

  const { replacements } = await loadFiledCopies(deps, decision);
  const entry = replacements.find(({ replaces }) => replaces === name);
  if (!entry) throw new NotFound(`Decision ${decision.id} has no such file`);
  return deps.signedCopies.createViewUrl(entry.replaces, "ban-da-bi-thay.pdf");
}

async function serveReasonForm(deps: ReplaceDeps, request: ReplaceRequest, records: Records) {
  const { pageContext } = request;
  const { decision, progress } = records;
  const { files, filing } = progress;
  const owner = { ownerId: uploadOwnerId(decision, "replacement"), files, isOpen: !filing };
  const uploadStatus = await loadUploadStatus(deps, request, owner);
  const show = async (form: StateOf<typeof replacementForm>, status: number, refusal?: CopyProblem) => {
    const view = await loadReplacementView(deps, records);
    return htmlReply(pageContext, ReplaceCopyPage, { ...records, ...view, form, refusal, uploadStatus }, status);
  };

  return serveForm(request, {
    form: replacementForm(pageContext.language),
    defaults: filing && { reason: filing.reason },
    show,
    save: async ({ reason }, posted) => {
      if (uploadStatus.pending.length > 0) return show(posted, 409);

      const refusal = await sendForConfirmation(deps, request, records, reason);
      if (!refusal) return routes.decisionReplace(decision.id);
      return show(posted, refusal === "changed" ? 409 : 422, refusal);
    },
  });
}

async function loadReplacementView(deps: ReplaceDeps, { decision, progress }: Records) {
  const { files, filing } = progress;
  const upload = findCurrentUpload(progress);
  const returnUrl = `${deps.publicUrl}${routes.decisionReplace(decision.id)}?${uploadReturnQuery(slot, files)}`;

  const [uploadForm, { replacements }, confirmers, checked] = await Promise.all([
    filing ? undefined : deps.files.createUploadForm(decision.id, slot, returnUrl),
    loadFiledCopies(deps, decision),
    filing && findConfirmers(deps, decision, filing),
    filing && upload && loadFindings(deps, { decision, entry: decision, filing, upload }),
  ]);
  return {
    uploadForm,
    replacements: replacements.map(toPublishedReplacement),
    confirmers: confirmers?.people,
    findings: checked?.findings ?? [],
  };
}

async function sendForConfirmation(
  deps: ReplaceDeps,
  { form, viewer: { person } }: ReplaceRequest,
  { decision, progress }: Records,
  reason: string,
): Promise<CopyProblem | undefined> {
  const upload = findCurrentUpload(progress);
  if (upload?.sha256 !== form.get("sha256")) return "changed";
  const isRepeated = progress.filing?.by.id === person.id && progress.filing.reason === reason;
  if (isRepeated) return undefined;
  if (progress.awaitsSigning) return "not-public-yet";
  if (upload.type !== "pdf") return "not-pdf";

  const sender = { at: deps.clock.now(), by: Account.parse(person) };
  const { problem, ...results } = await checkUpload(deps, decision, decision, upload, sender.at);
  const { current } = await loadFiledCopies(deps, decision);
  const refusal = problem ?? findReplacementRefusal(current, { ...results.checked, sha256: upload.sha256 });
  if (refusal) return refusal;

  const { askedRole, people } = await findConfirmers(deps, decision, sender);
  if (people.length === 0) return "nobody";

  const filed = { ...progress, filing: { ...sender, ...results, askedRole, reason }, returned: undefined };
  await saveReplacementStep(deps, { decision, progress: filed }, { step: "filed", by: person.name, reason }, people);
  return undefined;
}

export const handler = page({
  name: "replace-copy",
  for: audiences.desk,
  run: inject(dependencies, (deps, request: ReplaceRequest) => retryOnConflict(() => replaceCopy(deps, request))),
});
