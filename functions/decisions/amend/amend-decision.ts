import * as providers from "#functions/adapters/providers.ts";
import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { amendingProvisions } from "#schemas/catalogue/amending-provisions.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { AmendingAct } from "#schemas/nominations/nomination.ts";
import { Id, type LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { withoutAcademicTitles } from "#schemas/values/academic-titles.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { unrevokedAwardees, findAmendmentObstacle } from "../archive/legal-status.rules.ts";
import { currentAwardeeLines } from "../document/awardee-lines.rules.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { decisionSubject } from "../document/decision-names.rules.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";
import { loadDecision } from "../record/find-decision.ts";
import { signingSeat } from "../sign/signature-work.rules.ts";
import { AmendDecisionPage, AmendPreviewPage, type AmendView } from "./amend-decision.page.tsx";
import { fillAmendForm, listRows, parseAmendForm, withOneAwardee } from "./amend-form.rules.ts";
import { amendMessages } from "./amend.messages.ts";
import { correctName } from "./correct-name.ts";
import { editMerit } from "./edit-merit.ts";
import { respellAwardees } from "./respell-awardees.ts";
import { buildAmendment, isRepeatOf, startAmendment } from "./start-amendment.ts";

type AmendRequest = Pick<
  AuthorisedRequest<{ id: string; act: string }>,
  "pageContext" | "params" | "method" | "form" | "query"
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

/** Handles the form that amends an issued decision: editing, previewing the draft and sending it to the chairman. */
export async function amendDecision(
  deps: DepsFrom<typeof dependencies>,
  { pageContext, params, method, form: posted, query }: AmendRequest,
): Promise<Reply> {
  const decision = await loadDecision(deps, params.id);
  const act = AmendingAct.safeParse(params.act);
  if (!act.success) throw new NotFound("The URL does not name a valid kind of amendment");
  const decisionPath = routes.decision(decision.id);
  const onlyId = query.get("nomination") ?? undefined;
  const isOnly = ({ nominationId }: Awardee) => nominationId === onlyId;
  if (onlyId !== undefined && !decision.awardees.some(isOnly))
    throw new NotFound(`The URL names no awardee of decision ${decision.id}`);
  const form = onlyId === undefined ? posted : withOneAwardee(posted, onlyId);
  const isBlocked =
    findAmendmentObstacle(decision) !== undefined ||
    (onlyId !== undefined && !unrevokedAwardees(decision).some(isOnly));
  const subject = { decision, act: act.data, onlyId };
  if (method === "GET") {
    if (isBlocked) return seeOther(onlyId === undefined ? decisionPath : routes.nomination(onlyId));
    const view = await loadAmendView(deps, pageContext, subject, form, deps.random.id("d"));
    return htmlReply(pageContext, AmendDecisionPage, view);
  }
  const formId = Id.safeParse(form.get("decision"));
  if (!formId.success || !formId.data.startsWith("d-"))
    throw new InvalidInput('Form field "decision" is not a valid decision id');
  const view = await loadAmendView(deps, pageContext, subject, form, formId.data);
  const refuse = () => {
    const { language } = pageContext;
    const lead = decisionDetailMessages[language].notices.changed.title;
    const back = { href: decisionPath, label: amendMessages[language].back };
    return htmlReply(pageContext, UnsavedInputPage, { form: view.form, lead, back }, 409);
  };
  const action = form.get("action");
  const parsed = parseAmendForm(view, form);
  const amendment = parsed.values && { ...parsed.values, id: formId.data, original: decision.id, act: act.data };
  const drafted = seeOther(`${routes.decision(formId.data)}?said=drafted`);
  const saved = action === "send" ? await deps.decisions.find(formId.data) : undefined;
  if (saved) return amendment && isRepeatOf(saved, amendment) ? drafted : refuse();
  if (isBlocked) return refuse();
  if (action === "more" || action === "edit") return htmlReply(pageContext, AmendDecisionPage, view);
  if (!amendment) return htmlReply(pageContext, AmendDecisionPage, { ...view, form: parsed.form }, 422);
  if (action === "preview") {
    const built = await buildAmendment(deps, amendment);
    if (built.outcome !== "drafted") return refuse();
    return htmlReply(pageContext, AmendPreviewPage, {
      ...view,
      paper: await composeDraft(deps, built.decision),
    });
  }
  if (action !== "send") throw new InvalidInput('Form field "action" must be more, edit, preview or send');
  return (await startAmendment(deps, amendment)) === "drafted" ? drafted : refuse();
}

async function loadAmendView(
  { registry, clock: { now } }: Pick<Deps, "clock" | "registry">,
  pageContext: PageContext,
  { decision, act, onlyId }: { decision: Decision; act: AmendingAct; onlyId: Id | undefined },
  form: URLSearchParams,
  formId: string,
): Promise<AmendView> {
  const ids = decision.awardees
    .filter(({ nominationId }) => onlyId === undefined || nominationId === onlyId)
    .map(({ nominee }) => nominee.organisationId);
  const season = await registry.findSeason(decision.seasonId);
  if (!season) throw new NotFound(`Season ${decision.seasonId} was not found`);
  const lines = currentAwardeeLines(decision, await registry.findOrganisations(ids));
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

/** The acts `merit`, `name` and `spelling` edit a draft; every other act amends an issued decision. */
function routeByAct(
  deps: DepsFrom<typeof dependencies>,
  request: AuthorisedRequest<{ id: string; act: string }>,
): Promise<Reply> {
  const { act } = request.params;
  if (act === "name") return correctName(deps, request);
  if (act === "spelling") return respellAwardees(deps, request);
  return (act === "merit" ? editMerit : amendDecision)(deps, request);
}

export const handler = page({
  name: "amend-decision",
  for: audiences.desk,
  run: inject(dependencies, routeByAct),
});
