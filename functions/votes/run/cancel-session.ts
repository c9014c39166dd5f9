import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Prose } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import type { Cancellation } from "../../../schemas/session-acts.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { reportResumeFailure } from "../../platform/report-failure.ts";
import type { World } from "../../ports/deps.ts";
import { endCancelled } from "../alter-session.ts";
import { findRunSession } from "../find-session.ts";
import { votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import { CancelSessionPage, SessionActRefused } from "./session-acts.page.tsx";
import { sessionActWords } from "./session-acts.messages.ts";

type ActVisit = Pick<SignedInVisit, "method" | "params" | "form" | "frame" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.registry,
  providers.sessions,
];

/** Ends a session without a count: its reason on GET, the act on POST. */
export const cancelSessionRoute =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ method, params, form, frame, viewer }: ActVisit): Promise<Reply> => {
    const session = await findRunSession(world)(viewer, params["id"]);
    const { closed, cancel } = sessionActWords[frame.language];
    const there = `/sessions/${session.id}?said=cancel`;
    if (session.state === "cancelled" && method === "GET") return seeOther(there);
    if (session.state !== "open" && session.state !== "cancelled") {
      return show(SessionActRefused({ frame, session, ...closed }), 409);
    }
    const votes = votersOf(asHeld(session), 1).some(
      ({ personId }) => personId === viewer.person.id,
    );
    const box = await world.ballotBoxes.find(session.id, 1);
    // Nobody ends a session for fear of its result: not who votes in it, nor anybody a second time.
    const bound = votes ? "voted" : session.cancelledBefore ? "again" : undefined;
    const refused = (why: "voted" | "again") =>
      show(SessionActRefused({ frame, session, ...cancel.refused[why] }), 409);
    if (bound && session.state === "open" && session.round === 1 && box && box.cast > 0)
      return refused(bound);
    if (method === "GET" && session.round === 1) return show(CancelSessionPage({ frame, session }));
    const counted = { title: cancel.counted, next: cancel.countedNext };
    if (method === "GET") return show(SessionActRefused({ frame, session, ...counted }), 409);

    const typed = Prose.parse(form.get("reason") ?? "");
    const problem =
      typed === "" ? "missing" : typed.length > sessionRules.longestWhy ? "long" : undefined;
    if (problem !== undefined && session.state === "open") {
      return show(CancelSessionPage({ frame, session, typed, problem }), 422);
    }
    const outcome = await cancelSession(world)(session, { by: viewer.person.id, bound }, typed);
    switch (outcome) {
      case "cancelled":
        return seeOther(there);
      case "counted":
        return show(SessionActRefused({ frame, session, ...counted }), 409);
      case "voted":
      case "again":
        return refused(outcome);
      case "not-begun":
        return show(CancelSessionPage({ frame, session, typed, stands: "notBegun" }), 409);
      case "changed":
        return show(CancelSessionPage({ frame, session, typed, stands: "changed" }), 409);
    }
  };

/**
 * Cancelled now or before; counted already; not begun yet, a moment after the opening; or a ballot lies in
 * the box, and whoever votes too may not end the session over it, nor anybody `again`.
 */
type Cancelled = "cancelled" | "counted" | "voted" | "again" | "not-begun" | "changed";

/**
 * Ends a session of one round without a count. The box decides between this and a count that begins
 * at the same second; the reason is kept first, so that whoever goes on after a crash knows it. What
 * was counted is never cancelled: a second round goes on. The workflow tells the members.
 */
const cancelSession =
  (world: Pick<World, "ballotBoxes" | "clock" | "executions" | "sessions">) =>
  async (
    session: Session,
    { by, bound }: { readonly by: string; readonly bound: "voted" | "again" | undefined },
    reason: string,
  ): Promise<Cancelled> => {
    if (session.state === "cancelled") return ended(world, session);
    if (session.state !== "open" || session.round > 1) return "counted";
    const before = await world.ballotBoxes.find(session.id, 1);
    if (!before) return "not-begun";
    const { cast } = before;
    const intended = await intend(world, session, { by, reason, ...(cast > 0 && { cast }) });
    if (!intended) return "changed";
    const box = await world.ballotBoxes.cancel(session.id, 1, bound !== undefined || cast === 0);
    if (box.state === "open") return bound ?? "changed";
    if (box.state !== "cancelled") return "counted";
    return ended(world, await endCancelled(world)(intended));
  };

const intend = async (
  { sessions, clock }: Pick<World, "clock" | "sessions">,
  session: Session,
  why: Omit<Cancellation, "at">,
): Promise<Session | undefined> => {
  try {
    return await sessions.save({ ...session, cancelled: { ...why, at: clock.now() } });
  } catch (error) {
    if (error instanceof StaleWrite) return undefined;
    throw error;
  }
};

const ended = async (
  { executions }: Pick<World, "executions">,
  { id, taskToken }: Session,
): Promise<"cancelled"> => {
  try {
    if (taskToken !== undefined) await executions.resume(taskToken, { outcome: "cancelled" });
  } catch (error) {
    // The end is recorded; the sweep lets the workflow go on.
    reportResumeFailure(error, id);
  }
  return "cancelled";
};

export const handler = page({
  name: "cancel-session",
  for: "signed-in",
  ahead: ({ params }) => providers.sessions.get().find(params["id"] ?? ""),
  run: inject(dependencies, cancelSessionRoute),
});
