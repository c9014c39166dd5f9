import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { Instant } from "../../../schemas/primitives.ts";
import type { Session, SessionHead } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { after, dayOf, secondsBetween } from "../../../schemas/values/dates.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { reportResumeFailure } from "../../platform/report-failure.ts";
import type { World } from "../../ports/deps.ts";
import { moveClosing } from "../alter-session.ts";
import { findRunSession } from "../find-session.ts";
import { closingTime } from "../open/session-form.rules.ts";
import { ExtendSessionPage, SessionActRefused } from "./session-acts.page.tsx";
import { sessionActWords } from "./session-acts.messages.ts";

type ActVisit = Pick<SignedInVisit, "method" | "params" | "form" | "frame" | "viewer">;

const usualDays = 2;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.executions,
  providers.registry,
  providers.sessions,
];

/** Gives a session more time: typed on GET, done on POST, once however often the form is sent. */
export const extendSessionRoute =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ method, params, form, frame, viewer }: ActVisit): Promise<Reply> => {
    const session = await findRunSession(world)(viewer, params["id"]);
    const { closesAt: from } = session;
    const refused = () =>
      show(SessionActRefused({ frame, session, ...sessionActWords[frame.language].closed }), 409);
    if (session.state !== "open") return refused();
    if (method === "GET") {
      const typed = { date: dayOf(after(from, usualDays * 86_400)), time: "17:00" };
      return show(ExtendSessionPage({ frame, session, typed, from }));
    }
    const typed = { date: form.get("date") ?? "", time: form.get("time") ?? "" };
    const shown = Instant.safeParse(form.get("from")).data ?? from;
    const read = readExtension(typed, shown, session);
    if (read.outcome === "incomplete") {
      const { problem } = read;
      return show(ExtendSessionPage({ frame, session, typed, from, problem }), 422);
    }
    switch (await extendSession(world)(session, viewer.person.id, shown, read.to)) {
      case "extended":
        return seeOther(`/sessions/${session.id}?said=extend`);
      case "changed":
        return show(ExtendSessionPage({ frame, session, typed, from, changed: true }), 409);
      case "counted":
        return refused();
    }
  };

/** A new closing that can be set, or what is wrong with what was typed. */
type ReadExtension =
  | { readonly outcome: "complete"; readonly to: Instant }
  | {
      readonly outcome: "incomplete";
      readonly problem: "date-unreadable" | "not-later" | "too-late";
    };

/** Reads a typed day and time; `from` is the closing that the form showed. */
const readExtension = (
  { date, time }: { readonly date: string; readonly time: string },
  from: Instant,
  { opensAt }: Pick<SessionHead, "opensAt">,
): ReadExtension => {
  const to = closingTime(date, time);
  if (to === undefined) return { outcome: "incomplete", problem: "date-unreadable" };
  if (to <= from) return { outcome: "incomplete", problem: "not-later" };
  return to > after(opensAt, sessionRules.longest)
    ? { outcome: "incomplete", problem: "too-late" }
    : { outcome: "complete", to };
};

/** Extended now or by the same form before; counted already; or changed by somebody else. */
type Extended = "extended" | "counted" | "changed";

/**
 * Gives the round that is open more time; `from` is the closing that the form showed. The workflow
 * waits anew and tells the voters; should it not hear of this, it finds the box open at the old time.
 */
const extendSession =
  (world: Pick<World, "ballotBoxes" | "clock" | "executions" | "sessions">) =>
  async (session: Session, by: string, from: Instant, to: Instant): Promise<Extended> => {
    if (session.state !== "open") return "counted";
    if (session.closesAt === to) return resumed(world, session);
    if (session.closesAt !== from) return "changed";
    const { round } = session;
    const extended = await moveClosing(world)(session, to, (latest) =>
      latest.closesAt === to
        ? latest
        : {
            ...latest,
            extensions: [
              ...(latest.extensions ?? []),
              { by, at: world.clock.now(), round, from, to },
            ],
          },
    );
    return extended ? resumed(world, extended) : "counted";
  };

const resumed = async (
  { executions, clock }: Pick<World, "clock" | "executions">,
  { id, taskToken, closesAt }: Session,
): Promise<"extended"> => {
  try {
    if (taskToken !== undefined) {
      const secondsToAnswer = secondsBetween(clock.now(), closesAt);
      await executions.resume(taskToken, { outcome: "extended", secondsToAnswer });
    }
  } catch (error) {
    // The box stays open until the new time, and the workflow finds it so.
    reportResumeFailure(error, id);
  }
  return "extended";
};

export const handler = page({
  name: "extend-session",
  for: "signed-in",
  ahead: ({ params }) => providers.sessions.get().find(params["id"] ?? ""),
  run: inject(dependencies, extendSessionRoute),
});
