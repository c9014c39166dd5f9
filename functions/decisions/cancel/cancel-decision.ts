import * as providers from "#functions/adapters/providers.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { UnsavedInputPage } from "#functions/platform/components/forms/unsaved-input.tsx";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { Line } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { amendMessages } from "../amend/amend.messages.ts";
import { isUnsigned } from "../external/signing.rules.ts";
import { decisionDetailMessages } from "../record/decision.messages.ts";
import { cancelUnsignedDecision } from "../record/end-decision.ts";
import { loadDecision } from "../record/find-decision.ts";
import { CancelDecisionPage, TooLateToCancelPage, cancelDecisionForm } from "./cancel-decision.page.tsx";
import { findOwnAmendedCase } from "./find-own-amended-case.ts";
import { redraftWithoutBlocked } from "./redraft-decision.ts";

type CancelRequest = Pick<
  AuthorisedRequest<{ id: string }>,
  "pageContext" | "viewer" | "seat" | "params" | "method" | "form"
>;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.hasher,
  providers.links,
  providers.nominations,
  providers.registry,
];

/**
 * Shows the cancellation form on GET and cancels the draft on POST, or replaces it. Responds with 409 if it has already
 * been signed.
 */
export async function cancelDecision(deps: DepsFrom<typeof dependencies>, request: CancelRequest): Promise<Reply> {
  const { pageContext, seat, params } = request;
  const decision = await loadDecision(deps, params.id);
  const ownCase = await findOwnAmendedCase(deps, decision, request.viewer);
  const refusal = ownCase && (await refuseOwnCase(deps, request, ownCase));
  if (refusal) return refusal;
  if (request.method === "POST" && request.form.get("without") === "blocked") {
    const id = await redraftWithoutBlocked(deps, decision, actorFromSeat(seat));
    // The page of a draft that no longer waits says what became of it.
    const said = id === undefined && decision.state === "waiting" ? "changed" : "redrafted";
    return seeOther(`${routes.decision(id ?? decision.id)}?said=${said}`);
  }
  const cancelled = `${routes.decision(decision.id)}?said=cancelled`;
  const definition = cancelDecisionForm(pageContext.language, decision.state === "signing");
  if (decision.state === "cancelled") {
    const { by, reason } = decision.cancelled ?? {};
    const form = definition.parse(request.form);
    const isRepeat =
      by?.kind === "person" && by.personId === seat.personId && reason === Line.parse(form.values?.reason ?? "");
    if (request.method === "GET" || isRepeat) return seeOther(cancelled);
    const { notices } = decisionDetailMessages[pageContext.language];
    const back = { href: routes.decision(decision.id), label: amendMessages[pageContext.language].back };
    return htmlReply(pageContext, UnsavedInputPage, { form, lead: notices.changed.title, back }, 409);
  }
  const showTooLate = () => {
    const form = request.method === "GET" ? definition.blank() : definition.parse(request.form);
    return htmlReply(pageContext, TooLateToCancelPage, { decision, form }, 409);
  };
  if (!isUnsigned(decision)) return showTooLate();
  return serveForm(request, {
    form: definition,
    render: (form) => CancelDecisionPage({ decision, form }),
    save: async ({ reason }) => {
      const outcome = await cancelUnsignedDecision(deps, decision.id, {
        at: deps.clock.now(),
        why: "by-desk",
        reason: Line.parse(reason),
        by: actorFromSeat(seat),
      });
      return outcome === "signed" ? showTooLate() : cancelled;
    },
  });
}

export const handler = page({
  name: "cancel-decision",
  for: audiences.desk,
  run: inject(dependencies, cancelDecision),
});
