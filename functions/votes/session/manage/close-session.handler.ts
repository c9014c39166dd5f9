import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadPendingBallots } from "../../turnout/pending-ballots.ts";
import { loadManagedSession } from "../find-session.ts";
import { changeClosingTime } from "../update-session.ts";
import { sessionActionMessages } from "./session-actions.messages.ts";
import { CloseSessionPage, SessionActionRefusedPage } from "./session-actions.page.tsx";
import { tryWakeSession } from "./wake-session.ts";

type ActionRequest = Pick<SignedInRequest<{ id: string }>, "method" | "params" | "pageContext" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.nominations,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/** Handles closing a session early, which is allowed only if the outstanding ballots cannot affect the result. */
export async function closeSessionRoute(
  deps: DepsFrom<typeof dependencies>,
  { method, params, pageContext, viewer }: ActionRequest,
): Promise<Reply> {
  const session = await loadManagedSession(deps, viewer, params.id);
  const { closed, close } = sessionActionMessages[pageContext.language];
  const showRefusal = (title: string, next: string) =>
    htmlReply(pageContext, SessionActionRefusedPage, { session, title, next }, 409);
  const closedPath = `${routes.session(session.id)}?said=close`;

  // The count may be quicker than the second request of a double click.
  const isRepeat = method === "POST" && session.state !== "cancelled" && session.closedEarly?.round === session.round;
  if (session.state !== "open") return isRepeat ? seeOther(closedPath) : showRefusal(closed.title, closed.next);

  if (method === "GET") {
    const { voters, canCloseEarly } = await loadPendingBallots(deps, session);
    return canCloseEarly
      ? htmlReply(pageContext, CloseSessionPage, { session, missing: voters.length })
      : showRefusal(close.no, close.noNext);
  }

  switch (await closeEarly(deps, session, viewer.person.id)) {
    case "closed":
      return seeOther(closedPath);
    case "may-matter":
      return showRefusal(close.no, close.noNext);
    case "counted":
      return showRefusal(closed.title, closed.next);
  }
}

/** `closed`: closed now or earlier. `may-matter`: still open, because an outstanding ballot could affect the result. */
type CloseEarlyOutcome = "closed" | "counted" | "may-matter";

/**
 * Closes the current round early if the outstanding ballots cannot affect the result, which is decided without
 * decrypting any. Then resumes the workflow, which counts.
 */
async function closeEarly(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "executions" | "nominations" | "seating" | "sessions">,
  session: Session,
  by: string,
): Promise<CloseEarlyOutcome> {
  if (session.state !== "open") return "counted";
  const { round } = session;
  if (session.closedEarly?.round === round) {
    await tryWakeSession(deps, session);
    return "closed";
  }
  if (!(await loadPendingBallots(deps, session)).canCloseEarly) return "may-matter";
  const at = deps.clock.now();
  const closed = await changeClosingTime(deps, session, at, (latest) => ({
    ...latest,
    closedEarly: { by, at, round, from: latest.closesAt },
  }));
  if (!closed) return "counted";

  await tryWakeSession(deps, closed);
  return "closed";
}

export const handler = page({
  name: "close-session",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, closeSessionRoute),
});
