import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat, findOwnerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { generatedSlots } from "#schemas/catalogue/documents/slots.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { isEditable } from "../../dossier/editing.rules.ts";
import { loadNominationForAuthor } from "../../dossier/find-nomination.ts";
import {
  hasHeadMailBounced,
  confirmedDocuments,
  needsReconfirmation,
  findMissingReportFields,
  emptyGeneratedSlots,
  buildSubmissionDocuments,
  hashReportContent,
  listDocumentsToConfirm,
} from "../../letters/report-documents.rules.ts";
import { listOwnedPastLists } from "../../list/own-nominations.ts";
import { isSelfScored } from "../../scores/scores.rules.ts";
import { loadScoringScale } from "../../scores/scoring-scale.ts";
import { AskHeadPage } from "./ask-head.page.tsx";
import { readShownDocuments } from "./confirm-report.rules.ts";
import { type ConfirmationDeps, confirmationProviders } from "./confirmation-deps.ts";
import { findHeadMailboxLoss, withHeadMailbox } from "./head-mailbox.ts";
import { loadDocumentInput } from "./load-document-input.ts";
import { printUnsignedDocument } from "./print-unsigned-document.ts";
import { reportAskedMail } from "./report.mails.ts";
import { storeConfirmedDocuments } from "./store-confirmed-documents.ts";
import { unitHeadForm } from "./unit-head.rules.ts";

/**
 * Shows the generated report and letter (GET). On POST, either the officer confirms them as head of the unit, or the
 * head is emailed a link to confirm.
 */
export async function manageReportConfirmation(
  deps: ConfirmationDeps,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { viewer, params, method, query } = request;
  const { nomination, seat } = await loadNominationForAuthor(deps, viewer, params.id);
  if (!isEditable(nomination)) return answerSealed(deps, request, nomination);

  const toPrint = generatedSlots.find((slot) => slot === query.get("print"));
  if (toPrint) return printUnsignedDocument(deps, nomination, toPrint);

  const canConfirm = findOwnerSeat(viewer, nomination) !== undefined;
  if (method === "GET") return showDocuments(deps, request, nomination, { canConfirm });
  return confirmOrAskHead(deps, request, nomination, { seat, canConfirm });
}

async function confirmOrAskHead(
  deps: ConfirmationDeps,
  request: SignedInRequest,
  nomination: Nomination,
  { seat, canConfirm }: Pick<FormState, "canConfirm"> & { readonly seat: PersonRole },
): Promise<Reply> {
  const { viewer, form } = request;
  const [facts, files] = await Promise.all([
    loadDocumentInput(deps, nomination),
    deps.nominations.listFiles(nomination.id),
  ]);
  const known = { headName: nomination.head?.name };
  const posted = unitHeadForm(request.pageContext.language, viewer.person, facts.owner).parse(form, undefined, known);
  const missing = findMissingReportFields(facts, files);
  const isIncomplete = missing.length > 0 || (await isUnscored(deps, nomination));
  if (!posted.values || isIncomplete || (posted.values.who === "me" && !canConfirm)) {
    return showDocuments(deps, request, nomination, { canConfirm, posted });
  }

  const { headName, headEmail } = posted.values;
  if (headName !== undefined && headEmail !== undefined) {
    const head = { name: headName, email: headEmail, askedBy: viewer.person.name };
    const isAsked = await requestHeadConfirmation(deps, nomination, seat, {
      head,
      shownVersion: parseShownVersion(form),
    });
    if (!isAsked) return notRecorded(request.pageContext, routes.nomination(nomination.id), { form: posted });
    return redirectToDossier(nomination, "headAsked");
  }

  const { name: by, email } = viewer.person;
  const result = await storeConfirmedDocuments(deps, nomination, {
    seen: form.get("seen") ?? "",
    shown: readShownDocuments(form),
    actor: actorFromSeat(seat),
    confirmed: { by, email, at: deps.clock.now() },
    through: "session",
  });
  if (result.outcome === "changed")
    return showDocuments(deps, request, result.nomination, { canConfirm, posted, changed: true });
  return result.outcome === "kept"
    ? redirectToDossier(nomination, "confirmed")
    : answerSealed(deps, request, nomination);
}

async function answerSealed(
  { nominations }: ConfirmationDeps,
  { method, form, pageContext }: SignedInRequest,
  nomination: Nomination,
): Promise<Reply> {
  const isRepeat =
    form.get("who") === "me" && confirmedDocuments(await nominations.listFiles(nomination.id)).length > 0;
  if (method === "GET" || isRepeat) return redirectToDossier(nomination, "sealed");
  return notRecorded(pageContext, routes.nomination(nomination.id));
}

function redirectToDossier({ id }: Nomination, notice: "confirmed" | "headAsked" | "sealed"): Reply {
  return seeOther(`${routes.nomination(id)}?said=${notice}`);
}

/** Checks whether the unit still has to score itself on its cluster's scale. */
async function isUnscored(deps: Pick<Deps, "registry">, nomination: Nomination): Promise<boolean> {
  const scale = await loadScoringScale(deps, nomination);
  return scale !== undefined && !isSelfScored(nomination.scoreSheet, scale);
}

const parseShownVersion = (form: URLSearchParams): number =>
  Number(/^\d{1,9}$/u.exec(form.get("shown") ?? "")?.[0] ?? 0);

const linkLifetimeSeconds = 60 * 86_400;

type Head = NonNullable<Nomination["head"]>;

/**
 * Stores the head to ask, voids the link of any previous head, and emails a new link. Submitting the same form twice
 * sends one request. Returns false if the dossier can no longer be edited.
 */
async function requestHeadConfirmation(
  deps: ConfirmationDeps,
  { id, head: previousHead }: Nomination,
  seat: PersonRole,
  { head, shownVersion }: { readonly head: Head; readonly shownVersion: number },
): Promise<boolean> {
  const at = deps.clock.now();
  const { name, email } = head;
  const changed = await changeDraft(deps, id, async (current) => {
    const isRepeat =
      current.version !== shownVersion && current.head?.email.toLowerCase() === email && current.head.name === name;
    if (isRepeat && !(await findHeadMailboxLoss(deps, current))) return undefined;

    const after = { ...current, head, updatedAt: at };
    // The link names the version that this change will get.
    const mail = await buildHeadMail(deps, { ...after, version: after.version + 1 }, head, shownVersion);
    return {
      after,
      events: [{ kind: "report-asked", at, actor: actorFromSeat(seat), facts: { head: name } }],
      mails: await excludeStoredMails(deps, [mail]),
    };
  });
  if (changed.outcome === "not-editable") return false;

  // The page refuses a former head's link even if the request dies before this.
  if (previousHead && previousHead.email !== changed.nomination.head?.email) {
    await deps.links.revoke(id, "superseded", { purpose: "report" });
  }
  // Not `sendQueued`, because a stale form that names the same head asks her again without a change.
  await deps.mailer.send(await buildHeadMail(deps, changed.nomination, head, shownVersion));
  return true;
}

async function buildHeadMail(
  deps: ConfirmationDeps,
  nomination: Nomination,
  head: Head,
  shownVersion: number,
): Promise<Mail> {
  const { season, owner } = await loadDocumentInput(deps, nomination);
  const { name, email, askedBy: by } = head;
  const files = await deps.nominations.listFiles(nomination.id);
  const confirmedAt = files
    .flatMap((file) => (file.state === "accepted" && file.confirmed?.email === email ? [file.confirmed.at] : []))
    .toSorted()
    .at(-1);

  const personId = `head-${deps.hasher(email.toLowerCase()).slice(0, 16)}`;
  const mail = reportAskedMail(
    {
      nomination,
      publicUrl: deps.publicUrl,
      to: { id: personId, name, email },
      season: { name: season.name },
    },
    {
      by,
      unit: owner.name,
      occasion: String(shownVersion),
      confirmedAt,
      toConfirm: listDocumentsToConfirm(files),
    },
  );
  return {
    ...mail,
    link: {
      purpose: "report",
      subjectId: nomination.id,
      occasion: nomination.version,
      role: "officer",
      organisationId: nomination.ownerId,
      personId,
      email,
      expires: addSeconds(deps.clock.now(), linkLifetimeSeconds),
    },
  };
}

type FormState = {
  /** False for a person writing on another unit's behalf, who must ask its head. */
  readonly canConfirm: boolean;
  readonly posted?: StateOf<typeof unitHeadForm>;
  readonly changed?: boolean;
};

async function showDocuments(
  deps: ConfirmationDeps,
  { pageContext, viewer }: SignedInRequest,
  stored: Nomination,
  { canConfirm, posted, changed = false }: FormState,
): Promise<Reply> {
  const nomination = await withHeadMailbox(deps, stored);
  const [facts, unscored, dossierFiles, events, { items }] = await Promise.all([
    loadDocumentInput(deps, nomination),
    isUnscored(deps, nomination),
    deps.nominations.listFiles(nomination.id),
    deps.nominations.listEvents(nomination.id),
    listOwnedPastLists(deps.nominations, nomination.ownerId),
  ]);
  const knownHead = nomination.head ?? items.find(({ head }) => head)?.head;
  const lastHead = knownHead?.hasLeftMailbox ? undefined : knownHead;
  const formStatus = posted && posted.errors.length > 0 ? 422 : 200;

  return htmlReply(
    pageContext,
    AskHeadPage,
    {
      nomination,
      canConfirm,
      changed,
      missing: findMissingReportFields(facts, dossierFiles),
      unscored,
      toConfirm: listDocumentsToConfirm(dossierFiles),
      documents: buildSubmissionDocuments(facts),
      seen: hashReportContent(nomination, deps.hasher),
      open: emptyGeneratedSlots(dossierFiles),
      confirmed: confirmedDocuments(dossierFiles)[0]?.confirmed,
      reopened: needsReconfirmation(dossierFiles),
      bounced: hasHeadMailBounced(events),
      form:
        posted ??
        unitHeadForm(pageContext.language, viewer.person, facts.owner).blank({
          who: lastHead && "other",
          headName: lastHead?.name,
          headEmail: lastHead?.email,
        }),
    },
    changed ? 409 : formStatus,
  );
}

export const handler = page({
  name: "manage-report-confirmation",
  for: audiences.dossierReaders,
  run: inject(confirmationProviders, manageReportConfirmation),
});
