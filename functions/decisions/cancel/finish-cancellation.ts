import type { Id } from "#schemas/primitives.ts";
import { deliverDecisionState } from "../record/end-decision.ts";
import { type RedraftDeps, redraftWithoutBlocked } from "./redraft-decision.ts";

/** Voids a cancelled decision's links and ends its workflow. If the desk asked for a new draft, it draws that up. */
export async function finishCancellation(deps: RedraftDeps, id: Id): Promise<void> {
  const decision = await deps.decisions.find(id);
  if (!decision?.cancelled) return;

  await deps.links.revoke(id, "cancelled");
  await deliverDecisionState(deps, decision);
  if (decision.cancelled.leftOut) await redraftWithoutBlocked(deps, decision, decision.cancelled.by);
}
