import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { ListedNomination, Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";

/**
 * Assigns a nomination to the decision and restarts its due date from today. A claim from an earlier attempt is written
 * again, because another decision may have taken the nomination since.
 */
export async function claimNomination(
  deps: Pick<Deps, "clock" | "nominations">,
  listed: ListedNomination,
  { id, actor }: { readonly id: Id; readonly actor: Actor },
): Promise<Nomination | undefined> {
  // The index may be stale, so read the nomination itself. A duplicate submission may be running concurrently.
  const [nomination, stage] = await Promise.all([
    deps.nominations.find(listed.id),
    deps.nominations.findStage(listed.id, listed.visit),
  ]);
  if (nomination?.state !== "in-stage" || nomination.visit !== listed.visit) return undefined;

  const isClaimedAlready = nomination.decisionId === id;
  const isTakenByAnother = !isClaimedAlready && nomination.decisionId !== listed.decisionId;
  if (isTakenByAnother || isBlocked(nomination)) return undefined;

  const at = deps.clock.now();
  const due = dueOfWait("decision", at);
  const keepsDeadline = isClaimedAlready && nomination.due === due;
  const extended = keepsDeadline ? nomination : extendDeadline(nomination, { to: due, at, reason: "decision-drafted" });

  try {
    return await saveEdit(deps, {
      before: nomination,
      after: { ...extended, decisionId: id, updatedAt: at },
      events: isClaimedAlready ? [] : [{ kind: "decision-drafted", at, actor, facts: { decision: id, due } }],
      ...(stage && !stage.answer && { stage }),
    });
  } catch (error) {
    if (!(error instanceof StaleWrite)) throw error;
    // A concurrent write won: either a duplicate submission, or another decision, which the list will show next time.
    const current = await deps.nominations.find(nomination.id);
    return current?.decisionId === id ? current : undefined;
  }
}
