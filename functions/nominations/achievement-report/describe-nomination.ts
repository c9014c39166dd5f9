import * as providers from "#functions/adapters/providers.ts";
import { type FieldChange, versionFieldName } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { numberMessages } from "#functions/platform/messages/numbers.messages.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { needsOnlyMerit } from "#schemas/catalogue/awards.ts";
import { getReportOutline } from "#schemas/catalogue/documents/outlines.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { changeDraft, listFilesIfAny, refuseEdit } from "../dossier/change-draft.ts";
import { allowsOnlyTypoInName, editableFields, isEditable } from "../dossier/editing.rules.ts";
import { loadNominationForAuthor } from "../dossier/find-nomination.ts";
import { meritErrors } from "../dossier/view/merit.page.tsx";
import { declaredAwardsPath } from "../eligibility/declared-awards.rules.ts";
import {
  confirmedDocuments,
  emptyGeneratedSlots,
  findConfirmingHead,
  hasOwnReport,
  hashReportContent,
  removeConfirmedDocuments,
} from "../letters/report-documents.rules.ts";
import { DescribeNominationPage } from "./describe-nomination.page.tsx";
import { describeMessages, formatDetailError } from "./describe.messages.ts";
import { applyDetailChanges } from "./details.rules.ts";
import { hasNewDoubt, loadDoubts } from "./load-doubts.ts";
import { isValidMerit } from "./merit.rules.ts";
import {
  editPartForm,
  findUnprintableAnswers,
  getStoredInput,
  mergePart,
  parsePart,
  type PartSpec,
  type PostedPart,
  type ReportInput,
  revertRefusedFields,
  toFieldTexts,
} from "./part-form.rules.ts";
import { parseReportPart, listReportParts } from "./parts.rules.ts";
import { loadPrefilledAnswers, loadRegistryAwardLines } from "./prefill-answers.ts";
import { hasPrefilledAnswers } from "./report.rules.ts";
import { selectFiguresToAsk, findUnreadableFigures } from "./reported-figures.rules.ts";
import { serializeStoredPart } from "./stored-part.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.earlierAwards,
  providers.nominations,
  providers.registry,
];

type DescribeDeps = DepsFrom<typeof dependencies>;

/**
 * Shows (GET) and saves (POST) one part of a nominee's achievement report. Incomplete input is saved; invalid input is
 * shown with errors.
 */
export async function describeNomination(deps: DescribeDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  const { nomination, seat } = await loadNominationForAuthor(deps, request.viewer, request.params.id);
  const spec = await loadPartSpec(deps, request, nomination);
  if (!isEditable(nomination)) return refuseEdit(request, nomination.id, editPartForm(spec, nomination));
  return request.method === "POST"
    ? savePart(deps, request, { nomination, seat, spec })
    : showForm(deps, request, { nomination, spec });
}

async function loadPartSpec(
  { clock, nominations, registry }: Pick<Deps, "clock" | "nominations" | "registry">,
  { method, form, query, pageContext }: SignedInRequest,
  nomination: Nomination,
): Promise<PartSpec> {
  const { id, award, nominee, ownerId, seasonId, dossierVersion } = nomination;
  const [season, owner, submitted] = await Promise.all([
    registry.findSeason(seasonId),
    registry.findOrganisation(ownerId),
    allowsOnlyTypoInName(nomination) ? nominations.findDossier(id, dossierVersion) : undefined,
  ]);
  if (!season || !owner) throw new NotFound(`Season ${seasonId} or organisation ${ownerId} was not found`);
  const outline = getReportOutline(award, nominee.kind, owner.kind);
  const figures = selectFiguresToAsk(outline, award, toLocalDate(clock.now()));
  const asked = { ...outline, figures };
  const named = parseReportPart((method === "POST" ? form : query).get("part"), listReportParts(asked));
  const part = named === "text" && needsOnlyMerit(award) ? "merit" : named;
  return {
    outline: asked,
    year: season.year,
    part,
    language: pageContext.language,
    submittedName: submitted?.nomineeName,
  };
}

type SaveInput = {
  readonly nomination: Nomination;
  readonly seat: PersonRole;
  readonly spec: PartSpec;
};

async function savePart(
  deps: DescribeDeps,
  request: SignedInRequest,
  { nomination, seat, spec }: SaveInput,
): Promise<Reply> {
  const { outline, year, part } = spec;
  const { hasher } = deps;
  const { form } = request;
  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  const findConflict = (current: Nomination) => {
    const seen = form.get("seen");
    const isCurrent =
      seen === null ? !form.has(versionFieldName) : seen === hasher(serializeStoredPart(part, current, year));
    const conflict = isCurrent ? undefined : mergePart(form, spec, current);
    return conflict?.changes.length === 0 ? undefined : conflict;
  };
  const changed = await changeDraft(deps, nomination.id, async (current) => {
    if (findConflict(current)) return undefined;
    const editable = [
      ...editableFields(current),
      ...(spec.submittedName === undefined ? [] : ["nomineeName" as const]),
    ];
    const change = applyDetailChanges(
      current,
      revertRefusedFields(parsePart(form, spec, current), current),
      by,
      editable,
    );
    if (!change || hashReportContent(current, hasher) === hashReportContent(change.after, hasher)) return change;
    const documents = confirmedDocuments(await listFilesIfAny(deps, current));
    return removeConfirmedDocuments(change, documents, by);
  });
  if (changed.outcome === "not-editable") return refuseEdit(request, nomination.id, editPartForm(spec, nomination));
  const state = { nomination: changed.nomination, spec };
  const conflict = changed.outcome === "unchanged" && findConflict(changed.nomination);
  if (conflict) return showForm(deps, request, { ...state, input: conflict.merged, changes: conflict.changes });
  const input = parsePart(form, spec, changed.nomination);
  const { answers, errors, merit } = input;
  const hasFigureProblem = findUnreadableFigures(outline, answers.figures).some(
    ({ field, ambiguous }) => part === "figures" || (ambiguous !== undefined && form.has(field)),
  );
  const errorCount = errors.length + findUnprintableAnswers(form, spec).length;
  if (errorCount > 0 || hasFigureProblem || !isValidMerit(merit)) {
    return showForm(deps, request, { ...state, input, errors });
  }
  if (form.has("prove")) return seeOther(declaredAwardsPath(nomination));
  if (form.has("later")) return seeOther(`${routes.nomination(nomination.id)}?said=saved`);
  if (form.get("next") === "report") return seeOther(routes.nominationReport(nomination.id));
  if (part === "merit" || needsOnlyMerit(nomination.award)) return seeOther(routes.nominationSubmit(nomination.id));
  const parts = listReportParts(outline);
  const next = (await hasNewDoubt(deps, nomination, changed.nomination, outline))
    ? part
    : parts[parts.indexOf(part) + 1];
  if (next !== undefined) return seeOther(`${routes.nominationDetails(nomination.id)}?part=${next}`);
  const files = await listFilesIfAny(deps, changed.nomination);
  const isComplete = hasOwnReport(files) && emptyGeneratedSlots(files).length === 0;
  return seeOther((isComplete ? routes.nominationSubmit : routes.nominationReport)(nomination.id));
}

type FormState = Omit<SaveInput, "seat"> & {
  readonly input?: ReportInput;
  readonly errors?: PostedPart["errors"];
  readonly changes?: readonly FieldChange[];
};

async function showForm(
  deps: DescribeDeps,
  { pageContext, form, query, method }: SignedInRequest,
  { nomination, spec, input, errors = [], changes }: FormState,
) {
  const { outline, year, part, language } = spec;
  const stored = getStoredInput(nomination, year);
  const [shown, files, registryAwards] = await Promise.all([
    input ?? loadPrefilledAnswers(deps, nomination, spec).then((answers) => ({ ...stored, answers })),
    listFilesIfAny(deps, nomination),
    part === "awards" ? loadRegistryAwardLines(deps, nomination) : { confirmed: [], entered: [], recorded: [] },
  ]);
  const { answers, formInput, merit } = shown;
  const figureProblems = findUnreadableFigures(outline, answers.figures).filter(
    ({ field }) => part === "figures" || form.has(field),
  );
  const fieldErrors = [
    ...meritErrors(merit, language),
    ...findUnprintableAnswers(form, spec),
    ...errors.map((error) => ({ field: error.field, message: formatDetailError(error, language) })),
    ...figureProblems.map(({ field, text, ambiguous }) => ({
      field,
      message: ambiguous
        ? numberMessages[language][ambiguous.doubt](text, ambiguous.spellings)
        : describeMessages[language].notNumber,
    })),
  ];
  return htmlReply(
    pageContext,
    DescribeNominationPage,
    {
      nomination,
      outline,
      part,
      parts: listReportParts(outline),
      leadsToReport: (form.get("next") ?? query.get("next")) === "report",
      answers,
      form: {
        ...editPartForm(spec, nomination),
        input: toFormInput(toFieldTexts(shown)),
        errors: fieldErrors,
        changes,
      },
      isPrefilled: input === undefined && hasPrefilledAnswers(part, stored.answers, answers),
      seen: deps.hasher(serializeStoredPart(part, nomination, year)),
      confirmedBy: findConfirmingHead(files),
      editable: editableFields(nomination),
      doubts: await loadDoubts(deps, { ...formInput, report: answers }, outline),
      registryAwards,
    },
    method === "POST" ? 422 : 200,
  );
}

export const handler = page({
  name: "describe-nomination",
  for: audiences.dossierReaders,
  run: inject(dependencies, describeNomination),
});
