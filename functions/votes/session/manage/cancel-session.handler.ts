import * as providers from "#functions/adapters/providers.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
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
type CancelDeps = DepsFrom<typeof dependencies>;

/** Handles cancelling a session without a count. GET asks for the reason; POST cancels. */
export async function cancelSessionRoute(deps: CancelDeps, request: ActionRequest): Promise<Reply> {
  const session = await loadManagedSession(deps, request.viewer, request.params.id);
  return request.method === "GET" ? askForReason(deps, request, session) : answerPostedReason(deps, request, session);
}

async function askForReason(
  deps: CancelDeps,
  { pageContext, viewer }: ActionRequest,
  session: Session,
): Promise<Reply> {
  if (session.state === "cancelled") return redirectToCancelled(session);

  const props = { session, form: cancelSessionForm(pageContext.language).blank() };
  if (session.state !== "open") return showRefusal(pageContext, props, "closed");

  const restriction = findCancelRestriction(session, viewer.person.id);
  const hasBallots = await hasBallotsInOpenFirstRound(deps, session);
  if (restriction && hasBallots) return showRefusal(pageContext, props, restriction);
  if (session.round !== 1) return showRefusal(pageContext, props, "counted");

  return htmlReply(pageContext, CancelSessionPage, props);
}

async function answerPostedReason(deps: CancelDeps, request: ActionRequest, session: Session): Promise<Reply> {
  const { pageContext, viewer } = request;
  const form = cancelSessionForm(pageContext.language).parse(request.form);
  const props = { session, form };
  const by = viewer.person.id;
  const reason = form.values?.reason;

  const isRepeat = session.state === "cancelled" && session.cancelled?.by === by && session.cancelled.reason === reason;
  if (session.state !== "open" && !isRepeat) return showRefusal(pageContext, props, "closed");

  const restriction = findCancelRestriction(session, by);
  const hasBallots = await hasBallotsInOpenFirstRound(deps, session);
  if (restriction && hasBallots) return showRefusal(pageContext, props, restriction);
  if (!form.values && session.state === "open") return htmlReply(pageContext, CancelSessionPage, props, 422);

  const outcome = await cancelSession(deps, session, { by, restriction }, reason ?? "");
  return showOutcome(pageContext, props, outcome);
}

async function hasBallotsInOpenFirstRound(
  { ballotBoxes }: CancelDeps,
  { id, state, round }: Session,
): Promise<boolean> {
  const box = await ballotBoxes.find(id, 1);
  return state === "open" && round === 1 && box !== undefined && box.cast > 0;
}

type CancelPageProps = { readonly session: Session; readonly form: FormState };

function showOutcome(pageContext: PageContext, props: CancelPageProps, outcome: CancelOutcome): Reply | Promise<Reply> {
  switch (outcome) {
    case "cancelled":
      return redirectToCancelled(props.session);
    case "counted":
    case "voted":
    case "again":
      return showRefusal(pageContext, props, outcome);
    case "not-begun":
      return htmlReply(pageContext, CancelSessionPage, { ...props, failure: "notBegun" }, 409);
    case "changed":
      return htmlReply(pageContext, CancelSessionPage, { ...props, failure: "changed" }, 409);
  }
}

const redirectToCancelled = ({ id }: Session): Reply => seeOther(`${routes.session(id)}?said=cancel`);

function showRefusal(
  pageContext: PageContext,
  props: CancelPageProps,
  why: CancelRestriction | "closed" | "counted",
): Promise<Reply> {
  const { closed, cancel } = sessionActionMessages[pageContext.language];
  const notices = { ...cancel.refused, closed, counted: { title: cancel.counted, next: cancel.countedNext } };
  return htmlReply(pageContext, SessionActionRefusedPage, { ...props, ...notices[why] }, 409);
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
