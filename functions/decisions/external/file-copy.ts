import * as providers from "#functions/adapters/providers.ts";
import { uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import { discardUpload, loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { type Reply, htmlReply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { signedCopySlots } from "#schemas/documents/copy-replacement.ts";
import type { RegisterEntry } from "#schemas/documents/external-signing.ts";
import { Account } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { findEarlierIssue } from "../issue/number-decision.ts";
import { loadDecision } from "../record/find-decision.ts";
import {
  checkUpload,
  copyCheckDependencies,
  drawUnsealed,
  findCopyObstacle,
  isNumberUsed,
  loadFindings,
} from "./check-copy.ts";
import { ArchivedCopyPage, FileCopyPage, FilingClosedPage } from "./file-copy.page.tsx";
import { entryForm } from "./signing-forms.rules.ts";
import { findConfirmers, releaseForIssue, saveSigningStep } from "./signing-steps.ts";
import { type CopyRefusal, signingMessages } from "./signing.messages.ts";
import { type SigningDecision, earliestDate, findCurrentUpload, isSigning, uploadOwnerId } from "./signing.rules.ts";

const dependencies = [
  ...archiveDependencies,
  ...copyCheckDependencies,
  providers.decisions,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.numbers,
  providers.random,
  providers.uploadInbox,
];

type FilingDeps = DepsFrom<typeof dependencies>;
type FilingRequest = SignedInRequest<{ id: string }>;

const slot = signedCopySlots.first;

/** The desk's page on which it gets the unsealed PDF, and files the signed one for confirmation. */
export async function fileCopy(deps: FilingDeps, request: FilingRequest): Promise<Reply> {
  const { pageContext, params, method, form, query } = request;
  const decision = await loadDecision(deps, params.id);
  const decisionPath = routes.decision(decision.id);
  if (!isSigning(decision)) {
    const owner = { ownerId: uploadOwnerId(decision, "first"), files: decision.external?.files ?? [], isOpen: false };
    const uploadStatus = await loadUploadStatus(deps, request, owner);
    if (!form.has("number") && uploadStatus.late.length === 0) return seeOther(decisionPath);
    const props = { decision, uploadStatus, form: entryForm(pageContext.language).parse(form) };
    return htmlReply(pageContext, FilingClosedPage, props, method === "POST" ? 409 : 200);
  }
  if (query.has("file")) return openFile(deps, decision, query.get("file"));
  const issued = await findEarlierIssue(deps, decision);
  if (issued && method === "GET") return htmlReply(pageContext, ArchivedCopyPage, { entry: issued });
  if (issued) {
    await releaseForIssue(deps, decision);
    return seeOther(decisionPath);
  }
  if (method === "POST" && form.has("remove")) return removeUpload(deps, decision, form);
  return serveEntryForm(deps, request, decision);
}

async function openFile({ files }: FilingDeps, decision: SigningDecision, name: string | null) {
  const { drawn } = decision.external;
  const pdf = { name: "quyet-dinh-de-ky.pdf", type: "pdf", mediaType: "application/pdf" } as const;
  const file = name === "unsealed" ? drawn && { ...drawn, ...pdf } : findCurrentUpload(decision.external);
  if (!file) throw new NotFound(`Decision ${decision.id} has no such file`);
  return seeOther(await files.createViewUrl(file));
}

async function removeUpload(deps: FilingDeps, decision: SigningDecision, form: URLSearchParams) {
  const { id, external } = decision;
  await discardUpload(deps, id, form);
  const fileId = form.get("remove");
  const files = external.files.map((file) => (file.id === fileId ? { ...file, removed: true } : file));
  const filing = findCurrentUpload(decision.external)?.id === fileId ? undefined : external.filing;
  await deps.decisions.save({ ...decision, external: { ...external, files, filing } });
  return seeOther(routes.decisionIssue(id));
}

async function serveEntryForm(deps: FilingDeps, request: FilingRequest, decision: SigningDecision) {
  const { pageContext } = request;
  const { language } = pageContext;
  const { errors, obstacles } = signingMessages[language];
  const { id, external } = decision;
  const { files, filing, entry: entered } = external;
  const upload = findCurrentUpload(decision.external);
  const path = routes.decisionIssue(id);
  const uploadStatus = await loadUploadStatus(deps, request, { ownerId: id, files, isOpen: true });
  const show = async (form: StateOf<typeof entryForm>, status: number, refusal?: CopyRefusal) => {
    const [uploadForm, listed, confirmers, checked, obstacle] = await Promise.all([
      deps.files.createUploadForm(id, slot, `${deps.publicUrl}${path}?${uploadReturnQuery(slot, files)}`),
      loadAwardeeConcerns(deps, decision, { viewer: pageContext.viewer }),
      filing && findConfirmers(deps, decision, filing),
      filing && entered && upload && loadFindings(deps, { decision, filing, upload, entry: entered }),
      upload || form.errors.length > 0 ? undefined : findCopyObstacle(deps, decision, entered),
    ]);
    const props = {
      decision,
      form,
      refusal,
      uploadForm,
      uploadStatus,
      listed,
      obstacle,
      findings: checked?.findings ?? [],
    };
    return htmlReply(pageContext, FileCopyPage, { ...props, confirmers: confirmers?.people }, status);
  };
  return serveForm(request, {
    form: entryForm(language),
    defaults: entered && { number: String(entered.number), date: entered.date },
    show,
    save: async ({ number, date }, posted) => {
      const isSending = request.form.get("action") === "send";
      const entry = number !== undefined && date !== undefined ? { number, date } : undefined;
      if (!entry && (isSending || number !== undefined || date !== undefined))
        return {
          errors: { number: number === undefined && errors.noNumber, date: date === undefined && errors.noDate },
        };
      const earliest = earliestDate(decision);
      const problems = entry && {
        number: (await isNumberUsed(deps, id, entry)) && errors.usedNumber,
        date:
          (entry.date < earliest && errors.tooEarly(formatShortDate(earliest))) ||
          (entry.date > toLocalDate(deps.clock.now()) && errors.future),
      };
      if (problems && Object.values(problems).some(Boolean)) return { errors: problems };
      const obstacle = isSending ? undefined : await findCopyObstacle(deps, decision, entry);
      if (obstacle) return { errors: { date: obstacles[obstacle] } };
      if (isSending && uploadStatus.pending.length > 0) return show(posted, 409);
      const outcome = await (isSending && entry
        ? sendForConfirmation(deps, request, decision, entry)
        : saveUnsealed(deps, decision, entry));
      if (outcome === "used-number") return { errors: { number: errors.usedNumber } };
      return outcome === "saved" ? path : show(posted, outcome === "changed" ? 409 : 422, outcome);
    },
  });
}

type SaveOutcome = "saved" | "used-number";

async function saveUnsealed(
  deps: FilingDeps,
  decision: SigningDecision,
  entry: RegisterEntry | undefined,
): Promise<SaveOutcome> {
  const bytes = await drawUnsealed(deps, decision, entry);
  const stored = await deps.files.save(decision.id, deps.random.id("f"), bytes, "application/pdf");
  const drawn = { ...stored, sha256: await deps.files.computeHash(stored) };
  const external = { ...decision.external, entry, drawn, ...(!entry && { blank: drawn }), filing: undefined };
  return (await deps.decisions.saveWithEntry({ ...decision, external })) ? "saved" : "used-number";
}

async function sendForConfirmation(
  deps: FilingDeps,
  { form, viewer }: FilingRequest,
  decision: SigningDecision,
  entry: RegisterEntry,
): Promise<CopyRefusal | SaveOutcome> {
  const { external } = decision;
  const upload = findCurrentUpload(decision.external);
  if (upload?.sha256 !== form.get("sha256")) return "changed";
  const isRepeated =
    external.filing?.by.id === viewer.person.id && canonicalJson(external.entry) === canonicalJson(entry);
  if (isRepeated) return "saved";
  if (upload.type !== "pdf") return "not-pdf";
  const sender = { at: deps.clock.now(), by: Account.parse(viewer.person) };
  const { refusal, ...results } = await checkUpload(deps, decision, entry, upload, sender.at);
  if (refusal) return refusal;
  const { askedRole, people } = await findConfirmers(deps, decision, sender);
  if (people.length === 0) return "nobody";
  const filing = { ...sender, ...results, askedRole };
  return (await saveSigningStep(deps, decision, { ...external, entry, filing })) ? "saved" : "used-number";
}

export const handler = page({
  name: "file-copy",
  for: audiences.desk,
  run: inject(dependencies, (deps, request: FilingRequest) => retryOnConflict(() => fileCopy(deps, request))),
});
