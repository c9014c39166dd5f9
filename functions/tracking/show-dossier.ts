import * as providers from "#functions/adapters/providers.ts";
import { loadCertificates } from "#functions/decisions/certificates/load-certificates.ts";
import { findIndependentWriter } from "#functions/nominations/achievement-report/assisted-writing/find-writer.ts";
import { lacksAppraiser } from "#functions/nominations/achievement-report/assisted-writing/load-office.ts";
import { loadDossierConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { isEditable } from "#functions/nominations/dossier/editing.rules.ts";
import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { findFullGroup } from "#functions/nominations/eligibility/flag-places.ts";
import { willBeSubmitted } from "#functions/nominations/submit/timely-attempt.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import {
  findDeskSeat,
  findNextWriterSeat,
  findOwnerSeat,
  findViewerSeat,
  findWriterSeat,
} from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { loadRemindersFromQuery } from "#functions/work/stalls/reminded-today.ts";
import { withAwaitedSeat } from "#functions/work/stalls/stall.rules.ts";
import { routes } from "#schemas/routes/routes.ts";
import { showDraft } from "./draft/show-draft.ts";
import { loadPastMails, loadStatusOf } from "./load-status.ts";
import { ShowNominationPage } from "./show-nomination.page.tsx";
import type { NominationNotice, NominationView } from "./status.rules.ts";
import { loadTrace } from "./trace/load-trace.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.drawCode,
  providers.files,
  providers.hasher,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.stalls,
  providers.uploadInbox,
];

/** Shows a nomination's status page: its certificate, or its stage, holder and next step. */
export async function showDossier(
  deps: DepsFrom<typeof dependencies>,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { viewer, params, pageContext, query } = request;
  const stored = await loadReadableNomination(deps, viewer, params.id);
  const { state, decisionId } = stored;
  const decision =
    (state === "in-stage" || stored.ending === "decided") && decisionId !== undefined
      ? await deps.decisions.find(decisionId)
      : undefined;
  const nomination = withAwaitedSeat(stored, state === "in-stage" ? decision : undefined, deps.clock.now());
  const pendingStatus = loadStatusOf(deps, viewer, nomination, pageContext.language);
  const desk = findDeskSeat(viewer) !== undefined;
  const certificateQuery = { decisionId, only: [stored.id], isMock: pageContext.mock };
  const isOfficer = findOwnerSeat(viewer, nomination) !== undefined;
  const [status, trace, certificate, mails, independentWriter, concerns, fullGroup] = await Promise.all([
    pendingStatus,
    loadTrace(deps, viewer, stored, pendingStatus),
    stored.ending === "decided" ? loadCertificates(deps, certificateQuery) : undefined,
    desk ? loadPastMails(deps, nomination) : [],
    isOfficer ? findIndependentWriter(deps, nomination, viewer.person) : undefined,
    loadDossierConcerns(deps, stored),
    state === "returned" ? findFullGroup(deps, stored) : undefined,
  ]);
  const writer = !isOfficer && findWriterSeat(viewer, nomination) !== undefined;
  const mayTakeOver = isEditable(stored) && !status.ownerEnded && !writer && findNextWriterSeat(viewer, stored);
  const ownAwardees = (decision?.awardees ?? []).filter(
    ({ nominee }) => isOfficer && nominee.organisationId === stored.nominee.organisationId,
  );
  const view: NominationView = {
    ...status,
    now: deps.clock.now(),
    trace,
    award: certificate && {
      certificate,
      code: deps.drawCode(certificate.verifyUrl),
      hasOthers: ownAwardees.length > 1,
    },
    mails,
    is: {
      owner: isOfficer || writer,
      writer,
      confirmer: independentWriter !== undefined,
      desk,
      reviewer: findViewerSeat(viewer, ["reviewer"], nomination.allianceId) !== undefined,
    },
    takeOver: mayTakeOver
      ? { lacksAppraiser: stored.current === 0 && (await lacksAppraiser(deps, stored.allianceId, viewer.person)) }
      : undefined,
    notice: parseNotice(query.get("said")),
    remindedBefore: desk ? await loadRemindersFromQuery(deps, query) : undefined,
  };
  const isUnsent = state === "draft" || willBeSubmitted(view.press?.status);
  if (isUnsent && view.is.owner && !view.ownerEnded)
    return showDraft(deps, request, routes.nomination(stored.id), view);
  const uploadOwner = { ownerId: stored.id, files: view.files, isOpen: isEditable(stored) };
  const uploadStatus = view.is.owner ? await loadUploadStatus(deps, request, uploadOwner) : undefined;
  return htmlReply(pageContext, ShowNominationPage, {
    ...view,
    uploadStatus,
    concerns,
    fullGroup,
    decision: state === "closed" ? decision : undefined,
  });
}

const noticeCodes: readonly NominationNotice[] = [
  "submitted",
  "withdrawn",
  "saved",
  "sealed",
  "reminded",
  "unheld",
  "enough",
  "changed",
  "frozen",
  "unfrozen",
  "asked",
  "nobody",
  "declared",
  "compared",
  "takenOver",
  "undeclared",
  "headAsked",
  "confirmed",
];
const parseNotice = (text: string | null): NominationNotice | undefined => noticeCodes.find((code) => code === text);

export const handler = page({
  name: "show-dossier",
  for: audiences.dossierReaders,
  run: inject(dependencies, showDossier),
});
