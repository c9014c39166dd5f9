import type { ReportOutline } from "../../../schemas/catalogue/outline-parts.ts";
import { getReportOutline } from "../../../schemas/catalogue/outlines.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { actorFromSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { numberMessages } from "../../platform/messages/numbers.messages.ts";
import type { Deps } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { getNominationDetails, editableFields, isEditable } from "../editing.rules.ts";
import { loadNominationForAuthor } from "../find-nomination.ts";
import { meritErrors } from "../merit.page.tsx";
import { isMeritTooLong, normaliseMerit } from "../merit.rules.ts";
import {
  confirmedDocuments,
  hashReportContent,
  removeConfirmedDocuments,
} from "../report/report-documents.rules.ts";
import { DescribeNominationPage } from "./describe-nomination.page.tsx";
import { describeMessages, formatDetailError } from "./describe.messages.ts";
import { applyDetailChanges, parseDetailsForm } from "./details.rules.ts";
import { findDoubts } from "./doubts.rules.ts";
import { parseReportPart, listReportParts, serializeReportPart } from "./parts.rules.ts";
import {
  composeAchievements,
  getReportAnswers,
  hasPrefilledAnswers,
  parseReportForm,
  parseEarlierAwards,
} from "./report.rules.ts";
import {
  selectFiguresToAsk,
  findUnreadableFigures,
  dropAmbiguousFigures,
} from "./reported-figures.rules.ts";
import { serializeStoredPart } from "./stored-part.rules.ts";
import { loadPrefilledAnswers, loadRegistryAwardLines } from "./prefill-answers.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.nominations,
  providers.registry,
];

type DescribeDeps = DepsFrom<typeof dependencies>;

/** The questions of a nomination's report, and the year that it covers. */
type ReportSpec = { readonly outline: ReportOutline; readonly year: number };

/**
 * Shows (GET) and saves (POST) one part of a nominee's achievement report. Incomplete input is
 * saved; invalid input is shown with errors.
 */
export const describeNomination =
  (deps: DescribeDeps) =>
  async (request: SignedInRequest): Promise<Reply> => {
    const { nomination, seat } = await loadNominationForAuthor(deps)(
      request.viewer,
      request.params["id"],
    );
    if (!isEditable(nomination)) return seeOther(`/nominations/${nomination.id}?said=sealed`);
    const spec = await loadReportSpec(deps, nomination);
    return request.method === "POST"
      ? savePart(deps, request, { nomination, seat, spec })
      : showForm(deps, request, { nomination, spec });
  };

const loadReportSpec = async (
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  { award, nominee, ownerId, seasonId }: Nomination,
): Promise<ReportSpec> => {
  const [season, owner] = await Promise.all([
    registry.findSeason(seasonId),
    registry.findOrganisation(ownerId),
  ]);
  if (!season || !owner)
    throw new NotFound(`Season ${seasonId} or organisation ${ownerId} was not found`);
  const outline = getReportOutline(award, nominee.kind, owner.kind);
  const figures = selectFiguresToAsk(outline, award, toLocalDate(clock.now()));
  return { outline: { ...outline, figures }, year: season.year };
};

type SaveInput = {
  readonly nomination: Nomination;
  readonly seat: PersonRole;
  readonly spec: ReportSpec;
};

const savePart = async (
  deps: DescribeDeps,
  request: SignedInRequest,
  { nomination, seat, spec }: SaveInput,
): Promise<Reply> => {
  const { outline, year } = spec;
  const { digester } = deps;
  const { form } = request;
  const answers = parseReportForm(form, outline, getReportAnswers(nomination, year));
  const report = dropAmbiguousFigures(outline, answers, getReportAnswers(nomination, year));
  const composed = new URLSearchParams([...form]);
  composed.set("achievements", composeAchievements(outline, report));
  const earlier = parseEarlierAwards(form);
  if (earlier !== undefined) composed.set("earlierAwards", earlier);
  const { formInput, errors } = parseDetailsForm(composed, getNominationDetails(nomination));
  const parts = listReportParts(outline);
  const part = parseReportPart(form.get("part"), parts);
  const storedContent = serializeStoredPart(part, nomination, year);
  const merit = normaliseMerit(form.get("merit") ?? nomination.merit ?? "");
  const input = { formInput, answers, merit };
  const seen = form.get("seen");
  if (
    seen !== null &&
    seen !== digester(storedContent) &&
    storedContent !== serializeReportPart(part, answers, formInput, merit)
  )
    return showForm(deps, request, { nomination, spec, ...input, hasConflict: true });
  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  const tooLong = errors.filter(({ kind }) => kind === "too-long").map(({ field }) => field);
  const toSave = {
    ...formInput,
    ...Object.fromEntries(tooLong.map((field) => [field, getNominationDetails(nomination)[field]])),
    ...(!tooLong.includes("achievements") && { report }),
    ...(form.has("merit") && !isMeritTooLong(merit) && { merit }),
  };
  const changed = await changeDraft(deps)(nomination.id, async (current) => {
    const change = applyDetailChanges(current, toSave, by);
    if (
      !change ||
      hashReportContent(current, digester) === hashReportContent(change.after, digester)
    )
      return change;
    const documents = confirmedDocuments(await deps.nominations.listFiles(current.id));
    return removeConfirmedDocuments(change, documents, by);
  });
  const nominationUrl = `/nominations/${nomination.id}`;
  if (changed.outcome === "sealed") return seeOther(`${nominationUrl}?said=sealed`);
  const hasFigureProblem = findFigureProblems(spec, answers).some(
    ({ field, ambiguous }) => part === "figures" || (ambiguous !== undefined && form.has(field)),
  );
  if (errors.length > 0 || hasFigureProblem || isMeritTooLong(merit)) {
    return showForm(deps, request, { nomination: changed.nomination, spec, ...input, errors });
  }
  if (form.has("later")) return seeOther(`${nominationUrl}?said=saved`);
  const next = hasNewDoubt(deps, nomination, changed.nomination, outline)
    ? part
    : parts[parts.indexOf(part) + 1];
  return seeOther(
    next === undefined ? `${nominationUrl}/report` : `${nominationUrl}/details?part=${next}`,
  );
};

const findFigureProblems = (
  { outline }: ReportSpec,
  { figures }: ReturnType<typeof getReportAnswers>,
) => findUnreadableFigures(outline, figures);

/**
 * Checks whether an edit introduced a new doubt, in which case the same part is shown once more.
 */
const hasNewDoubt = (
  { clock }: Pick<Deps, "clock">,
  before: Nomination,
  after: Nomination,
  outline: ReportOutline,
): boolean => {
  const day = toLocalDate(clock.now());
  const known = new Set(findDoubts(before, day, outline).map((doubt) => JSON.stringify(doubt)));
  return findDoubts(after, day, outline).some((doubt) => !known.has(JSON.stringify(doubt)));
};

type FormState = Omit<SaveInput, "seat"> &
  Partial<ReturnType<typeof parseDetailsForm>> & {
    readonly answers?: ReturnType<typeof getReportAnswers>;
    readonly merit?: string;
    /** Another user or window saved different text after this form was loaded. */
    readonly hasConflict?: boolean;
  };

const showForm = async (
  deps: DescribeDeps,
  { pageContext, form, query, method }: SignedInRequest,
  {
    nomination,
    spec,
    formInput = getNominationDetails(nomination),
    merit = nomination.merit ?? "",
    errors = [],
    answers,
    hasConflict,
  }: FormState,
) => {
  const { outline, year } = spec;
  const parts = listReportParts(outline);
  const part = parseReportPart((method === "POST" ? form : query).get("part"), parts);
  const displayedAnswers = answers ?? (await loadPrefilledAnswers(deps, nomination, year));
  const messages = describeMessages[pageContext.language];
  const figureProblems = findFigureProblems(spec, displayedAnswers).filter(
    ({ field }) => part === "figures" || form.has(field),
  );
  return htmlReply(
    DescribeNominationPage({
      pageContext,
      nomination,
      formInput,
      merit,
      outline,
      part,
      parts,
      answers: displayedAnswers,
      isPrefilled:
        answers === undefined &&
        hasPrefilledAnswers(part, getReportAnswers(nomination, year), displayedAnswers),
      hasConflict: hasConflict ?? false,
      seen: deps.digester(serializeStoredPart(part, nomination, year)),
      editable: editableFields(nomination),
      errors: [
        ...meritErrors(merit, pageContext.language),
        ...errors.map((error) => ({
          field: error.field,
          message: formatDetailError(error, pageContext.language),
        })),
        ...figureProblems.map(({ field, text, ambiguous }) => ({
          field,
          message: ambiguous
            ? numberMessages[pageContext.language][ambiguous.doubt](text, ambiguous.spellings)
            : messages.notNumber,
        })),
      ],
      doubts: findDoubts(
        { ...formInput, report: displayedAnswers },
        toLocalDate(deps.clock.now()),
        outline,
      ),
      registryAwards: part === "awards" ? await loadRegistryAwardLines(deps, nomination) : [],
    }),
    method === "POST" ? 422 : 200,
  );
};

export const handler = page({
  name: "describe-nomination",
  for: "signed-in",
  prefetch: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, describeNomination),
});
