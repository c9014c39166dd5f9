import type { Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { reportResumeFailure } from "../../platform/report-failure.ts";
import type { World } from "../../ports/deps.ts";
import { moveClosing } from "../alter-session.ts";
import { findRunSession } from "../find-session.ts";
import { pendingOf } from "../pending-ballots.ts";
import { CloseSessionPage, SessionActRefused } from "./session-acts.page.tsx";
import { sessionActWords } from "./session-acts.messages.ts";

type ActVisit = Pick<SignedInVisit, "method" | "params" | "frame" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.nominations,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/** Closes a session before its time, if no ballot that is missing can matter. */
export const closeSession =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ method, params, frame, viewer }: ActVisit): Promise<Reply> => {
    const session = await findRunSession(world)(viewer, params["id"]);
    const { closed, close } = sessionActWords[frame.language];
    const refused = (title: string, next: string) =>
      show(SessionActRefused({ frame, session, title, next }), 409);
    if (session.state !== "open") return refused(closed.title, closed.next);
    if (method === "GET") {
      const { voters, idle } = await pendingOf(world)(session);
      return idle
        ? show(CloseSessionPage({ frame, session, missing: voters.length }))
        : refused(close.no, close.noNext);
    }
    switch (await closeEarly(world)(session, viewer.person.id)) {
      case "closed":
        return seeOther(`/sessions/${session.id}?said=close`);
      case "may-matter":
        return refused(close.no, close.noNext);
      case "counted":
        return refused(closed.title, closed.next);
    }
  };

/** Closed now or before; or still open, because somebody's ballot may matter. */
type ClosedEarly = "closed" | "counted" | "may-matter";

/**
 * Closes the round that is open before its time when no ballot that is missing can matter, which is
 * judged without opening one. The workflow then counts.
 */
const closeEarly =
  (
    world: Pick<
      World,
      "ballotBoxes" | "clock" | "executions" | "nominations" | "seating" | "sessions"
    >,
  ) =>
  async (session: Session, by: string): Promise<ClosedEarly> => {
    if (session.state !== "open") return "counted";
    const { round } = session;
    if (session.closedEarly?.round === round) return resumed(world, session);
    if (!(await pendingOf(world)(session)).idle) return "may-matter";
    const at = world.clock.now();
    const closed = await moveClosing(world)(session, at, (latest) => ({
      ...latest,
      closedEarly: { by, at, round, from: latest.closesAt },
    }));
    return closed ? resumed(world, closed) : "counted";
  };

const resumed = async (
  { executions }: Pick<World, "executions">,
  { id, taskToken }: Session,
): Promise<"closed"> => {
  try {
    if (taskToken !== undefined) await executions.resume(taskToken, { outcome: "closed-early" });
  } catch (error) {
    // A repeat resumes it, and so does the closing time that was set at first.
    reportResumeFailure(error, id);
  }
  return "closed";
};

export const handler = page({
  name: "close-session",
  for: "signed-in",
  ahead: ({ params }) => providers.sessions.get().find(params["id"] ?? ""),
  run: inject(dependencies, closeSession),
});
