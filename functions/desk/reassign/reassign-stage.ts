import * as providers from "../../adapters/providers.ts";
import { inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { Forbidden, IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "../../platform/reply.ts";
import { nominationFormId, canReassignStage } from "../../nominations/follow/desk-actions.rules.ts";
import { deskReturnUrl } from "../desk.rules.ts";
import { reassignReview, loadReassignmentChoices } from "../reassign-review.ts";
import { ReassignPage } from "./reassign.page.tsx";
import { parseReassignForm } from "./reassign.rules.ts";

/**
 * Shows the reassignment form on GET and reassigns the review on POST. A duplicate submission has
 * no further effect.
 */
export const reassignStage =
  (deps: Parameters<typeof reassignReview>[0]) =>
  async ({ pageContext, viewer, method, params, form }: SignedInRequest): Promise<Reply> => {
    const seat = findDeskSeat(viewer);
    if (!seat) throw new Forbidden("Only the desk may reassign a review");
    const nomination = await deps.nominations.find(params["id"] ?? "");
    if (!nomination) throw new NotFound("The nomination named in the URL was not found");
    const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
    const isCurrent = method === "GET" || form.get("form") === nominationFormId(nomination);
    // Duplicate submission, or answered in the meantime: the list shows the current state.
    if (!isCurrent) return seeOther(deskReturnUrl("/desk", "changed"));
    if (!stage || stage.answer || !canReassignStage(nomination))
      throw new IllegalMove(`Nomination ${nomination.id} has no open review to reassign`);

    const choices = await loadReassignmentChoices(deps)(nomination, stage.stage);
    const holderOrganisation = await deps.registry.findOrganisation(stage.holder.organisationId);
    const props = { pageContext, nomination, holder: holderOrganisation?.name ?? "", choices };
    if (method === "GET") return htmlReply(ReassignPage(props));
    const parsed = parseReassignForm(form, choices);
    if (parsed.outcome === "incomplete") {
      const formInput = { to: form.get("to") ?? "", reason: form.get("reason") ?? "" };
      return htmlReply(
        ReassignPage({ ...props, formInput, invalidFields: parsed.invalidFields }),
        422,
      );
    }

    await reassignReview(deps)(nomination, stage, parsed, seat);
    return seeOther(deskReturnUrl("/desk", "reassigned"));
  };

export const handler = page({
  name: "reassign-stage",
  for: "signed-in",
  prefetch: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(
    [
      providers.clock,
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
