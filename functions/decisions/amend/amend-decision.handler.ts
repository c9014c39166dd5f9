import * as providers from "#functions/adapters/providers.ts";
import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { amendingProvisions } from "#schemas/catalogue/amending-provisions.ts";
import type { Decision } from "#schemas/decision.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { AmendingAct } from "#schemas/nominations/nomination.ts";
import type { Id, LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { currentAwardeeLines } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { withoutAcademicTitles } from "#schemas/values/academic-titles.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { signingSeat } from "#schemas/work/obligation.ts";
import { unrevokedAwardees, findAmendmentObstacle } from "../archive/legal-status.rules.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { decisionSubject } from "../document/decision-names.rules.ts";
import { parseDecisionId } from "../draft/decision-id.rules.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";
import { loadDecision } from "../record/find-decision.ts";
import { AmendDecisionPage, AmendPreviewPage, type AmendView } from "./amend-decision.page.tsx";
import {
  fillAmendForm,
  listChangedIds,
  listChangedTexts,
  listRows,
  parseAmendForm,
  withOneAwardee,
} from "./amend-form.rules.ts";
import { amendMessages } from "./amend.messages.ts";
import { correctName } from "./correct-name.ts";
import { editMerit } from "./edit-merit.ts";
import { answerFormerName } from "./former-names.ts";
import { loadUnitNames } from "./load-unit-names.ts";
import { loadNameQuestions, type NameQuestions, repeatsAnswers } from "./name-questions.ts";
import { respellAwardees } from "./respell-awardees.ts";
import { rewordLine } from "./reword-line.ts";
import { type AmendmentInput, buildAmendment, isRepeatOf, startAmendment } from "./start-amendment.ts";

type AmendRequest = Pick<
  AuthorisedRequest<{ id: string; act: string }>,
  "pageContext" | "params" | "method" | "form" | "query" | "viewer"
>;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.sessions,
];

type AmendDeps = DepsFrom<typeof dependencies>;

/** What the URL asks to amend. With `onlyId`, the form is for one awardee. */
type AmendTarget = { readonly decision: Decision; readonly act: AmendingAct; readonly onlyId: Id | undefined };

/** Handles the form that amends an issued decision: editing, previewing the draft and sending it to the chairman. */
export async function amendDecision(deps: AmendDeps, request: AmendRequest): Promise<Reply> {
  const { pageContext, params, method } = request;
  const target = parseTarget(request, await loadDecision(deps, params.id));
  const form = target.onlyId === undefined ? request.form : withOneAwardee(request.form, target.onlyId);
  if (method === "GET") return showNewForm(deps, pageContext, target, form);

  const formId = parseDecisionId(form.get("decision"));
  if (formId === undefined) throw new InvalidInput('Form field "decision" is not a valid decision id');
  const view = await loadAmendView(deps, pageContext, target, form, formId);
  const posted = await parsePostedAmendment(deps, target.decision, view, form);

  const action = form.get("action");
  const saved = action === "send" ? await deps.decisions.find(formId) : undefined;
  if (saved) {
    const isRepeat = posted.amendment !== undefined && isRepeatOf(saved, posted.amendment);
    const hasSameAnswers = repeatsAnswers(target.decision, saved, form);
    return isRepeat && hasSameAnswers ? redirectToDraft(formId) : refuseAsChanged(pageContext, view);
  }
  if (!isAmendable(target)) return refuseAsChanged(pageContext, view);

  if (action === "more" || action === "edit") return htmlReply(pageContext, AmendDecisionPage, view);
  if (!posted.amendment) return htmlReply(pageContext, AmendDecisionPage, { ...view, form: posted.form }, 422);

  const questions = await loadNameQuestions(deps, target.decision, posted.amendment, pageContext.language);
  if (action === "preview") return showPreview(deps, pageContext, view, posted.amendment, questions.blank);
  if (action === "send") return sendToSigner(deps, request, view, posted.amendment, questions);
  throw new InvalidInput('Form field "action" must be more, edit, preview or send');
}

function parseTarget({ params, query }: AmendRequest, decision: Decision): AmendTarget {
  const act = AmendingAct.safeParse(params.act);
  if (!act.success) throw new NotFound("The URL does not name a valid kind of amendment");

  const onlyId = query.get("nomination") ?? undefined;
  if (onlyId !== undefined && !decision.awardees.some(({ nominationId }) => nominationId === onlyId))
    throw new NotFound(`The URL names no awardee of decision ${decision.id}`);
  return { decision, act: act.data, onlyId };
}

function isAmendable({ decision, onlyId }: AmendTarget): boolean {
  if (findAmendmentObstacle(decision) !== undefined) return false;
  return onlyId === undefined || unrevokedAwardees(decision).some(({ nominationId }) => nominationId === onlyId);
}

async function showNewForm(
  deps: AmendDeps,
  pageContext: PageContext,
  target: AmendTarget,
  form: URLSearchParams,
): Promise<Reply> {
  const { decision, onlyId } = target;
  if (!isAmendable(target))
    return seeOther(onlyId === undefined ? routes.decision(decision.id) : routes.nomination(onlyId));

  const view = await loadAmendView(deps, pageContext, target, form, deps.random.id("d"));
  return htmlReply(pageContext, AmendDecisionPage, view);
}

/** `amendment` is undefined if the form has errors. */
async function parsePostedAmendment(deps: AmendDeps, { awardees }: Decision, view: AmendView, posted: URLSearchParams) {
  const changedIds = listChangedIds(posted);
  const changed = awardees.filter(({ nominationId }) => changedIds.includes(nominationId));
  const unitNames = await loadUnitNames(deps, changed, listChangedTexts(view, posted));
  const { form, values } = parseAmendForm(view, posted, unitNames);
  return { form, amendment: values && { ...values, id: view.formId, original: view.decisionId, act: view.act } };
}

async function showPreview(
  deps: AmendDeps,
  pageContext: PageContext,
  view: AmendView,
  amendment: AmendmentInput,
  questions: FormState,
): Promise<Reply> {
  const built = await buildAmendment(deps, amendment);
  if (built.outcome !== "drafted") return refuseAsChanged(pageContext, view);

  const paper = await composeDraft(deps, built.decision);
  return htmlReply(
    pageContext,
    AmendPreviewPage,
    { ...view, paper, questions },
    questions.errors.length > 0 ? 422 : 200,
  );
}

async function sendToSigner(
  deps: AmendDeps,
  { pageContext, form: posted, viewer }: AmendRequest,
  view: AmendView,
  amendment: AmendmentInput,
  questions: NameQuestions,
): Promise<Reply> {
  const { form, answers } = questions.parse(posted);
  if (!answers) return showPreview(deps, pageContext, view, amendment, form);

  const answered = { at: deps.clock.now(), by: viewer.person.id };
  const nameAnswers = answers.map((answer) => ({ ...answer, answered }));
  const outcome = await startAmendment(deps, { ...amendment, nameAnswers });
  return outcome === "drafted" ? redirectToDraft(amendment.id) : refuseAsChanged(pageContext, view);
}

function redirectToDraft(id: Id): Reply {
  return seeOther(`${routes.decision(id)}?said=drafted`);
}

/** The decision has changed since the form was opened. The page shows the input, so that it is not lost. */
function refuseAsChanged(pageContext: PageContext, { decisionId, form }: AmendView): Promise<Reply> {
  const { language } = pageContext;
  const lead = decisionDetailMessages[language].notices.changed.title;
  const back = { href: routes.decision(decisionId), label: amendMessages[language].back };
  return htmlReply(pageContext, UnsavedInputPage, { form, lead, back }, 409);
}

async function loadAmendView(
  { registry, clock: { now } }: Pick<Deps, "clock" | "registry">,
  pageContext: PageContext,
  { decision, act, onlyId }: AmendTarget,
  form: URLSearchParams,
  formId: string,
): Promise<AmendView> {
  const unitIds = decision.awardees
    .filter(({ nominationId }) => onlyId === undefined || nominationId === onlyId)
    .map(({ nominee }) => nominee.organisationId);
  const season = await registry.findSeason(decision.seasonId);
  if (!season) throw new NotFound(`Season ${decision.seasonId} was not found`);
  const lines = currentAwardeeLines(decision, await registry.findOrganisations(unitIds));

  const spec = {
    language: pageContext.language,
    act,
    lines,
    only: lines.find(({ nominationId }) => nominationId === onlyId),
    count: formatAwardeeCount(unrevokedAwardees(decision), pageContext.language),
    provision: findProvisionCitation(act, toLocalDate(now())) ?? "",
    rows: listRows(form),
  };
  return {
    ...spec,
    formId,
    decisionId: decision.id,
    number: formatDecisionNumber(decision.number ?? 0),
    subject: decisionSubject(decision, season.kind),
    form: fillAmendForm(spec, form),
  };
}

/** Composes the draft text, with the current holder of the signing seat as signer. */
async function composeDraft(
  deps: Pick<Deps, "clock" | "publicUrl" | "registry" | "sessions">,
  decision: Decision,
): Promise<DecisionDocument> {
  const day = toLocalDate(deps.clock.now());
  const [holder] = await deps.registry.listSeatHolders(signingSeat, day);
  const signer = {
    name: withoutAcademicTitles(holder?.person.name ?? "…"),
    signsAs: holder?.role.signsAs,
  };
  return composeDecision(deps, decision, { signer, day, mode: "draft" });
}

/** Returns the citation of the usual legal basis for this kind of amendment on `day`, if one is known. */
const findProvisionCitation = (act: AmendingAct, day: LocalDate): string | undefined =>
  amendingProvisions.find((provision) => provision.acts.includes(act) && isInForce(provision, day))?.citation;

/** The acts `merit`, `name`, `post` and `spelling` edit a draft. `former-name` changes no text. */
function routeByAct(deps: AmendDeps, request: AuthorisedRequest<{ id: string; act: string }>): Promise<Reply> {
  const { act } = request.params;
  if (act === "name") return correctName(deps, request);
  if (act === "post") return rewordLine(deps, request);
  if (act === "spelling") return respellAwardees(deps, request);
  if (act === "former-name") return answerFormerName(deps, request);
  if (act === "merit") return editMerit(deps, request);
  return amendDecision(deps, request);
}

export const handler = page({
  name: "amend-decision",
  for: audiences.desk,
  run: inject(dependencies, routeByAct),
});
