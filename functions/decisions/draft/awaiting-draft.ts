import { hasCouncilVote } from "#functions/nominations/stages/routes.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { findDrafter } from "./drafting-work.rules.ts";

/**
 * A nomination awaiting a decision. For a council-voted nomination, `before` is the earlier decision that was cancelled
 * or left it out.
 */
export type NominationAwaitingDraft = {
  readonly nomination: ListedNomination;
  readonly before: Decision | undefined;
};

/** Number of nominations scanned for one page. */
const scanLimit = 200;

/**
 * Loads one page of a season's nominations that still need a decision drafted. Council-voted nominations get theirs
 * from the session and appear only if it was cancelled or left them out. A claim is ignored if its decision was
 * cancelled, was not saved in time or omits the nomination. Nominations claimed by the decision `ownDecisionId` are
 * included, so that a retry finds them.
 */
export async function loadNominationsAwaitingDraft(
  { clock, nominations, decisions }: Pick<Deps, "clock" | "decisions" | "nominations">,
  seasonId: string,
  cursor?: string,
  ownDecisionId?: Id,
): Promise<Page<NominationAwaitingDraft>> {
  const paging = { limit: scanLimit, cursor };
  const { items: found, ...rest } = await nominations.listByStage(seasonId, "decision", paging);
  const ids = new Set(found.flatMap(({ decisionId }) => decisionId ?? []));
  const claimingDecisions = await Promise.all([...ids].filter((id) => id !== ownDecisionId).map(decisions.find));
  const claims = new Map(claimingDecisions.flatMap((claim) => (claim ? [[claim.id, claim] as const] : [])));
  const items = found.flatMap((nomination) => {
    const claim = claims.get(nomination.decisionId ?? "");
    const isOwn = ownDecisionId !== undefined && nomination.decisionId === ownDecisionId;
    if (!isOwn && findDrafter(nomination, claim, clock.now()) !== "desk") return [];
    const voted = hasCouncilVote(nomination.route);
    return [{ nomination, before: voted ? claim : undefined }];
  });
  return { items, ...rest };
}
