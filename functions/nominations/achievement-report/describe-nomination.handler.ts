import * as providers from "#functions/adapters/providers.ts";
import type { FieldChange } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { explainMisreading } from "#functions/platform/messages/numbers.messages.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { needsOnlyMerit } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { listFilesIfAny, refuseEdit } from "../dossier/change-draft.ts";
import { editableFields, isEditable } from "../dossier/editing.rules.ts";
import { loadNominationForAuthor } from "../dossier/find-nomination.ts";
import { declaredAwardsPath } from "../eligibility/declared-awards.rules.ts";
import { emptyGeneratedSlots, findConfirmingHead, hasOwnReport } from "../letters/report-documents.rules.ts";
import { DescribeNominationPage } from "./describe-nomination.page.tsx";
import { describeMessages } from "./describe.messages.ts";
import { hasNewDoubt, loadDoubts } from "./load-doubts.ts";
import {
  editPartForm,
  getStoredInput,
  type PartSpec,
  type PostedPart,
  type ReportInput,
  toFieldTexts,
} from "./part-form.rules.ts";
import { listReportParts } from "./parts.rules.ts";
import { loadPrefilledAnswers, loadRegistryAwardLines } from "./prefill-answers.ts";
import { hasPrefilledAnswers } from "./report.rules.ts";
import { findUnreadableFigures } from "./reported-figures.rules.ts";
import { listTextErrors, loadPartSpec, type PartInput, savePart } from "./save-part.ts";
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
  const { method, form, query, pageContext } = request;
  const part = (method === "POST" ? form : query).get("part");
  const spec = await loadPartSpec(deps, nomination, { part, language: pageContext.language });
  if (!isEditable(nomination)) return refuseEdit(request, nomination.id, editPartForm(spec, nomination));
  if (method === "GET") return showForm(deps, request, { nomination, spec });

  const posted = { nomination, seat, spec, form };
  const result = await savePart(deps, posted);
  const state = { nomination: result.nomination, spec };
  switch (result.outcome) {
    case "not-editable":
      return refuseEdit(request, nomination.id, editPartForm(spec, nomination));
    case "conflict":
      return showForm(deps, request, { ...state, input: result.merged, changes: result.changes });
    case "invalid":
      return showForm(deps, request, { ...state, input: result.input, errors: result.input.errors });
    case "saved":
      return seeOther(await findNextPath(deps, posted, result.nomination));
  }
}

async function findNextPath(
  deps: DescribeDeps,
  { nomination, spec: { outline, part }, form }: PartInput,
  saved: Nomination,
): Promise<string> {
  const { id } = nomination;
  if (form.has("prove")) return declaredAwardsPath(nomination);
  if (form.has("later")) {
    const isMeritMissing = part === "merit" && saved.achievements === "";
    return `${routes.nomination(id)}?said=${isMeritMissing ? "noMerit" : "saved"}`;
  }
  if (form.get("next") === "report") return routes.nominationReport(id);
  if (part === "merit" || needsOnlyMerit(nomination.award)) return routes.nominationSubmit(id);

  const parts = listReportParts(outline);
  const next = (await hasNewDoubt(deps, nomination, saved, outline)) ? part : parts[parts.indexOf(part) + 1];
  if (next !== undefined) return `${routes.nominationDetails(id)}?part=${next}`;

  const files = await listFilesIfAny(deps, saved);
  const isComplete = hasOwnReport(files) && emptyGeneratedSlots(files).length === 0;
  return isComplete ? routes.nominationSubmit(id) : routes.nominationReport(id);
}

type FormState = {
  readonly nomination: Nomination;
  readonly spec: PartSpec;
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
    ...listTextErrors(form, spec, { merit, errors }),
    ...figureProblems.map(({ field, text, misleading }) => ({
      field,
      message: misleading ? explainMisreading(text, misleading, language) : describeMessages[language].notNumber,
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
