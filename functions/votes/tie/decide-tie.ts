import type { Id } from "../../../schemas/primitives.ts";
import type { ChairDecision } from "../../../schemas/session-acts.ts";
import type { Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { reportResumeFailure } from "../../platform/report-failure.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { World } from "../../ports/deps.ts";
import { lastTie } from "../results.rules.ts";
import { poolsOf } from "../../../schemas/rules/rounds.rules.ts";
import { goneFrom } from "../session-nominations.ts";
import { readChairChoice, type ChairPaper } from "./chair.rules.ts";
import { DecideTiePage, TieDecidedPage } from "./decide-tie.page.tsx";

type LinkVisit = Pick<Visit, "method" | "form" | "frame"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** The chair's page for a tie: shown on GET, decided on POST, once. */
export const decideTie =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, method, token, form }: LinkVisit): Promise<Reply> => {
    const followed = await followLink(world)(token, "chair");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { subjectId, personId } = followed.link;
    const session = await world.sessions.find(subjectId);
    if (!session) throw new NotFound("session");
    const posted = method === "POST";
    const over = session.chairDecision ?? session.chairWait?.lapsed;
    if (session.state !== "tied" || over !== undefined) {
      return show(TieDecidedPage({ frame, session, again: posted }), posted ? 409 : 200);
    }
    const paper = await chairPaper(world, session);
    const typed = { chosen: form.getAll("chosen"), reason: form.get("reason") ?? "" };
    if (!posted) return show(DecideTiePage({ frame, session, paper, typed, errors: [] }));
    const read = readChairChoice(paper, typed);
    if (read.outcome === "incomplete") {
      return show(DecideTiePage({ frame, session, paper, typed, errors: read.errors }), 422);
    }
    const { chosen, reason } = read;
    const name = (await world.registry.person(personId))?.name ?? personId;
    const settled = await settleTie(world)(session.id, { by: personId, name, reason, chosen });
    return settled.outcome === "settled"
      ? seeOther(pathOf(frame))
      : show(TieDecidedPage({ frame, session: settled.session, again: true }), 409);
  };

/** Those who withdrew since the count need no place, and those who are frozen can have none now. */
const chairPaper = async (
  world: Pick<World, "nominations">,
  session: Session,
): Promise<ChairPaper> => {
  const tie = lastTie(session);
  const { gone, frozen } = await goneFrom(world)(session, session.round);
  const offered = (tie?.tied ?? [])
    .map(({ nominationId }) => nominationId)
    .filter((id) => !gone.has(id) && !frozen.has(id));
  const pools = poolsOf(session, session.round + 1).map((pool) => {
    const nominationIds = offered.filter((id) => pool.nominationIds.includes(id));
    return {
      nominationIds,
      places: Math.min(pool.places, nominationIds.length),
    };
  });
  return {
    offered,
    places: pools.reduce((sum, { places }) => sum + places, 0),
    pools,
  };
};

/** Recorded now, decided before, or no longer the chair's to decide. */
type Settled = {
  readonly outcome: "settled" | "already" | "over";
  readonly session: Session;
};

/**
 * Records what the chair decided and lets the workflow go on. The first decision stands; one that
 * comes when the wait was given up changes nothing. What fails after recording is healed by the sweep.
 */
const settleTie =
  (world: Pick<World, "clock" | "executions" | "sessions">) =>
  async (sessionId: Id, decision: Omit<ChairDecision, "at">): Promise<Settled> => {
    const settled = await recorded(world, sessionId, decision);
    const { state, taskToken, chairDecision } = settled.session;
    if (state === "tied" && chairDecision && taskToken !== undefined) {
      try {
        await world.executions.resume(taskToken, { outcome: "settled" });
      } catch (error) {
        // The decision is safe; the scheduled sweep resumes the workflow.
        reportResumeFailure(error, sessionId);
      }
    }
    return settled;
  };

const recorded = (
  { sessions, clock }: Pick<World, "clock" | "sessions">,
  sessionId: Id,
  decision: Omit<ChairDecision, "at">,
): Promise<Settled> =>
  retryOnConflict(async () => {
    const session = await sessions.find(sessionId);
    if (!session) throw new NotFound("session");
    if (session.chairDecision) return { outcome: "already", session };
    if (session.state !== "tied" || session.chairWait?.lapsed !== undefined) {
      return { outcome: "over", session };
    }
    const chairDecision = { ...decision, at: clock.now() };
    return { outcome: "settled", session: await sessions.save({ ...session, chairDecision }) };
  });

export const handler = page({
  name: "decide-tie",
  for: "link",
  run: inject(dependencies, decideTie),
});
