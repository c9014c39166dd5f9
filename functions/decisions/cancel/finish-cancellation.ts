import type { Id } from "#schemas/primitives.ts";
import { deliverDecisionState } from "../record/end-decision.ts";
import { extendForRedraft } from "./extend-for-redraft.ts";
import { type RedraftDeps, redraftWithoutBlocked } from "./redraft-decision.ts";

/**
 * Voids a cancelled decision's links, gives the desk its time and ends the workflow. If the desk asked for a new draft,
 * it draws that up.
 */
export async function finishCancellation(deps: RedraftDeps, id: Id): Promise<void> {
  const decision = await deps.decisions.find(id);
  if (!decision?.cancelled) return;

  await deps.links.revoke(id, "cancelled");
  await extendForRedraft(deps, decision);
  await deliverDecisionState(deps, decision);
  if (decision.cancelled.leftOut) await redraftWithoutBlocked(deps, decision, decision.cancelled.by);
}
