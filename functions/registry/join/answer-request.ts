import { mergeEdits } from "#functions/platform/forms/concurrent-edit.rules.ts";
import { toFormInput, withErrors, withoutConsent } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { areIndependent } from "#schemas/rules/registry/independence.rules.ts";
import { isSameFact } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { listDuplicateUnits } from "../organisations/duplicate-units.ts";
import { isEditableOrganisation } from "../organisations/organisation.rules.ts";
import { admitMessages } from "./admit.messages.ts";
import { JoinRequestPage, JoinRequestOutcomePage, type JoinRequestView } from "./admit.page.tsx";
import { applyUnitCorrections, confirmJoinForm, refuseJoinForm, type UnitDetails } from "./admit.rules.ts";
import { type AnswerJoinRequestDeps, confirmRequest, type Manager, refuseRequest } from "./record-answer.ts";

type AnswerRequest = Pick<PageRequest, "pageContext" | "method" | "form">;
type PostedForms = ReturnType<typeof parseForms>;
type ConfirmedDetails = NonNullable<NonNullable<PostedForms["confirmation"]>["values"]>;
type DuplicateMatch = Awaited<ReturnType<typeof findDuplicate>>;
type PageProps = Parameters<typeof JoinRequestPage>[0];

/** Why a valid confirmation cannot be recorded yet. */
type ConfirmationProblem = "duplicate-is-alliance" | "changed" | "identity-unanswered";

/**
 * Shows a cooperative's join request and records the first answer from a manager of its province. If the cooperative is
 * already registered, no duplicate is created: the applicant becomes an officer of the existing unit.
 */
export async function answerJoinRequest(
  deps: AnswerJoinRequestDeps,
  request: AnswerRequest,
  unit: Organisation | undefined,
  manager: Manager | undefined,
): Promise<Reply> {
  const applicant = unit?.joining && (await deps.registry.findPerson(unit.joining.personId));
  if (!unit?.joining || !applicant) throw new NotFound("Join request or its applicant was not found");
  const view: JoinRequestView = { unit, joining: unit.joining, applicant };

  const canAnswer = !unit.joining.answer && manager && areIndependent(applicant, manager.person, unit.joining.at);
  if (canAnswer) return serveOpenRequest(deps, request, view, manager);

  const { pageContext, method } = request;
  return method === "POST" ? compareWithRecorded(request, unit) : htmlReply(pageContext, JoinRequestOutcomePage, view);
}

function compareWithRecorded(request: AnswerRequest, unit: Organisation): Promise<Reply> {
  const { pageContext } = request;
  const { confirmation, refusal } = parseForms(request, unit);
  const answer = unit.joining?.answer;
  const repeatsRefusal = answer?.given === "refused" && answer.reason === refusal?.values?.reason;
  const repeatsConfirmation = request.form.get("answer") === "confirmed" && isConfirmedAs(unit, request);

  return answerSettled(pageContext, pageContext.path, {
    isRepeat: repeatsRefusal || repeatsConfirmation,
    form: confirmation ?? refusal,
    answered: answer && { name: answer.by.name, at: answer.at },
  });
}

/** Whether the request was confirmed, and the unit has every detail that the posted form corrects. */
function isConfirmedAs(unit: Organisation, { pageContext, form }: AnswerRequest): boolean {
  const answer = unit.joining?.answer;
  if (answer?.given !== "confirmed") return false;
  // An admission to a registered unit keeps none of the form's details.
  if (answer.knownAs !== undefined) return form.get("identity") !== "distinct";

  const definition = confirmJoinForm(pageContext.language);
  const stored = definition.edit(pickDetails(unit));
  const { input } = mergeEdits(stored, form, stored.input);
  const posted = Object.fromEntries(Object.keys(pickDetails(unit)).map((name) => [name, input.getAll(name)]));
  return definition.edit(posted).version === stored.version;
}

async function serveOpenRequest(
  deps: AnswerJoinRequestDeps,
  request: AnswerRequest,
  view: JoinRequestView,
  manager: Manager,
): Promise<Reply> {
  const { pageContext, form } = request;
  const { unit } = view;
  const forms = parseForms(request, unit);
  const posted = forms.confirmation ?? forms.refusal;
  const details = forms.confirmation?.values;
  const refusal = forms.refusal?.values;

  const match = await findDuplicate(deps, applyUnitCorrections(unit, details ?? pickDetails(unit)));
  const pageProps = buildPageProps(request, view, forms, match);
  if (!posted?.values) return htmlReply(pageContext, JoinRequestPage, pageProps, posted?.status ?? 200);

  const hasChanged = await hasChangedSinceShown(deps, view, match, form.get("seen") ?? "");
  const problem = details && findConfirmationProblem(details, match, hasChanged);
  if (problem) return showProblem(request, pageProps, problem);

  const duplicate = details && isDeclaredDistinct(details, match) ? undefined : match.duplicate;
  const answering = details
    ? confirmRequest(deps, view, details, { manager, duplicate, officers: match.officers })
    : refusal && refuseRequest(deps, view, refusal.reason, manager);
  if (answering && (await tryWrite(answering))) return seeOther(pageContext.path);

  return compareWithRecorded(request, (await deps.registry.findOrganisation(unit.id)) ?? unit);
}

/** Parses whichever of the page's two forms was posted. */
function parseForms({ pageContext: { language }, method, form }: AnswerRequest, unit: Organisation) {
  const verdict = form.getAll("answer").join();
  if (!["", "confirmed", "refused"].includes(verdict))
    throw new InvalidInput("Field `answer` must be `confirmed` or `refused`");
  if (verdict === "refused") return { refusal: refuseJoinForm(language).parse(form) };
  if (method !== "POST") return {};

  // The refusal form, submitted without its button, has none of the unit's details.
  const lacksDetails = verdict === "" && !form.has("name");
  const stored = pickDetails(unit);
  return { confirmation: confirmJoinForm(language).parse(lacksDetails ? toFormInput(stored) : form, stored) };
}

function pickDetails({ name, registrationNumber, place }: UnitDetails) {
  return { name, registrationNumber, place };
}

function buildPageProps(
  { pageContext: { language }, form }: AnswerRequest,
  view: JoinRequestView,
  { confirmation, refusal }: PostedForms,
  { duplicate, matchedBy, officers }: DuplicateMatch,
): PageProps {
  return {
    ...view,
    seenState: formatSeenState(view, duplicate),
    form: confirmation ?? confirmJoinForm(language).edit(pickDetails(view.unit)),
    refusalForm: refusal ?? refuseJoinForm(language).blank({ reason: form.get("reason") ?? "" }),
    duplicate,
    matchedBy,
    officers: officers.map(({ name }) => name),
  };
}

function formatSeenState({ joining }: JoinRequestView, duplicate: Organisation | undefined): string {
  return `${joining.version} ${duplicate?.id ?? ""}`;
}

/**
 * The page invites the manager to change the name, after which the duplicate it showed no longer matches. That does not
 * count as a change.
 */
async function hasChangedSinceShown(
  deps: AnswerJoinRequestDeps,
  view: JoinRequestView,
  { duplicate }: DuplicateMatch,
  seenState: string,
): Promise<boolean> {
  const shownDuplicate = duplicate ?? (await findDuplicate(deps, view.unit)).duplicate;
  return seenState !== formatSeenState(view, duplicate) && seenState !== formatSeenState(view, shownDuplicate);
}

function findConfirmationProblem(
  details: ConfirmedDetails,
  { duplicate, matchedBy }: DuplicateMatch,
  hasChanged: boolean,
): ConfirmationProblem | undefined {
  if (duplicate && !isEditableOrganisation(duplicate)) return "duplicate-is-alliance";
  if (hasChanged) return "changed";

  const isElsewhere =
    details.place !== undefined &&
    duplicate?.place !== undefined &&
    !isSameFact("place", details.place, duplicate.place);
  const isDoubtfulMatch = matchedBy === "letters" || (matchedBy === "name" && isElsewhere);
  return isDoubtfulMatch && details.identity === undefined ? "identity-unanswered" : undefined;
}

function showProblem(
  { pageContext }: AnswerRequest,
  pageProps: PageProps,
  problem: ConfirmationProblem,
): Promise<Reply> {
  const { form } = pageProps;
  if (problem === "changed")
    return htmlReply(pageContext, JoinRequestPage, { ...pageProps, form: withoutConsent(form), changed: true }, 409);

  const { errors } = admitMessages[pageContext.language];
  const fieldErrors = problem === "duplicate-is-alliance" ? { name: errors.alliance } : { identity: errors.identity };
  return htmlReply(pageContext, JoinRequestPage, { ...pageProps, form: withErrors(form, fieldErrors) }, 422);
}

/** The manager can overrule a match by name, but not one by registration number. */
function isDeclaredDistinct({ identity }: ConfirmedDetails, { matchedBy }: DuplicateMatch): boolean {
  return matchedBy !== "number" && identity === "distinct";
}

/** Finds the existing unit that a request most likely duplicates, and that unit's officers. */
async function findDuplicate(deps: AnswerJoinRequestDeps, unit: Organisation) {
  const today = toLocalDate(deps.clock.now());
  const [match] = await listDuplicateUnits(deps, unit, today);
  const holders = match
    ? await deps.registry.listSeatHolders({ role: "officer", organisationId: match.unit.id }, today)
    : [];
  return {
    duplicate: match?.unit,
    matchedBy: match?.by,
    officers: holders.map(({ person }) => person),
  };
}
