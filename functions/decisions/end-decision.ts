import type { Cancellation, Decision } from "../../schemas/decision.ts";
import type { Id } from "../../schemas/primitives.ts";
import { NotFound } from "../platform/pure/errors.ts";
import { reportResumeFailure } from "../platform/report-failure.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";

/** `signed`: somebody was faster, and what is signed is issued. */
type Cancelled = "cancelled" | "already" | "signed";

/**
 * Ends a decision that nobody has signed: its links die, its workflow ends, its nominees are free for
 * another one, and a decision that it was to amend stands as before. Safe to repeat.
 */
export const endDecision =
  (world: Pick<World, "decisions" | "executions" | "links">) =>
  async (id: Id, cancellation: Cancellation): Promise<Cancelled> => {
    const { outcome, decision } = await recorded(world.decisions, id, cancellation);
    if (outcome === "signed") return outcome;
    await world.links.void(id, "cancelled");
    await resumeDecision(world)(decision);
    return outcome;
  };

const recorded = (
  decisions: World["decisions"],
  id: Id,
  cancelled: Cancellation,
): Promise<{ readonly outcome: Cancelled; readonly decision: Decision }> =>
  retryOnConflict(async () => {
    const decision = await decisions.find(id);
    if (!decision) throw new NotFound("decision");
    if (decision.state === "cancelled") return { outcome: "already", decision };
    if (decision.state !== "waiting") return { outcome: "signed", decision };
    const ended: Decision = { ...decision, state: "cancelled", cancelled };
    await decisions.saveTogether([ended, ...(await released(decisions, decision))]);
    return { outcome: "cancelled", decision: ended };
  });

/** The decision that was to be amended, free for another amendment. */
const released = async (
  { find }: World["decisions"],
  { id, amends }: Decision,
): Promise<Decision[]> => {
  const original = amends && (await find(amends.decisionId));
  if (original?.pending !== id) return [];
  const { pending: _pending, ...free } = original;
  return [free];
};

/**
 * Wakes the workflow of a decision that was approved or cancelled. What fails here heals by itself: an
 * approval stays unresumed until `Issue decision`, whose running proves the resumption, notes it and
 * the sweep repeats it until then; the workflow of a cancelled one ends when its clock runs out.
 */
export const resumeDecision =
  ({ executions }: Pick<World, "executions">) =>
  async ({ id, state, resumed, taskToken }: Decision): Promise<void> => {
    if (resumed || taskToken === undefined) return;
    if (state !== "approved" && state !== "cancelled") return;
    try {
      await executions.resume(taskToken, { outcome: state });
    } catch (error) {
      // What was recorded is safe; nothing is lost but time.
      reportResumeFailure(error, id);
    }
  };

/**
 * Cancels a decision that waits for its signature when every nomination on its list has ended, so that
 * nobody is reminded of signing nothing. A decision that amends another concerns ended ones always.
 */
export const cancelIfNobodyLeft =
  (world: Pick<World, "clock" | "decisions" | "executions" | "links" | "nominations">) =>
  async (id: Id): Promise<boolean> => {
    const decision = await world.decisions.find(id);
    if (!decision || !(await nobodyLeft(world, decision))) return false;
    const at = world.clock.now();
    const cancellation = { at, why: "nobody-left", by: { kind: "system" } } as const;
    return (await endDecision(world)(id, cancellation)) === "cancelled";
  };

const nobodyLeft = async (
  { nominations }: Pick<World, "nominations">,
  { state, amends, awardees }: Decision,
): Promise<boolean> => {
  if (state !== "waiting" || amends) return false;
  const found = await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
  return found.every((nomination) => nomination.state === "closed");
};
