import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { getReportOutline } from "#schemas/catalogue/documents/outlines.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findLastDay } from "../achievement-report/assisted-writing/paper-copy.rules.ts";
import { loadDoubts } from "../achievement-report/load-doubts.ts";
import { loadUploadStatus } from "../documents/pending/pending-uploads.ts";
import { refuseEdit } from "../dossier/change-draft.ts";
import { buildChecklist } from "../dossier/checklist.rules.ts";
import { isEditable } from "../dossier/editing.rules.ts";
import { loadNominationForAuthor } from "../dossier/find-nomination.ts";
import { loadLatestNominations, loadSeasonNominations } from "../dossier/season-nominations.ts";
import { loadSubmitObstacles, loadSeasonAndOwner } from "../eligibility/submit-obstacles.ts";
import { loadScoringScale } from "../scores/scoring-scale.ts";
import { determineNextHolder } from "../stages/next-holder.ts";
import { getStageRoute } from "../stages/routes.rules.ts";
import { offerDeclaration } from "./declare-and-submit.ts";
import { replyForm } from "./reply-form.rules.ts";
import { submitAsAuthor } from "./submit-as-author.ts";
import type { SubmitDossierDeps } from "./submit-dossier.ts";
import { SubmitNominationPage } from "./submit-nomination.page.tsx";
import { digestSeen, judgeDossierSubmitAttempt } from "./timely-attempt.rules.ts";
import { cancelSubmitAttempt } from "./waiting-attempt.ts";

/** Shows a dossier for a final check (GET) and submits it or cancels its waiting submission (POST). */
export async function submitNomination(
  deps: SubmitDossierDeps & Pick<Deps, "uploadInbox">,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { nomination, seat } = await loadNominationForAuthor(deps, request.viewer, request.params.id);
  const nominationUrl = routes.nomination(nomination.id);
  if (request.method === "GET") {
    return isEditable(nomination) ? showSummary(deps, request, nomination) : seeOther(nominationUrl);
  }
  if (request.form.get("action") === "cancel") {
    await cancelSubmitAttempt(deps, nomination.id, seat);
    return seeOther(nominationUrl);
  }

  const result = await submitAsAuthor(deps, nomination.id, request);
  switch (result.outcome) {
    case "invalid-reply":
      return showSummary(deps, request, nomination, "refused");
    case "late-reply":
      return refuseEdit(request, nomination.id, replyForm(request.language).edit({}));
    case "submitted":
    case "already":
      return seeOther(`${nominationUrl}?said=submitted`);
    case "closed":
    case "waiting":
      return seeOther(nominationUrl);
    case "changed-meanwhile":
    case "refused":
    case "uploads-pending": {
      const reloaded = await loadNominationForAuthor(deps, request.viewer, nomination.id);
      return showSummary(deps, request, reloaded.nomination, result.outcome);
    }
  }
}

async function showSummary(
  deps: Pick<Deps, "clock" | "hasher" | "nominations" | "registry" | "uploadInbox">,
  request: SignedInRequest,
  nomination: Nomination,
  failure?: "changed-meanwhile" | "refused" | "uploads-pending",
): Promise<Reply> {
  const { nominations, registry } = deps;
  const { season, owner } = await loadSeasonAndOwner(registry, nomination);
  // After a refusal, the page must find its cause, which the index may not show yet.
  const listed = await (failure ? loadSeasonNominations : loadLatestNominations)(deps, season, owner.id);
  const [files, events, obstacles, doubts] = await Promise.all([
    nominations.listFiles(nomination.id),
    nominations.listEvents(nomination.id),
    loadSubmitObstacles(deps, nomination, listed),
    loadDoubts(deps, nomination, getReportOutline(nomination.award, nomination.nominee.kind, owner.kind)),
  ]);
  const stage = getStageRoute(nomination, season, owner)[nomination.current];
  if (!stage) throw new NotFound(`The route of nomination ${nomination.id} has no step ${nomination.current}`);
  const { holder, due } = await determineNextHolder(deps, nomination, stage.name);
  const [body, scale, submitted, uploadStatus] = await Promise.all([
    registry.findOrganisation(holder.organisationId),
    loadScoringScale(deps, nomination),
    nomination.state === "returned" ? nominations.findDossier(nomination.id, nomination.dossierVersion) : undefined,
    loadUploadStatus(deps, request, { ownerId: nomination.id, files, isOpen: true }),
  ]);
  const { pending } = uploadStatus;
  const declaration = offerDeclaration(deps, request.viewer, { nomination, season, files, pending });
  const standing = obstacles.obstacles.filter(({ kind }) => !declaration || kind !== "facts-unconfirmed");
  return htmlReply(
    request.pageContext,
    SubmitNominationPage,
    {
      nomination,
      season,
      owner,
      list: buildChecklist({ nomination, files, submitted, scale }),
      gaps: obstacles.gaps,
      obstacles: standing,
      declaration,
      uploadStatus,
      doubts,
      replyForm: request.form.has("reply")
        ? replyForm(request.language).parse(request.form)
        : replyForm(request.language).blank({ reply: nomination.press?.reply }),
      next: { holderName: body?.name ?? holder.organisationId, due },
      press: judgeDossierSubmitAttempt(deps.hasher, nomination, { files, events }, deps.clock.now()),
      isSeasonClosed:
        nomination.state === "draft" &&
        findLastDay(season, nomination.award, nomination.writing !== undefined) < toLocalDate(deps.clock.now()),
      seen: digestSeen(deps.hasher, nomination, { files, events, pending }),
      changed: failure === "changed-meanwhile" && standing.length === 0,
    },
    failure === undefined ? 200 : failure === "refused" ? 422 : 409,
  );
}

export const handler = page({
  name: "submit-nomination",
  for: audiences.dossierReaders,
  run: inject(
    [
      providers.clock,
      providers.hasher,
      providers.executions,
      providers.links,
      providers.mailer,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
      providers.uploadInbox,
    ],
    submitNomination,
  ),
});
