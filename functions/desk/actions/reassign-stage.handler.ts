import * as providers from "#functions/adapters/providers.ts";
import { nominationFormId, canReassignStage } from "#functions/nominations/stages/desk-actions.rules.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import { keepListFilter, findRemedyOrigin } from "#functions/platform/pure/list-filter.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { deskReturnUrl } from "../board/desk.rules.ts";
import { reassignReview, loadReassignmentChoices } from "./reassign-review.ts";
import { reassignMessages } from "./reassign.messages.ts";
import { ReassignPage } from "./reassign.page.tsx";
import { reassignForm } from "./reassign.rules.ts";

/**
 * Shows the reassignment form on GET and reassigns the review on POST. A duplicate submission has no further effect.
 */
export async function reassignStage(
  deps: Parameters<typeof reassignReview>[0],
  request: AuthorisedRequest<{ id: string }>,
): Promise<Reply> {
  const { pageContext, seat, method, params, form } = request;
  const nomination = await deps.nominations.find(params.id);
  if (!nomination) throw new NotFound("The nomination named in the URL was not found");

  // Otherwise a nominee could choose her appraiser.
  const refusal = await refuseOwnCase(deps, request, nomination);
  if (refusal) return refusal;

  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  const isFormCurrent = method === "GET" || form.get("form") === nominationFormId(nomination);
  if (!isFormCurrent) return answerOutdatedForm(request, nomination);
  if (!stage || stage.answer || !canReassignStage(nomination))
    throw new IllegalMove(`Nomination ${nomination.id} has no open review to reassign`);

  const choices = await loadReassignmentChoices(deps, nomination, stage.stage);
  const holderOrganisation = await deps.registry.findOrganisation(stage.holder.organisationId);
  const props = { nomination, holder: holderOrganisation?.name ?? "", hasChoices: choices.length > 0 };
  return serveForm(request, {
    form: reassignForm(pageContext.language, choices),
    render: (state) => ReassignPage({ ...props, form: state }),
    save: async (reassignment) => {
      await reassignReview(deps, nomination, stage, reassignment, seat);
      return deskReturnUrl(findRemedyOrigin(pageContext), "reassigned");
    },
  });
}

/** The nomination changed after the form was shown. Unless this post is a repeat, its reason is shown, not lost. */
async function answerOutdatedForm(
  { pageContext, form }: Pick<AuthorisedRequest, "form" | "pageContext">,
  { holder }: Nomination,
): Promise<Reply> {
  const isRepeated = holder !== undefined && seatKey(holder) === form.get("to");
  if (isRepeated || !form.get("reason")) return seeOther(deskReturnUrl(findRemedyOrigin(pageContext), "changed"));

  const { language } = pageContext;
  const unsaved = reassignForm(language, []).parse(form);
  const { back: label, changed: lead } = reassignMessages[language];
  const back = { href: keepListFilter(routes.desk(), pageContext), label };
  return htmlReply(pageContext, UnsavedInputPage, { form: unsaved, lead, back }, 409);
}

export const handler = page({
  name: "reassign-stage",
  for: audiences.desk,
  run: inject(
    [
      providers.clock,
      providers.decisions,
      providers.mailer,
      providers.mailRecords,
      providers.nominations,
      providers.publicUrl,
      providers.registry,
      providers.sessions,
      providers.taskSources,
    ],
    reassignStage,
  ),
});
