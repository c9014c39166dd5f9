import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { type CancelRestriction, findCancelRestriction } from "../cancellation.rules.ts";
import { loadManagedSession } from "../find-session.ts";
import { cancelSessionForm } from "./session-action-forms.rules.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";
import { CancelSessionPage, SessionActionRefusedPage } from "./session-actions.page.tsx";
import { tryWakeSession } from "./wake-session.ts";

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
 * Cancels a session in its first round, and deletes its private keys so that the ballots can never be decrypted. The
 * ballot box's condition settles a race with the count. The workflow notifies the members.
 */
async function cancelSession(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "executions" | "sessions">,
  session: Session,
  { by, restriction }: { readonly by: string; readonly restriction: CancelRestriction | undefined },
  reason: string,
): Promise<CancelOutcome> {
  if (session.state === "cancelled") {
    await tryWakeSession(deps, session);
    return "cancelled";
  }
  if (session.state !== "open" || session.round > 1) return "counted";
  const box = await deps.ballotBoxes.find(session.id, 1);
  if (!box) return "not-begun";

  const { cast } = box;
  const cancelled = { by, reason, at: deps.clock.now(), ...(cast > 0 && { cast }) };
  const ended: Session = { ...session, state: "cancelled", cancelled, keys: [] };
  const isSaved = await tryWrite(deps.ballotBoxes.cancel(ended, restriction !== undefined || cast === 0));
  if (!isSaved) return explainLostCancellation(deps, ended, restriction);

  await tryWakeSession(deps, ended);
  return "cancelled";
}

async function explainLostCancellation(
  { ballotBoxes, sessions }: Pick<Deps, "ballotBoxes" | "sessions">,
  { id, cancelled: wanted }: Session,
  restriction: CancelRestriction | undefined,
): Promise<CancelOutcome> {
  const [latest, box] = await Promise.all([sessions.find(id), ballotBoxes.find(id, 1)]);
  const isDoubleClick =
    latest?.state === "cancelled" && latest.cancelled?.by === wanted?.by && latest.cancelled?.reason === wanted?.reason;
  if (isDoubleClick) return "cancelled";
  if (box?.state === "closed") return "counted";

  const hasBallots = box?.state === "open" && box.cast > 0;
  return hasBallots && restriction ? restriction : "changed";
}

export const handler = page({
  name: "cancel-session",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, cancelSessionRoute),
});
