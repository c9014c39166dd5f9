import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { isEditable } from "../../dossier/editing.rules.ts";
import { buildMailsForOfficers } from "../../dossier/recipients.ts";
import { figureRows } from "../../letters/achievement-report.rules.ts";
import {
  buildSubmissionDocuments,
  confirmedDocuments,
  emptyGeneratedSlots,
  findMissingReportFields,
  hashReportContent,
  listDocumentsToConfirm,
} from "../../letters/report-documents.rules.ts";
import { ConfirmReportPage } from "./confirm-report.page.tsx";
import { confirmReportForm, readShownDocuments, returnReportForm } from "./confirm-report.rules.ts";
import { type ConfirmationDeps, confirmationProviders } from "./confirmation-deps.ts";
import { findHeadMailboxLoss } from "./head-mailbox.ts";
import { loadDocumentInput } from "./load-document-input.ts";
import { reportConfirmedMail, reportReturnedMail } from "./report.mails.ts";
import { storeConfirmedDocuments } from "./store-confirmed-documents.ts";

type LinkRequest = Pick<PageRequest, "pageContext" | "method" | "form"> & { readonly token: string };

/** Lets the head of a unit read (GET) and confirm or send back (POST) the report and letter through an emailed link. */
export async function confirmReport(deps: ConfirmationDeps, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, form, token } = request;
  const resolved = await resolveLink(deps, token, "report");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const { link } = resolved;
  const nomination = await deps.nominations.find(link.subjectId);
  if (!nomination?.head) throw new NotFound(`Nomination ${link.subjectId} was not found or names no head of unit`);
  if (nomination.state === "closed" || nomination.head.email !== link.email) {
    return showDeadLink(deps, pageContext, "superseded");
  }
  const mailboxLoss = await findHeadMailboxLoss(deps, nomination, link);
  if (mailboxLoss) return showDeadLink(deps, pageContext, mailboxLoss);

  if (method === "GET") return showReport(deps, pageContext, nomination);
  if (form.get("answer") === "return") return sendBack(deps, request, nomination);
  return confirmDocuments(deps, request, nomination, nomination.head);
}

async function sendBack(
  deps: ConfirmationDeps,
  { pageContext, form }: LinkRequest,
  nomination: Nomination,
): Promise<Reply> {
  const posted = returnReportForm(pageContext.language).parse(form);
  if (!posted.values) return showReport(deps, pageContext, nomination, undefined, posted);

  const { reason } = posted.values;
  const { head } = await returnReport(deps, nomination, reason);
  return answerSettled(pageContext, pagePathname(pageContext), { isRepeat: head?.returned === reason, form: posted });
}

async function confirmDocuments(
  deps: ConfirmationDeps,
  { pageContext, form }: LinkRequest,
  nomination: Nomination,
  { name: by, email }: NonNullable<Nomination["head"]>,
): Promise<Reply> {
  const [facts, files] = await Promise.all([
    loadDocumentInput(deps, nomination),
    deps.nominations.listFiles(nomination.id),
  ]);
  const canBeConfirmed = isEditable(nomination) && findMissingReportFields(facts, files).length === 0;
  if (!canBeConfirmed) return compareWithConfirmed(deps, pageContext, nomination);

  const posted = confirmReportForm(pageContext.language).parse(form);
  if (!posted.values) return showReport(deps, pageContext, nomination, posted);

  const result = await storeConfirmedDocuments(deps, nomination, {
    seen: form.get("seen") ?? "",
    shown: readShownDocuments(form),
    actor: { kind: "body", name: by },
    confirmed: { by, email, at: deps.clock.now() },
    through: "mailed-link",
    buildMails: (confirmed) => buildConfirmedMails(deps, confirmed, by),
  });
  if (result.outcome === "changed") return showReport(deps, pageContext, result.nomination, "changed");

  await deps.mailer.sendQueued(...result.mails);
  return compareWithConfirmed(deps, pageContext, nomination);
}

/** The officer may have filled both places with files of her own, which leaves nothing to confirm. */
async function compareWithConfirmed(
  { nominations }: ConfirmationDeps,
  pageContext: PageRequest["pageContext"],
  { id }: Nomination,
): Promise<Reply> {
  const isRepeat = confirmedDocuments(await nominations.listFiles(id)).length > 0;
  return answerSettled(pageContext, pagePathname(pageContext), { isRepeat });
}

/** Records the head's reason and tells the officers. Documents already confirmed stay confirmed. */
async function returnReport(deps: ConfirmationDeps, { id }: Nomination, reason: string) {
  const at = deps.clock.now();
  const { nomination, mails = [] } = await changeDraft(deps, id, async (current) => {
    const { head } = current;
    if (!head || head.returned === reason) return undefined;
    if (emptyGeneratedSlots(await deps.nominations.listFiles(id)).length === 0) return undefined;
    const actor = { kind: "body", name: head.name } as const;
    return {
      after: { ...current, head: { ...head, answered: true, returned: reason }, updatedAt: at },
      events: [{ kind: "report-returned", at, actor, facts: { reason } }],
      mails: await buildReturnedMails(deps, current, head.name, reason),
    };
  });
  await deps.mailer.sendQueued(...mails);
  return nomination;
}

/** The email's id includes the hash of the text and the reason, so the same return is told once. */
async function buildReturnedMails(
  deps: ConfirmationDeps,
  nomination: Nomination,
  by: string,
  reason: string,
): Promise<Mail[]> {
  const occasion = deps.hasher(hashReportContent(nomination, deps.hasher) + reason).slice(0, 16);
  const mails = await buildMailsForOfficers(deps, nomination, (facts) =>
    reportReturnedMail(facts, { by, reason, occasion }),
  );
  return excludeStoredMails(deps, mails);
}

/** The email's id includes the text's hash, so confirming the same text twice sends one email. */
async function buildConfirmedMails(deps: ConfirmationDeps, nomination: Nomination, by: string): Promise<Mail[]> {
  const occasion = hashReportContent(nomination, deps.hasher).slice(0, 16);
  const mails = await buildMailsForOfficers(deps, nomination, (facts) => reportConfirmedMail(facts, { by, occasion }));
  return excludeStoredMails(deps, mails);
}

async function showReport(
  deps: ConfirmationDeps,
  pageContext: PageRequest["pageContext"],
  nomination: Nomination,
  refusal?: "changed" | StateOf<typeof confirmReportForm>,
  returnForm = returnReportForm(pageContext.language).blank(),
): Promise<Reply> {
  const [facts, dossierFiles] = await Promise.all([
    loadDocumentInput(deps, nomination),
    deps.nominations.listFiles(nomination.id),
  ]);

  const status = findReportStatus(nomination, facts, dossierFiles);
  const changed = refusal === "changed";
  const unticked = typeof refusal === "object" && status === "open";
  const formStatus = unticked || returnForm.errors.length > 0 ? 422 : 200;

  return htmlReply(
    pageContext,
    ConfirmReportPage,
    {
      status,
      changed,
      toConfirm: listDocumentsToConfirm(dossierFiles),
      documents: buildSubmissionDocuments(facts),
      form: unticked ? refusal : confirmReportForm(pageContext.language).blank(),
      returnForm,
      returned: nomination.head?.returned,
      figures: figureRows(facts),
      unit: facts.owner.name,
      preparedBy: nomination.head?.askedBy ?? "",
      seen: hashReportContent(nomination, deps.hasher),
    },
    changed ? 409 : formStatus,
  );
}

function findReportStatus(
  nomination: Nomination,
  facts: Awaited<ReturnType<typeof loadDocumentInput>>,
  files: readonly DossierFile[],
): "done" | "open" | "not-editable" | "unfinished" {
  if (!isEditable(nomination)) return "not-editable";
  if (emptyGeneratedSlots(files).length === 0) return "done";
  return findMissingReportFields(facts, files).length > 0 ? "unfinished" : "open";
}

export const handler = page({
  name: "confirm-report",
  for: "link",
  takesAnswers: true,
  run: inject(confirmationProviders, confirmReport),
});
