import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { applyAmendmentsToLines, type CurrentAwardeeLine } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { isRestoredAmendment, selectLaterAmendments } from "../archive/legal-status.rules.ts";
import { toRelatedDecision } from "../verify/published-facts.rules.ts";
import type { FollowingAmendment } from "./awardee-list.page.tsx";

/** What has become of the awardees of an issued correction or change. */
type LaterActs = {
  readonly followedBy: readonly FollowingAmendment[];
  readonly lines: readonly CurrentAwardeeLine[];
};

/** Undefined for any other decision. Nothing can follow a revocation. */
export async function loadLaterActs(
  { decisions }: Pick<Deps, "decisions">,
  { id, amends, awardees, file }: Decision,
): Promise<LaterActs | undefined> {
  if (!amends || amends.act === "revoke" || !file) return undefined;
  const original = await decisions.find(amends.decisionId);
  const own = original?.amendedBy?.find(({ by }) => by === id);
  if (!original || !own) return undefined;

  const later = selectLaterAmendments(own, original.amendedBy ?? []);
  const ids = awardees.map(({ nominationId }) => nominationId);
  return {
    followedBy: later.map((amendment) => ({
      ...toRelatedDecision(amendment),
      id: amendment.by,
      // A restored amendment has only its public page.
      ...(!isRestoredAmendment(original, amendment.by) && { path: routes.decision(amendment.by) }),
    })),
    lines: applyAmendmentsToLines(ids, amends.lines, [own, ...later]),
  };
}
