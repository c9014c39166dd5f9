import * as providers from "#functions/adapters/providers.ts";
import { refuseOwnCase } from "#functions/nominations/stages/refuse-own-case.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Decision } from "#schemas/decision.ts";
import { Line } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isUnsigned } from "../external/signing.rules.ts";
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

type CancelDeps = DepsFrom<typeof dependencies>;

/**
 * Shows the cancellation form on GET and cancels the draft on POST, or replaces it. Responds with 409 if it has already
 * been signed.
 */
export async function cancelDecision(deps: CancelDeps, request: CancelRequest): Promise<Reply> {
  const decision = await loadDecision(deps, request.params.id);
  const ownCase = await findOwnAmendedCase(deps, decision, request.viewer);
  const refusal = ownCase && (await refuseOwnCase(deps, request, ownCase));
  if (refusal) return refusal;

  if (request.method === "POST" && request.form.get("without") === "blocked") return redraft(deps, request, decision);
  if (decision.state === "cancelled") return showAlreadyCancelled(request, decision);
  if (!isUnsigned(decision)) return showTooLate(request, decision);
  return serveCancelForm(deps, request, decision);
}

async function redraft(deps: CancelDeps, { seat, pageContext }: CancelRequest, decision: Decision): Promise<Reply> {
  const newId = await redraftWithoutBlocked(deps, decision, actorFromSeat(seat));
  // The page of a draft that no longer waits says what became of it.
  const said = newId === undefined && decision.state === "waiting" ? "changed" : "redrafted";
  const origin = findRemedyReturn(pageContext, newId === undefined ? "notDrafted" : "drafted");
  return seeOther(origin ?? `${routes.decision(newId ?? decision.id)}?said=${said}`);
}

/** A repeat of the recorded cancellation succeeds again. Any other reason is shown as unsaved. */
async function showAlreadyCancelled(request: CancelRequest, decision: Decision): Promise<Reply> {
  const { pageContext, method, seat } = request;
  const { by, reason } = decision.cancelled ?? {};
  const form = defineCancelForm(request, decision).parse(request.form);
  const isRepeat =
    by?.kind === "person" && by.personId === seat.personId && reason === Line.parse(form.values?.reason ?? "");
  if (method === "GET" || isRepeat) return redirectToCancelled(request, decision);

  return notRecorded(pageContext, routes.decision(decision.id), { form });
}

function showTooLate(request: CancelRequest, decision: Decision): Promise<Reply> {
  const definition = defineCancelForm(request, decision);
  const form = request.method === "GET" ? definition.blank() : definition.parse(request.form);
  return htmlReply(request.pageContext, TooLateToCancelPage, { decision, form }, 409);
}

function serveCancelForm(deps: CancelDeps, request: CancelRequest, decision: Decision): Promise<Reply> {
  return serveForm(request, {
    form: defineCancelForm(request, decision),
    render: (form) => CancelDecisionPage({ decision, form }),
    save: async ({ reason }) => {
      const outcome = await cancelUnsignedDecision(deps, decision.id, {
        at: deps.clock.now(),
        why: "by-desk",
        reason: Line.parse(reason),
        by: actorFromSeat(request.seat),
      });
      if (outcome === "already") return showAlreadyCancelled(request, await loadDecision(deps, decision.id));
      return outcome === "signed" ? showTooLate(request, decision) : redirectToCancelled(request, decision);
    },
  });
}

function defineCancelForm({ pageContext }: CancelRequest, { state }: Decision) {
  return cancelDecisionForm(pageContext.language, state === "signing");
}

function redirectToCancelled({ pageContext }: CancelRequest, { id }: Decision): Reply {
  return seeOther(findRemedyReturn(pageContext, "draftCancelled") ?? `${routes.decision(id)}?said=cancelled`);
}

export const handler = page({
  name: "cancel-decision",
  for: audiences.desk,
  run: inject(dependencies, cancelDecision),
});
