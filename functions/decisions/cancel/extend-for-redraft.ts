import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { isBlocked } from "#schemas/rules/blocks.rules.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { awaitsSignedCopy, findStepStart } from "#schemas/values/wait.ts";
import { extendedDueDate } from "#schemas/values/working-days.ts";

type ExtendDeps = Pick<Deps, "nominations">;

/** Gives the desk time to draft a cancelled decision again, however late its signer was. Idempotent. */
export async function extendForRedraft(deps: ExtendDeps, { id, amends, awardees, cancelled }: Decision): Promise<void> {
  if (!cancelled || amends) return;

  // If some are left out, the others go straight into a new draft.
  const waitingIds = cancelled.leftOut ?? awardees.map(({ nominationId }) => nominationId);
  await mapInBatches(waitingIds, (nominationId) =>
    retryOnConflict(() => extendNomination(deps, nominationId, id, cancelled.at)),
  );
}

async function extendNomination(deps: ExtendDeps, id: Id, decisionId: Id, at: Instant): Promise<void> {
  const before = await deps.nominations.find(id);
  if (before?.state !== "in-stage" || before.decisionId !== decisionId || isExtendedAt(before, at)) return;
  const stage = await deps.nominations.findStage(id, before.visit);
  if (stage?.kind !== "signature" || stage.answer) return;

  // The end of a block gives time of its own.
  const due = isBlocked(before) ? stage.due : extendedDueDate(stage, at);
  const hasSigningState = before.wait?.passedOn !== undefined || awaitsSignedCopy(before.wait);
  if (due === stage.due && !hasSigningState) return;

  const after = extendDeadline(before, { at, to: due, reason: "draft-cancelled" });
  await saveEdit(deps, { before, after, events: [], stage });
}

function isExtendedAt({ wait }: Nomination, at: Instant): boolean {
  const start = findStepStart(wait);
  return start?.reason === "draft-cancelled" && start.at === at;
}
