import { toFormInput, withErrors, withoutConsent } from "#functions/platform/forms/form.rules.ts";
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
import { applyUnitCorrections, confirmJoinForm, refuseJoinForm } from "./admit.rules.ts";
import { type AnswerJoinRequestDeps, confirmRequest, type Manager, refuseRequest } from "./record-answer.ts";

/**
 * Shows a cooperative's join request and records the first answer from a manager of its province. If the cooperative is
 * already registered, no duplicate is created: the applicant becomes an officer of the existing unit.
 */
export async function answerJoinRequest(
  deps: AnswerJoinRequestDeps,
  { pageContext, method, form }: Pick<PageRequest, "pageContext" | "method" | "form">,
  unit: Organisation | undefined,
  manager: Manager | undefined,
): Promise<Reply> {
  const applicant = unit?.joining && (await deps.registry.findPerson(unit.joining.personId));
  if (!unit?.joining || !applicant) throw new NotFound("Join request or its applicant was not found");
  const view: JoinRequestView = { unit, joining: unit.joining, applicant };
  const redirect = seeOther(pageContext.path);
  if (unit.joining.answer || !manager || !areIndependent(applicant, manager.person, unit.joining.at)) {
    return method === "POST" ? redirect : htmlReply(pageContext, JoinRequestOutcomePage, view);
  }
  const { language } = pageContext;
  const verdict = form.getAll("answer").join();
  if (!["", "confirmed", "refused"].includes(verdict))
    throw new InvalidInput("Field `answer` must be `confirmed` or `refused`");
  const stored = {
    name: unit.name,
    registrationNumber: unit.registrationNumber,
    place: unit.place,
  };
  const isConfirming = method === "POST" && verdict !== "refused";
  // The refusal form, submitted without its button, has none of the unit's details.
  const posted = verdict === "" && !form.has("name") ? toFormInput(stored) : form;
  const confirmation = isConfirming ? confirmJoinForm(language).parse(posted, stored) : undefined;
  const refusal = verdict === "refused" ? refuseJoinForm(language).parse(form) : undefined;
  const details = confirmation?.values;
  const { duplicate, matchedBy, officers } = await findDuplicate(deps, applyUnitCorrections(unit, details ?? stored));
  const { version } = unit.joining;
  const seenState = `${version} ${duplicate?.id ?? ""}`;
  const pageProps = {
    ...view,
    seenState,
    form: confirmation ?? confirmJoinForm(language).edit(stored),
    refusalForm: refusal ?? refuseJoinForm(language).blank({ reason: form.get("reason") ?? "" }),
    duplicate,
    matchedBy,
    officers: officers.map(({ name }) => name),
  };
  if (!details && !refusal?.values)
    return htmlReply(pageContext, JoinRequestPage, pageProps, (confirmation ?? refusal)?.status ?? 200);
  if (details && duplicate && !isEditableOrganisation(duplicate)) {
    const refused = withErrors(pageProps.form, { name: admitMessages[language].errors.alliance });
    return htmlReply(pageContext, JoinRequestPage, { ...pageProps, form: refused }, 422);
  }
  // The page invites the manager to change the name, after which the duplicate it showed no longer matches. That is not
  // a conflict.
  const shownDuplicate = duplicate ?? (await findDuplicate(deps, unit)).duplicate;
  const acceptedStates = [seenState, `${version} ${shownDuplicate?.id ?? ""}`];
  if (details && !acceptedStates.includes(form.get("seen") ?? "")) {
    const unticked = withoutConsent(pageProps.form);
    return htmlReply(pageContext, JoinRequestPage, { ...pageProps, form: unticked, changed: true }, 409);
  }
  const isElsewhere =
    details?.place !== undefined &&
    duplicate?.place !== undefined &&
    !isSameFact("place", details.place, duplicate.place);
  const isDoubtful = matchedBy === "letters" || (matchedBy === "name" && isElsewhere);
  if (details && isDoubtful && details.identity === undefined) {
    const { identity } = admitMessages[language].errors;
    const asked = withErrors(pageProps.form, { identity });
    return htmlReply(pageContext, JoinRequestPage, { ...pageProps, form: asked }, 422);
  }
  const isDistinct = matchedBy !== "number" && details?.identity === "distinct";
  // If another manager answered concurrently, the redirect shows the recorded answer.
  if (refusal?.values) await tryWrite(refuseRequest(deps, view, refusal.values.reason, manager));
  if (details)
    await tryWrite(
      confirmRequest(deps, view, details, {
        manager,
        duplicate: isDistinct ? undefined : duplicate,
        officers,
      }),
    );
  return redirect;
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
