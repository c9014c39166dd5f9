import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { deriveRedraftId, redraftWithoutBlocked, type RedraftDeps } from "../cancel/redraft-decision.ts";
import { loadNominationsAwaitingDraft } from "./awaiting-draft.ts";
import { draftDecisionForGroup } from "./draft-group.ts";

/**
 * Drafts the decision for which the desk claimed a council's winner, if that request died before saving it. The
 * nomination's history names the cancelled decision that the new one replaces, which has the vote.
 */
export async function finishAbandonedDraft(deps: RedraftDeps, nomination: ListedNomination): Promise<void> {
  const { decisionId: id, seasonId, award } = nomination;
  if (id === undefined || (await deps.decisions.find(id))) return;

  const claims = (await deps.nominations.listEvents(nomination.id)).filter(({ kind }) => kind === "decision-drafted");
  const actor = claims.at(-1)?.actor;
  // The session's workflow retries its own claims.
  if (actor?.kind !== "person") return;

  const claimedIds = claims.flatMap(({ facts }) => facts.decision ?? []);
  const replaced = await findLastSaved(deps, claimedIds);
  if (replaced && deriveRedraftId(deps, replaced) === id) {
    await redraftWithoutBlocked(deps, replaced, actor);
    return;
  }

  const after = await findPageCursor(deps, nomination);
  await draftDecisionForGroup(deps, { id, seasonId, award, actor, before: replaced?.id, after });
}

async function findLastSaved(
  { decisions }: Pick<Deps, "decisions">,
  ids: readonly Id[],
): Promise<Decision | undefined> {
  const found = await Promise.all(ids.map((id) => decisions.find(id)));
  return found.findLast((decision) => decision !== undefined);
}

/** A decision covers one page of the desk's list. */
async function findPageCursor(
  deps: RedraftDeps,
  claimed: ListedNomination,
  cursor?: string,
): Promise<string | undefined> {
  const { items, next } = await loadNominationsAwaitingDraft(deps, claimed.seasonId, cursor, claimed.decisionId);
  const isOnPage = items.some(({ nomination }) => nomination.id === claimed.id);
  return isOnPage || next === undefined ? cursor : findPageCursor(deps, claimed, next);
}
