import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { isListedIn } from "#functions/nominations/lifecycle/listing.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Actor, EventContent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { blocksDecision, findBlock } from "#schemas/rules/blocks.rules.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { isUnsigned } from "../external/signing.rules.ts";

/** A nomination event caused by a decision. `facts.decision` holds the decision's id. */
type DecisionEvent = EventContent<"decision-drafted" | "signed" | "decided" | "amended" | "revoked"> & { actor: Actor };

/**
 * Appends a decision's event to a nomination's history, at most once per event kind and decision. `alter` returns the
 * updated nomination, or undefined to skip the write.
 */
export function recordDecisionEvent(
  deps: Pick<Deps, "clock" | "nominations">,
  nominationId: Id,
  event: DecisionEvent,
  alter: (nomination: Nomination) => Nomination | undefined,
): Promise<void> {
  return retryOnConflict(async () => {
    const before = await deps.nominations.find(nominationId);
    const after = before && alter(before);
    if (!after || (await hasEvent(deps.nominations, before, event))) return;
    const at = deps.clock.now();
    await saveEdit(deps, {
      before,
      after: { ...after, updatedAt: at },
      events: [{ ...event, at }],
    });
  });
}

const hasEvent = async (
  { listEvents }: Deps["nominations"],
  nomination: Nomination,
  event: DecisionEvent,
): Promise<boolean> =>
  mayHaveEvent(nomination, [event.kind]) &&
  (await listEvents(nomination.id)).some(
    ({ kind, facts }) => kind === event.kind && facts.decision === event.facts.decision,
  );

/** Loads the decision that lists a nomination, unless that decision was cancelled. */
export async function findActiveDecision(
  { decisions }: Pick<Deps, "decisions">,
  { id, decisionId }: Nomination,
): Promise<Decision | undefined> {
  const decision = decisionId === undefined ? undefined : await decisions.find(decisionId);
  return decision && isListedIn(decision, id) ? decision : undefined;
}

/**
 * Loads the awardees of a decision whose nominations are currently frozen. Empty for an amendment, whose nominations
 * are all closed.
 */
export async function loadFrozenAwardees(
  { nominations }: Pick<Deps, "nominations">,
  { awardees, amends }: Decision,
): Promise<Awardee[]> {
  if (amends) return [];
  const found = await nominations.findMany(awardees.map(({ nominationId }) => nominationId));
  const frozen = new Set(found.filter(isFrozen).map(({ id }) => id));
  return awardees.filter(({ nominationId }) => frozen.has(nominationId));
}

export async function hasBlockedAwardee(
  { nominations }: Pick<Deps, "nominations">,
  decision: Decision,
): Promise<boolean> {
  if (decision.amends || !isUnsigned(decision)) return false;
  const found = await nominations.findMany(decision.awardees.map(({ nominationId }) => nominationId));
  return found.some((nomination) => blocksDecision(decision, findBlock(nomination)));
}

/**
 * Computes one digest over the nominations' audit chains at a point in time, from the hash of each chain's last event
 * up to `until`. It can be recomputed from the events at any time.
 */
export async function digestAuditChains(
  {
    nominations,
    hasher,
  }: {
    readonly nominations: Pick<Deps["nominations"], "listEvents">;
    readonly hasher: Deps["hasher"];
  },
  ids: readonly Id[],
  until: Instant,
): Promise<string> {
  const heads = await mapInBatches([...ids].sort(), async (id) => {
    const events = await nominations.listEvents(id);
    return [id, events.findLast(({ at }) => at <= until)?.hash ?? ""];
  });
  return hasher(canonicalJson(heads));
}
