import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { reportResumeFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SessionCancellation } from "#schemas/votes/session-actions.ts";
import type { Session } from "#schemas/votes/session.ts";
import { type CancelRestriction, findCancelRestriction } from "../cancellation.rules.ts";
import { loadManagedSession } from "../find-session.ts";
import { finalizeCancellation } from "../update-session.ts";
import { cancelSessionForm } from "./session-action-forms.rules.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";
import { CancelSessionPage, SessionActionRefusedPage } from "./session-actions.page.tsx";

type ActionRequest = Pick<SignedInRequest<{ id: string }>, "method" | "params" | "form" | "pageContext" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.registry,
  providers.sessions,
];

/** Handles cancelling a session without a count. GET asks for the reason; POST cancels. */
export async function cancelSessionRoute(
  deps: DepsFrom<typeof dependencies>,
  { method, params, form, pageContext, viewer }: ActionRequest,
): Promise<Reply> {
  const session = await loadManagedSession(deps, viewer, params.id);
  const { closed, cancel } = sessionActionMessages[pageContext.language];
  const definition = cancelSessionForm(pageContext.language);
  const parsed = definition.parse(form);
  const props = { session, form: method === "GET" ? definition.blank() : parsed };
  const successUrl = `${routes.session(session.id)}?said=cancel`;
  if (session.state === "cancelled" && method === "GET") return seeOther(successUrl);
  const isRepeat =
    session.state === "cancelled" &&
    session.cancelled?.by === viewer.person.id &&
    session.cancelled.reason === parsed.values?.reason;
  if (session.state !== "open" && !isRepeat) {
    return htmlReply(pageContext, SessionActionRefusedPage, { ...props, ...closed }, 409);
  }
  const box = await deps.ballotBoxes.find(session.id, 1);
  const restriction = findCancelRestriction(session, viewer.person.id);
  const showRefusal = (why: CancelRestriction) =>
    htmlReply(pageContext, SessionActionRefusedPage, { ...props, ...cancel.refused[why] }, 409);
  if (restriction && session.state === "open" && session.round === 1 && box && box.cast > 0)
    return showRefusal(restriction);
  if (method === "GET" && session.round === 1) return htmlReply(pageContext, CancelSessionPage, props);
  const countedNotice = { title: cancel.counted, next: cancel.countedNext };
  if (method === "GET") return htmlReply(pageContext, SessionActionRefusedPage, { ...props, ...countedNotice }, 409);

  if (!parsed.values && session.state === "open") return htmlReply(pageContext, CancelSessionPage, props, 422);
  const outcome = await cancelSession(
    deps,
    session,
    { by: viewer.person.id, restriction },
    parsed.values?.reason ?? "",
  );
  switch (outcome) {
    case "cancelled":
      return seeOther(successUrl);
    case "counted":
      return htmlReply(pageContext, SessionActionRefusedPage, { ...props, ...countedNotice }, 409);
    case "voted":
    case "again":
      return showRefusal(outcome);
    case "not-begun":
      return htmlReply(pageContext, CancelSessionPage, { ...props, failure: "notBegun" }, 409);
    case "changed":
      return htmlReply(pageContext, CancelSessionPage, { ...props, failure: "changed" }, 409);
  }
}

/** The outcome of a cancellation. `not-begun`: the box is not open yet. `changed`: a concurrent write. */
type CancelOutcome = "cancelled" | "counted" | CancelRestriction | "not-begun" | "changed";

/**
 * Cancels a session in its first round. The ballot box's conditional write settles a race with the count. The reason is
 * stored first, so that recovery after a crash has it. A session with a counted round is never cancelled. The workflow
 * notifies the members.
 */
async function cancelSession(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "executions" | "sessions">,
  session: Session,
  { by, restriction }: { readonly by: string; readonly restriction: CancelRestriction | undefined },
  reason: string,
): Promise<CancelOutcome> {
  if (session.state === "cancelled") return resumeAsCancelled(deps, session);
  if (session.state !== "open" || session.round > 1) return "counted";
  const initialBox = await deps.ballotBoxes.find(session.id, 1);
  if (!initialBox) return "not-begun";
  const { cast } = initialBox;
  const withReason = await saveCancellationIntent(deps, session, {
    by,
    reason,
    ...(cast > 0 && { cast }),
  });
  if (!withReason) return "changed";
  const box = await deps.ballotBoxes.cancel(session.id, 1, restriction !== undefined || cast === 0);
  if (box.state === "open") return restriction ?? "changed";
  if (box.state !== "cancelled") return "counted";
  return resumeAsCancelled(deps, await finalizeCancellation(deps, withReason));
}

async function saveCancellationIntent(
  { sessions, clock }: Pick<Deps, "clock" | "sessions">,
  session: Session,
  cancellation: Omit<SessionCancellation, "at">,
): Promise<Session | undefined> {
  try {
    return await sessions.save({ ...session, cancelled: { ...cancellation, at: clock.now() } });
  } catch (error) {
    if (error instanceof StaleWrite) return undefined;
    throw error;
  }
}

async function resumeAsCancelled(
  { executions }: Pick<Deps, "executions">,
  { id, taskToken }: Session,
): Promise<"cancelled"> {
  try {
    if (taskToken !== undefined) await executions.resume(taskToken, { outcome: "cancelled" });
  } catch (error) {
    // The cancellation is stored, and the sweep will resume the workflow.
    reportResumeFailure(error, id);
  }
  return "cancelled";
}

export const handler = page({
  name: "cancel-session",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, cancelSessionRoute),
});
