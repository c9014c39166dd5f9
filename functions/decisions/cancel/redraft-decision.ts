import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Id } from "#schemas/primitives.ts";
import { selectBlocked } from "../concerns/awardee-concerns.rules.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { claimNomination } from "../draft/claim-nomination.ts";
import { startDecision } from "../draft/start-decision.ts";
import { cancelUnsignedDecision } from "../record/end-decision.ts";
import { loadDecision } from "../record/find-decision.ts";
import { loadEligibleSigners } from "../sign/ask-signer.ts";

export type RedraftDeps = Pick<
  Deps,
  "clock" | "decisions" | "executions" | "hasher" | "links" | "nominations" | "registry"
>;

/**
 * Cancels a draft and drafts it again without the names that block its signature. Returns the new draft's id, or
 * undefined if the draft was approved first, or nobody or everybody is blocked. Idempotent: the cancellation stores who
 * is left out, and the new id derives from the old.
 */
export async function redraftWithoutBlocked(deps: RedraftDeps, read: Decision, actor: Actor): Promise<Id | undefined> {
  if (read.state === "waiting" && !read.amends) await cancelIfPartlyBlocked(deps, read, actor);
  const decision = await loadDecision(deps, read.id);
  const { cancelled, seasonId, award, sessionId, tallyDigest } = decision;
  if (!cancelled?.leftOut) return undefined;
  const id = deriveRedraftId(deps, decision);
  const awardees = (await deps.decisions.find(id))?.awardees ?? (await claimOthers(deps, decision, { id, actor }));
  if (awardees.length === 0) return undefined;
  const vote = { ...(sessionId !== undefined && { sessionId }), ...(tallyDigest !== undefined && { tallyDigest }) };
  const leftOut = [...(decision.leftOut ?? []), ...cancelled.leftOut];
  await startDecision(deps, { id, seasonId, award, awardees, leftOut, ...vote });
  return id;
}

export function deriveRedraftId({ hasher }: Pick<Deps, "hasher">, cancelled: Decision): Id {
  return `d-${hasher(`${cancelled.id} redrafted`).slice(0, 16)}`;
}

async function cancelIfPartlyBlocked(deps: RedraftDeps, decision: Decision, by: Actor): Promise<void> {
  const { conflicting } = await loadEligibleSigners(deps, decision);
  const listed = await loadAwardeeConcerns(deps, decision, { conflicting, isRefreshed: true });
  const leftOut = selectBlocked(listed).map(({ awardee }) => awardee.nominationId);
  if (leftOut.length === 0 || leftOut.length === listed.length) return;
  await cancelUnsignedDecision(deps, decision.id, { at: deps.clock.now(), why: "blocked", leftOut, by });
}

/** The entries are those of the cancelled draft, so they keep the desk's edits. */
async function claimOthers(deps: RedraftDeps, decision: Decision, next: { readonly id: Id; readonly actor: Actor }) {
  const ids = decision.awardees.map(({ nominationId }) => nominationId);
  const free = (await deps.nominations.findMany(ids)).filter(
    ({ id, decisionId = decision.id }) =>
      !decision.cancelled?.leftOut?.includes(id) && [decision.id, next.id].includes(decisionId),
  );
  const claimed = await mapInBatches(free, (nomination) => claimNomination(deps, nomination, next));
  const claimedIds = new Set(claimed.map((nomination) => nomination?.id));
  return decision.awardees.filter(({ nominationId }) => claimedIds.has(nominationId));
}
