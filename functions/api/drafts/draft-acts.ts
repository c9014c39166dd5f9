import { parsePart } from "#functions/nominations/achievement-report/part-form.rules.ts";
import { listTextErrors, loadPartSpec, savePart } from "#functions/nominations/achievement-report/save-part.ts";
import { editFile } from "#functions/nominations/documents/edit-file.ts";
import { signUploadForms, takesFiles } from "#functions/nominations/documents/prepare-uploads.ts";
import { buildChecklist } from "#functions/nominations/dossier/checklist.rules.ts";
import { isEditable } from "#functions/nominations/dossier/editing.rules.ts";
import { offersAward } from "#functions/nominations/eligibility/offered-awards.ts";
import { formatObstacle } from "#functions/nominations/eligibility/start.messages.ts";
import { loadScoringScale } from "#functions/nominations/scores/scoring-scale.ts";
import { startDraft } from "#functions/nominations/start/start-draft.ts";
import { submitAsAuthor } from "#functions/nominations/submit/submit-as-author.ts";
import type { SubmitDossierDeps, SubmitResult } from "#functions/nominations/submit/submit-dossier.ts";
import type { FieldError } from "#functions/platform/components/forms/field.tsx";
import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { textFields } from "#schemas/nominations/dossier-texts.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Digest, Id } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toMissing } from "../missing.rules.ts";
import { Refusal } from "../operation.ts";
import type {
  DraftChange,
  DraftResponse,
  NewDraft,
  NewUpload,
  Submission,
  UploadResponse,
} from "./draft-operations.ts";
import { asOfficer, loadDraftResponse, loadOwnDossier, loadUnsettledFiles } from "./load-draft.ts";

export type DraftDeps = SubmitDossierDeps & Pick<Deps, "earlierAwards" | "files" | "uploadInbox">;

type DraftOutcome = Promise<DraftResponse | Refusal>;

const language = "en";

export async function createDraft(deps: DraftDeps, viewer: Viewer, body: NewDraft): DraftOutcome {
  const { externalId, season: seasonId, award, organisation, ...nominee } = body;
  const [seat, ...otherSeats] = asOfficer(viewer).seats.filter(
    ({ organisationId }) => organisation === undefined || organisationId === organisation,
  );
  const [owner, season] = await Promise.all([
    seat && deps.registry.findOrganisation(seat.organisationId),
    deps.registry.findSeason(seasonId),
  ]);
  if (!seat || !owner)
    return new Refusal(403, "forbidden", {
      parameter: "organisation",
      detail: "The key does not hold an officer's role in this unit",
    });

  const choicePage = routes.newNomination();
  if (otherSeats.some(({ organisationId }) => organisationId !== owner.id))
    return refuseField("organisation", "Name the unit, because the key's owner is an officer of several", choicePage);
  if (!season || season.allianceId !== undefined)
    return refuseField("season", `There is no national season ${seasonId}`, choicePage);
  if (!offersAward(season, award))
    return refuseField("award", `Season ${seasonId} does not offer ${award}`, choicePage);

  const id = `n-${deps.hasher(JSON.stringify([owner.id, seasonId, externalId])).slice(0, 16)}`;
  const request = { fields: toFormInput(nominee), requestDigest: digestRequest(deps, body), language } as const;
  const result = await startDraft(deps, { id, season, award, owner, seat, ...request });
  switch (result.outcome) {
    case "begun":
      return loadDraftResponse(deps, viewer, id);
    case "id-taken":
      return refuseAsStale(id, "This externalId belongs to a dossier for another nominee or award", "externalId");
    case "refused":
      return refuseFields(result.errors.map(toBodyError), `${choicePage}?season=${seasonId}&award=${award}`);
  }
}

/** Drafts store this digest, so its input must never change. The draft's id already covers the unit and the season. */
function digestRequest({ hasher }: DraftDeps, { award, who, teamName, personName, position }: NewDraft): Digest {
  const texts = [teamName, personName, position].map((text = "") => text.normalize("NFC").trim());
  return hasher(JSON.stringify([award, who, ...texts]));
}

/** The form's errors about namesakes name boxes that the API does not have. */
function toBodyError(error: FieldError): FieldError {
  if (error.field !== "whichPerson" && error.field !== "anotherPerson") return error;
  return { field: "personName", message: "To tell this person from a namesake, start the dossier on the page" };
}

export function describeDraft(deps: DraftDeps, viewer: Viewer, id: Id, change: DraftChange): DraftOutcome {
  const { dismiss, ...texts } = change;
  return dismiss === undefined
    ? setTexts(deps, viewer, id, toFormInput(texts))
    : dismissFile(deps, viewer, id, dismiss);
}

async function setTexts(deps: DraftDeps, viewer: Viewer, id: Id, form: URLSearchParams): DraftOutcome {
  const { nomination, seat } = await loadOwnDossier(deps, viewer, id);
  const spec = await loadPartSpec(deps, nomination, { part: "merit", language });
  const result = await savePart(deps, { nomination, seat, spec, form });
  if (result.outcome === "invalid")
    return refuseFields(listTextErrors(form, spec, result.input), routes.nomination(id));

  const { formInput, merit } = parsePart(form, spec, result.nomination);
  const sent = { ...formInput, merit };
  const isRepeat = textFields.every((field) => !form.has(field) || sent[field] === result.nomination[field]);
  return result.outcome === "saved" || isRepeat ? loadDraftResponse(deps, viewer, id) : refuseLateEdit(id);
}

async function dismissFile(deps: DraftDeps, viewer: Viewer, id: Id, fileId: Id): DraftOutcome {
  const { seat } = await loadOwnDossier(deps, viewer, id);
  const file = (await deps.nominations.listFiles(id)).find((candidate) => candidate.id === fileId);
  if (file?.state !== "refused")
    return refuseField("dismiss", `The dossier has no refused file ${fileId}`, routes.nomination(id));

  const { isRecorded } = await editFile(deps, id, { form: new URLSearchParams({ remove: fileId }), seat });
  return isRecorded || file.removed ? loadDraftResponse(deps, viewer, id) : refuseLateEdit(id);
}

export async function createUpload(
  deps: DraftDeps,
  viewer: Viewer,
  id: Id,
  { slot, name, append = false }: NewUpload,
): Promise<Refusal | UploadResponse> {
  const { nomination } = await loadOwnDossier(deps, viewer, id);
  if (!isEditable(nomination)) return refuseLateEdit(id);

  const page = routes.nomination(id);
  const [files, scale] = await Promise.all([deps.nominations.listFiles(id), loadScoringScale(deps, nomination)]);
  const entry = buildChecklist({ nomination, files, scale }).slots.find((candidate) => candidate.slot === slot);
  if (!entry) return refuseField("slot", `A dossier for ${nomination.award} has no paper ${slot}`, page);
  if (!takesFiles(entry))
    return refuseField("slot", "The cluster has a scoring scale, so enter points on the page", page);

  // The form that replaces the paper comes first, if there is one.
  const forms = await signUploadForms(deps, { id, returnPath: page, files, slots: [entry] }, null);
  const form = forms.find(({ replaces, capacity }) => capacity > 0 && (!append || replaces === undefined))?.form;
  if (!form) return refuseField("slot", "The paper or the dossier already has the most files that it may have", page);

  const ownFields = { success_action_redirect: "", "x-amz-meta-name": encodeURIComponent(name.toWellFormed()) };
  return { ...form, fields: { ...form.fields, ...ownFields } };
}

export async function submitDraft(deps: DraftDeps, viewer: Viewer, id: Id, submission: Submission): DraftOutcome {
  const { version, reply } = submission;
  const { nomination } = await loadOwnDossier(deps, viewer, id);
  // The use case answers a repeat and an old version.
  const isCurrent = isEditable(nomination) && nomination.version === version;
  const warning = isCurrent ? await findPageWarning(deps, nomination, submission) : undefined;
  if (warning) return warning;

  const form = toFormInput({ seen: String(version), reply });
  const result = await submitAsAuthor(deps, id, { viewer: asOfficer(viewer), form, language, isByProgram: true });
  switch (result.outcome) {
    case "submitted":
    case "already":
      return loadDraftResponse(deps, viewer, id);
    case "closed":
      return result.nomination.dossierVersion > 0 ? loadDraftResponse(deps, viewer, id) : refuseLateEdit(id);
    case "invalid-reply":
      return refuseFields(result.errors, routes.nominationSubmit(id));
    case "late-reply":
      return refuseAsStale(id, "The dossier can no longer be changed, so this reply was not saved", "reply");
    case "changed-meanwhile":
      return refuseAsStale(id, "The dossier has changed since this version. Read it again", "version");
    case "waiting":
      return refuseAsStale(
        id,
        "A file is still being checked. The request is noted with its time, and the dossier will be submitted if its files pass and nothing changes. To submit it sooner, read the dossier until `checking` is empty, and submit again",
      );
    case "uploads-pending":
      return refuseUnchecked(id);
    case "refused":
      return refuseIncomplete(id, result);
  }
}

/** The page only warns of these. A program reads no warning, so they stop it. */
async function findPageWarning(
  deps: DraftDeps,
  nomination: Nomination,
  { reply = "" }: Submission,
): Promise<Refusal | undefined> {
  const { id, state } = nomination;
  const page = routes.nominationSubmit(id);
  if (state === "returned" && reply === "") return refuseField("reply", "Reply to the reasons for the return", page);
  if (state === "draft" && reply !== "") return refuseField("reply", "Only a returned dossier takes a reply", page);

  const { checking, refused } = await loadUnsettledFiles(deps, nomination, await deps.nominations.listFiles(id));
  if (refused.length === 0) return undefined;
  // The upload may replace the refused file.
  if (checking.length > 0) return refuseUnchecked(id);
  const detail = refused.map(({ name, text }) => `The file ${name} was refused. ${text}`).join(" ");
  return new Refusal(422, "refused", { detail: `${detail} To submit without a refused file, dismiss it.`, page });
}

function refuseIncomplete(id: Id, { gaps, obstacles }: Extract<SubmitResult, { outcome: "refused" }>): Refusal {
  const { fields, papers } = toMissing(gaps);
  const sentences = [
    ...(gaps.length > 0 ? [`The dossier lacks ${[...fields, ...papers].join(", ")}.`] : []),
    ...obstacles.map((obstacle) => formatObstacle(obstacle, language)),
  ];
  return new Refusal(422, "refused", { detail: sentences.join(" "), page: routes.nominationSubmit(id) });
}

function refuseFields(errors: readonly FieldError[], page: string): Refusal {
  // `parameter` has room for only one field.
  const details = errors.map(({ field, message }) => (errors.length > 1 ? `\`${field}\`: ${message}` : message));
  return refuseField(errors[0]?.field, details.join("; "), page);
}

function refuseField(parameter: string | undefined, detail: string, page: string): Refusal {
  return new Refusal(422, "refused", { parameter, detail, page });
}

function refuseLateEdit(id: Id): Refusal {
  return refuseAsStale(id, "The dossier has been submitted or closed, and can no longer be changed");
}

function refuseUnchecked(id: Id): Refusal {
  return refuseAsStale(id, "A file is still being checked. Read the dossier until `checking` is empty");
}

function refuseAsStale(id: Id, detail: string, parameter?: string): Refusal {
  return new Refusal(409, "stale", { parameter, detail, page: routes.nomination(id) });
}
