import type { Decision } from "../../../schemas/decision.ts";
import type { Actor } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Id, Instant } from "../../../schemas/primitives.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import * as providers from "../../adapters/providers.ts";
import { cancelIfNobodyLeft } from "../../decisions/end-decision.ts";
import { decisionOver } from "../../decisions/listed-nominations.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden, IllegalMove, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { answerStage, resumeAnswered } from "../../nominations/answer-stage.ts";
import { findEditable } from "../../nominations/find-nomination.ts";
import { reportFailure } from "../../platform/report-failure.ts";
import type { World } from "../../ports/deps.ts";
import { WithdrawNominationPage } from "./withdraw-nomination.page.tsx";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.nominations,
];

/** Says what withdrawing means, and does it on the POST. */
export const withdrawNomination =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params, method, frame }: SignedInVisit): Promise<Reply> => {
    const { nomination, seat } = await findEditable(world)(viewer, params["id"]);
    // Whoever wrote it for a cooperative discards a draft; what was sent in is the cooperative's.
    if (seat.role !== "officer" && nomination.state !== "draft") throw new Forbidden("officer");
    const there = `/nominations/${nomination.id}`;
    if (method === "GET") {
      if (nomination.state !== "closed") {
        const stands = isSigned(await decisionOver(world)(nomination)) ? "signed" : undefined;
        return show(WithdrawNominationPage({ frame, nomination, stands }), stands ? 409 : 200);
      }
      return nomination.ending === "withdrawn"
        ? seeOther(there)
        : show(WithdrawNominationPage({ frame, nomination, stands: "closed" }), 409);
    }
    const done = await withdrawDossier(world)(nomination.id, seat);
    switch (done.outcome) {
      case "withdrawn":
      case "already":
        return seeOther(`${there}?said=withdrawn`);
      case "closed":
      case "moving":
      case "signed":
        return show(
          WithdrawNominationPage({ frame, nomination: done.nomination, stands: done.outcome }),
          409,
        );
    }
  };

/**
 * What became of a withdrawal. `moving`: it is between two stages, and nobody's for a moment. `signed`: the
 * chairman was faster, and it is honoured.
 */
type Withdrawn = {
  readonly outcome: "withdrawn" | "already" | "closed" | "moving" | "signed";
  readonly nomination: Nomination;
};

/**
 * Takes a nomination back at any moment before it ends. A draft closes at once; one under way closes
 * in the same write that answers its open stage, so nobody can still act on it. A decision over it is
 * signed before or after, never at the same time: afterwards it cannot be taken back any more.
 */
export const withdrawDossier =
  (world: DepsFrom<typeof dependencies>) =>
  async (nominationId: Id, seat: PersonRole): Promise<Withdrawn> => {
    const nomination = await world.nominations.find(nominationId);
    if (!nomination) throw new NotFound("nomination");
    if (nomination.state === "closed") {
      // A withdrawal whose workflow was not told of it is told again.
      const last = await world.nominations.stage(nominationId, nomination.visit);
      if (last) await resumeAnswered(world)(last);
      return { outcome: nomination.ending === "withdrawn" ? "already" : "closed", nomination };
    }
    const actor = actorIn(seat);
    const at = world.clock.now();
    if (nomination.state === "draft") {
      const after = closedAsWithdrawn(nomination, at);
      const events = [
        { kind: "withdrawn", at, actor, facts: {} } as const,
        { ...closedEvent, at, actor },
      ];
      return {
        outcome: "withdrawn",
        nomination: await world.nominations.save({ before: nomination, after, events }),
      };
    }
    const stage = await world.nominations.stage(nominationId, nomination.visit);
    if (!stage) return { outcome: "moving", nomination };
    const answered = await takeBack(world, nomination, stage, actor);
    if (answered === "signed") return { outcome: "signed", nomination };
    if (answered.stage.answer?.outcome !== "withdrawn") {
      return { outcome: "moving", nomination: answered.nomination };
    }
    await world.links.void(nominationId, "withdrawn");
    if (nomination.decisionId !== undefined) {
      // A decision over this nomination alone has nothing left to sign; what fails here, the sweep does.
      await cancelIfNobodyLeft(world)(nomination.decisionId).catch((error: unknown) => {
        reportFailure(error, {
          metric: "FollowUpFailures",
          operation: "Cancel empty decision",
          recordId: nomination.decisionId,
        });
      });
    }
    return {
      outcome: answered.outcome === "recorded" ? "withdrawn" : "already",
      nomination: answered.nomination,
    };
  };

/** Answers the open stage with the withdrawal, unless the chairman signs a list with this nomination first. */
const takeBack = async (
  world: Pick<World, "clock" | "decisions" | "executions" | "nominations">,
  { id, visit }: Nomination,
  { stage }: StageRecord,
  actor: Actor,
): Promise<Awaited<ReturnType<ReturnType<typeof answerStage>>> | "signed"> => {
  try {
    return await answerStage(world)({
      nominationId: id,
      visit,
      actor,
      then: closedEvent,
      outcome: { outcome: "withdrawn" },
      event: { kind: "withdrawn", facts: { stage } },
      alter: (now) => {
        // The stage that was read may be over by now; its answer then decides, not this.
        if (now.visit !== visit) throw new StaleWrite("visit");
        return closedAsWithdrawn(now, world.clock.now());
      },
      listedIn: async (now) => {
        const decision = await decisionOver(world)(now);
        if (isSigned(decision)) throw new IllegalMove("signed");
        return decision;
      },
    });
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    return "signed";
  }
};

const isSigned = (decision: Decision | undefined): boolean =>
  decision !== undefined && decision.state !== "waiting";

const closedEvent = { kind: "closed", facts: { ending: "withdrawn", reason: "" } } as const;

/** A nomination that its own organisation took back: nobody holds it, nothing is due. */
const closedAsWithdrawn = (nomination: Nomination, at: Instant): Nomination => {
  const { holder: _holder, due: _due, ...rest } = nomination;
  return { ...rest, state: "closed", ending: "withdrawn", since: at, updatedAt: at };
};

export const handler = page({
  name: "withdraw-nomination",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, withdrawNomination),
});
