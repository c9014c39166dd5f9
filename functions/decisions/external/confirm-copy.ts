import * as providers from "#functions/adapters/providers.ts";
import { loadUnrecordedUploads } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, htmlReply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { htmlReplyWithFrames, isFramedRequest } from "#functions/serving/http/framing.ts";
import { allowFraming } from "#functions/serving/middleware/security-headers.ts";
import { type SignedInRequest, page } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { toTask } from "#functions/who-may-act/asked/task.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { selectHeld } from "../concerns/awardee-concerns.rules.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { findEarlierIssue } from "../issue/number-decision.ts";
import { loadDecision } from "../record/find-decision.ts";
import { findWaitingReplacement } from "../replace/answer-replacement.ts";
import { hasFiledCopy } from "../replace/replacement.rules.ts";
import { copyCheckDependencies, loadFindings } from "./check-copy.ts";
import { confirmCopyMessages } from "./confirm-copy.messages.ts";
import { ConfirmCopyPage, type ConfirmationState, ConfirmationStatePage } from "./confirm-copy.page.tsx";
import { summariseFindings } from "./findings.rules.ts";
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
  const { pageContext, params, method, form, query, viewer } = request;
  const decision = await loadDecision(deps, params.id);
  const progress = hasFiledCopy(decision) ? await deps.decisions.findReplacement(decision.id) : undefined;
  const waiting =
    progress && hasFiledCopy(decision)
      ? findWaitingReplacement(deps, decision, progress)
      : findFirstCopy(deps, decision);
  const upload = waiting?.upload ?? findCurrentUpload(decision.external);
  if (upload && method === "GET" && query.has("file")) {
    const redirect = seeOther(await deps.files.createViewUrl(upload));
    return isFramedRequest(request) ? allowFraming(redirect, { hasFrames: true, isFramed: true }) : redirect;
  }
  const posted = confirmCopyForm(pageContext.language).parse(form);
  const showState = (state: ConfirmationState, status: number) =>
    htmlReply(pageContext, ConfirmationStatePage, { decision, state, form: posted }, method === "GET" ? 200 : status);
  if (waiting)
    return (await mayConfirm(deps, waiting, viewer))
      ? serveAnswerForm(deps, request, waiting)
      : showState("others", 403);
  const returned = (progress ?? decision.external)?.returned;
  const confirmed = progress?.confirmed.at(-1)?.copy ?? decision.signedCopy;
  const { answer, reason } = posted.values ?? {};
  const isRepeated =
    answer === "approve" ? confirmed?.sha256 === form.get("sha256") : returned && returned.reason === reason;
  if (isRepeated) return seeOther(routes.decisionConfirm(decision.id));
  if (progress?.awaitsSigning) return showState("replaced", 409);
  if (progress?.returned) return showState("returned", 409);
  const latest = progress?.files.findLast((file) => file.state === "accepted");
  if (latest && latest.sha256 !== confirmed?.sha256) return showState("none", 409);
  return showState(confirmed ? "confirmed" : returned && !decision.cancelled ? "returned" : "none", 409);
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

async function mayConfirm(deps: ConfirmDeps, { decision, filing, work }: WaitingCopy, viewer: Viewer) {
  if (!isSecondPerson(decision, filing, viewer.person)) return false;
  if (findDeskSeat(viewer) ?? toTask(work, viewer, deps.clock.now())) return true;
  return (await findConfirmers(deps, decision, filing)).askedRole === "chairman";
}

async function serveAnswerForm(deps: ConfirmDeps, request: ConfirmRequest, copy: WaitingCopy) {
  const {
    pageContext,
    viewer: { person },
  } = request;
  const { language } = pageContext;
  const { errors } = confirmCopyMessages[language];
  const { decision, entry, filing, upload, replacementReason } = copy;
  const { id, approval } = decision;
  const [listed, checked] = await Promise.all([
    isSigning(decision) ? loadAwardeeConcerns(deps, decision, { viewer: request.viewer }) : [],
    loadFindings(deps, copy),
  ]);
  const refuse = (answer: string) => ({ errors: { answer }, status: 409 });
  return serveForm(request, {
    form: confirmCopyForm(language),
    show: async (form, status) => {
      // As a draft, so that the confirmer must read the number and date from the signed copy.
      const options = { signer: approval, day: toLocalDate(approval.at), mode: "draft" } as const;
      const paper = await composeDecision(deps, decision, options);
      return htmlReplyWithFrames(
        pageContext,
        ConfirmCopyPage,
        { decision, filing, checked, upload, paper, listed, form, replacementReason },
        status,
      );
    },
    save: async ({ number, date, reason }) => {
      if (request.form.get("sha256") !== upload.sha256) return refuse(errors.replaced);
      if (reason !== undefined) {
        await copy.sendBack({ at: deps.clock.now(), name: person.name, reason });
        return routes.decisionConfirm(id);
      }
      if (number !== entry.number || date !== entry.date)
        return {
          errors: {
            number: number !== entry.number && errors.number,
            date: date !== entry.date && errors.date,
          },
        };
      const shown = request.form.get("findings");
      if (shown !== null && shown !== summariseFindings(checked.findings)) return refuse(errors.otherFindings);
      if (selectHeld(listed).length > 0) return refuse(signingMessages[language].holdTitle);
      const { pending } = await loadUnrecordedUploads(deps, { ...copy.uploads, isOpen: true });
      if (pending.length > 0) return refuse(errors.pending);
      const confirmer = { personId: person.id, name: person.name, at: deps.clock.now() };
      const refusal = await copy.confirm({ sha256: upload.sha256, size: upload.size, ...checked, confirmer });
      if (refusal === "used-number") return refuse(signingMessages[language].errors.usedNumber);
      return refusal ? refuse(signingMessages[language].refusals[refusal]) : routes.decisionConfirm(id);
    },
  });
}

export const handler = page({
  name: "confirm-copy",
  for: audiences.copyConfirmers,
  run: inject(dependencies, (deps, request: ConfirmRequest) => retryOnConflict(() => confirmCopy(deps, request))),
});
