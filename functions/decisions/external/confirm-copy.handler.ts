import * as providers from "#functions/adapters/providers.ts";
import { loadUnrecordedUploads } from "#functions/nominations/documents/pending/pending-uploads.ts";
import type { StateOf, ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { type Reply, htmlReply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { htmlReplyWithFrames, isFramedRequest } from "#functions/serving/http/framing.ts";
import { allowFraming } from "#functions/serving/middleware/security-headers.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { toTask } from "#functions/who-may-act/asked/task.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { CheckedCopy } from "#schemas/documents/external-signing.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { routes } from "#schemas/routes/routes.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { type AwardeeConcerns, selectHeld } from "../concerns/awardee-concerns.rules.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { findEarlierIssue } from "../issue/number-decision.ts";
import { loadDecision } from "../record/find-decision.ts";
import { findWaitingReplacement } from "../replace/answer-replacement.ts";
import { hasFiledCopy } from "../replace/replacement.rules.ts";
import { refuseRepeat } from "../restored/refuse-repeat.ts";
import { copyCheckDependencies, findWaitingProblem, loadFindings } from "./check-copy.ts";
import { confirmCopyMessages } from "./confirm-copy.messages.ts";
import { ConfirmCopyPage, type ConfirmationState, ConfirmationStatePage } from "./confirm-copy.page.tsx";
import { summariseFindings } from "./findings.rules.ts";
import { neutralCopyName } from "./hidden-entry.rules.ts";
import { confirmCopyForm } from "./signing-forms.rules.ts";
import { findConfirmers, releaseForIssue, saveSigningStep, type WaitingCopy } from "./signing-steps.ts";
import { signingWork } from "./signing-work.rules.ts";
import { signingMessages } from "./signing.messages.ts";
import { findCurrentUpload, isSecondPerson, isSigning, uploadOwnerId } from "./signing.rules.ts";

const dependencies = [
  ...archiveDependencies,
  ...copyCheckDependencies,
  providers.decisions,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.numbers,
  providers.signedCopies,
  providers.uploadInbox,
];

type ConfirmDeps = DepsFrom<typeof dependencies>;
type ConfirmRequest = SignedInRequest<{ id: string }>;

/** A second person compares the signed copy with the approved text, and confirms or returns it. */
export async function confirmCopy(deps: ConfirmDeps, request: ConfirmRequest): Promise<Reply> {
  const { params, method, query, viewer } = request;
  const decision = await loadDecision(deps, params.id);
  const { progress, waiting } = await loadWaitingCopy(deps, decision);

  const upload = waiting?.upload ?? findCurrentUpload(decision.external);
  if (upload && method === "GET" && query.has("file")) return openFile(deps, request, upload);

  if (!waiting) {
    if (method === "GET") return showState(request, decision, findLastOutcome(decision, progress));
    return answerSettled(request.pageContext, routes.decisionConfirm(decision.id), {
      isRepeat: isRepeatedAnswer(request, decision, progress),
      form: confirmCopyForm(request.pageContext.language).parse(request.form),
      answered: (progress ?? decision.external)?.returned ?? findConfirmedCopy(decision, progress)?.confirmer,
    });
  }
  if (!(await mayConfirm(deps, waiting, viewer))) return showState(request, decision, "others");

  const refusal = isSigning(decision) ? await refuseRepeat(deps, request, decision) : undefined;
  return refusal ?? serveAnswerForm(deps, request, waiting);
}

/** Once a decision is published with its signed copy, only a replacement can wait for confirmation. */
async function loadWaitingCopy(deps: ConfirmDeps, decision: Decision) {
  if (!hasFiledCopy(decision)) return { progress: undefined, waiting: findFirstCopy(deps, decision) };

  const progress = await deps.decisions.findReplacement(decision.id);
  return { progress, waiting: findWaitingReplacement(deps, decision, progress) };
}

function findFirstCopy(deps: ConfirmDeps, decision: Decision): WaitingCopy | undefined {
  const { entry, filing } = decision.external ?? {};
  const upload = findCurrentUpload(decision.external);
  if (!isSigning(decision) || !entry || !filing || !upload) return undefined;

  const { external } = decision;
  return {
    decision,
    entry,
    filing,
    upload,
    work: signingWork({ decision }, deps.clock.now()),
    uploads: { ownerId: uploadOwnerId(decision, "first"), files: external.files },
    sendBack: async (returned) => {
      await saveSigningStep(deps, decision, { ...external, filing: undefined, returned });
    },
    confirm: async (signedCopy) => {
      // After a restore, the decision gets its archived number back, and must claim no other.
      const { number, date } = (await findEarlierIssue(deps, decision)) ?? entry;
      if (!(await deps.numbers.claim({ number, year: yearOf(date) }, decision.id))) return "used-number";
      await releaseForIssue(deps, { ...decision, signedCopy });
      return undefined;
    },
  };
}

async function openFile({ files }: ConfirmDeps, request: ConfirmRequest, upload: AcceptedFile): Promise<Reply> {
  const redirect = seeOther(await files.createViewUrl({ ...upload, name: neutralCopyName }));
  return isFramedRequest(request) ? allowFraming(redirect, { hasFrames: true, isFramed: true }) : redirect;
}

/** Whether the posted answer is the one that is already recorded, as after a double click. */
function isRepeatedAnswer(
  { pageContext, form }: ConfirmRequest,
  decision: Decision,
  progress: ReplacementProgress | undefined,
): boolean {
  const { answer, reason } = confirmCopyForm(pageContext.language).parse(form).values ?? {};
  if (answer === "approve") return findConfirmedCopy(decision, progress)?.sha256 === form.get("sha256");

  const returned = (progress ?? decision.external)?.returned;
  return returned !== undefined && returned.reason === reason;
}

/** Says what became of the latest copy, when none waits for an answer. */
function findLastOutcome(decision: Decision, progress: ReplacementProgress | undefined): ConfirmationState {
  if (progress?.awaitsSigning) return "replaced";
  if (progress?.returned) return "returned";

  const confirmed = findConfirmedCopy(decision, progress);
  const latestUpload = progress?.files.findLast((file) => file.state === "accepted");
  const hasUnsentUpload = latestUpload !== undefined && latestUpload.sha256 !== confirmed?.sha256;
  if (hasUnsentUpload) return "none";
  if (confirmed) return "confirmed";

  const isFirstCopyReturned = !progress && decision.external?.returned !== undefined;
  return isFirstCopyReturned && !decision.cancelled ? "returned" : "none";
}

function findConfirmedCopy(decision: Decision, progress: ReplacementProgress | undefined) {
  return progress?.confirmed.at(-1)?.copy ?? decision.signedCopy;
}

/** Explains why the viewer has nothing to answer. A POST is refused, and its input is shown. */
function showState(
  { pageContext, method, form }: ConfirmRequest,
  decision: Decision,
  state: ConfirmationState,
): Promise<Reply> {
  const props = { decision, state, form: confirmCopyForm(pageContext.language).parse(form) };
  return htmlReply(pageContext, ConfirmationStatePage, props, method === "GET" ? 200 : 403);
}

async function mayConfirm(deps: ConfirmDeps, { decision, filing, work }: WaitingCopy, viewer: Viewer) {
  if (!isSecondPerson(decision, filing, viewer.person)) return false;
  if (findDeskSeat(viewer) ?? toTask(work, viewer, deps.clock.now())) return true;
  return (await findConfirmers(deps, decision, filing)).askedRole === "chairman";
}

/** A waiting copy, with the findings about its file and the concerns about its awardees as they stand now. */
type CopyToAnswer = WaitingCopy & { readonly checked: CheckedCopy; readonly listed: readonly AwardeeConcerns[] };

async function serveAnswerForm(deps: ConfirmDeps, request: ConfirmRequest, waiting: WaitingCopy): Promise<Reply> {
  const { decision } = waiting;
  const [listed, checked] = await Promise.all([
    isSigning(decision) ? loadAwardeeConcerns(deps, decision, { viewer: request.viewer }) : [],
    loadFindings(deps, waiting),
  ]);

  const copy = { ...waiting, listed, checked };
  return serveForm(request, {
    form: confirmCopyForm(request.pageContext.language),
    show: (form, status) => showCopy(deps, request, copy, form, status),
    save: (answer) => saveAnswer(deps, request, copy, answer),
  });
}

async function showCopy(
  deps: ConfirmDeps,
  { pageContext }: ConfirmRequest,
  { decision, filing, checked, upload, listed, replacementReason }: CopyToAnswer,
  form: StateOf<typeof confirmCopyForm>,
  status: number,
): Promise<Reply> {
  // As a draft, so that the confirmer must read the number and date from the signed copy.
  const { approval } = decision;
  const paper = await composeDecision(deps, decision, {
    signer: approval,
    day: toLocalDate(approval.at),
    mode: "draft",
  });

  const props = { decision, filing, checked, upload, paper, listed, form, replacementReason };
  return htmlReplyWithFrames(pageContext, ConfirmCopyPage, props, status);
}

async function saveAnswer(
  deps: ConfirmDeps,
  request: ConfirmRequest,
  copy: CopyToAnswer,
  { number, date, reason }: ValuesOf<typeof confirmCopyForm>,
) {
  const { decision, entry, upload } = copy;
  const { errors } = confirmCopyMessages[request.pageContext.language];
  const path = routes.decisionConfirm(decision.id);
  if (request.form.get("sha256") !== upload.sha256) return { errors: { answer: errors.replaced }, status: 409 };

  if (reason !== undefined) {
    await copy.sendBack({ at: deps.clock.now(), name: request.viewer.person.name, reason });
    return findRemedyReturn(request.pageContext, "sentBack") ?? path;
  }

  const hasOtherNumber = number !== entry.number;
  const hasOtherDate = date !== entry.date;
  if (hasOtherNumber || hasOtherDate)
    return { errors: { number: hasOtherNumber && errors.number, date: hasOtherDate && errors.date } };

  const refusal = await tryToConfirm(deps, request, copy);
  if (refusal !== undefined) return { errors: { answer: refusal }, status: 409 };
  return findRemedyReturn(request.pageContext, "copyConfirmed") ?? path;
}

/** Confirms the copy, or returns the message that says why it cannot be confirmed now. */
async function tryToConfirm(
  deps: ConfirmDeps,
  { pageContext: { language }, form, viewer: { person } }: ConfirmRequest,
  copy: CopyToAnswer,
): Promise<string | undefined> {
  const { upload, checked, listed } = copy;
  const { errors } = confirmCopyMessages[language];
  const signing = signingMessages[language];

  const shownFindings = form.get("findings");
  if (shownFindings !== null && shownFindings !== summariseFindings(checked.findings)) return errors.otherFindings;
  if (selectHeld(listed).length > 0) return signing.holdTitle;
  const { pending } = await loadUnrecordedUploads(deps, { ...copy.uploads, isOpen: true });
  if (pending.length > 0) return errors.pending;
  const problem = await findWaitingProblem(deps, copy);
  if (problem) return signing.refusals[problem];

  const confirmer = { personId: person.id, name: person.name, at: deps.clock.now() };
  const refusal = await copy.confirm({ sha256: upload.sha256, size: upload.size, ...checked, confirmer });
  if (refusal === "used-number") return signing.errors.usedNumber;
  return refusal && signing.refusals[refusal];
}

export const handler = page({
  name: "confirm-copy",
  for: audiences.copyConfirmers,
  run: inject(dependencies, (deps, request: ConfirmRequest) => retryOnConflict(() => confirmCopy(deps, request))),
});
