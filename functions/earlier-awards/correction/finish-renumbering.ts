import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { type FinishDeps, finishPaper, startSweepBudget } from "#functions/submissions/finish-issue.ts";
import { findConfirmerSeat } from "#functions/who-may-act/earlier-awards/confirmer.rules.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Judge } from "#schemas/rules/registry/own-case.rules.ts";
import { confirmOthersOfAnswer, type Unfinished } from "../confirm-together.ts";
import { findRecordedDuplicate, loadUnitScopes } from "../load-entries.ts";
import { confirmation, recordMove, type RecordDeps } from "../record-move.ts";
import { isPartlyConfirmed } from "./confirm-correction.ts";

/** For the sweep: finishes a paper, and a confirmed correction of its number that has not reached every line. */
export async function finishCorrectedPaper(deps: RecordDeps & FinishDeps, id: Id): Promise<void> {
  const deadline = startSweepBudget(deps);
  const { kind, renumbered } = (await deps.submissions.find(id)) ?? {};
  const person = kind === "decision" && renumbered && (await deps.registry.findPerson(renumbered.confirmed.by.id));
  if (person) {
    const confirmer = await loadJudge(deps, { person });
    for (const entry of await deps.earlierAwards.listRenumberings(id)) {
      let left = await finishCorrection(deps, confirmer, entry.id);
      while (left) {
        if (deps.clock.now() > deadline) throw new Error(`Correction ${entry.id} has lines left for the next sweep`);
        left = await finishCorrection(deps, confirmer, entry.id, left.lastLine);
      }
    }
  }
  await finishPaper(deps, id, deadline);
}

/**
 * Confirms the lines of a correction whose decision has its new number already. Some may be left for another call. A
 * correction that its confirmer can no longer confirm stays somebody else's task.
 */
export function finishCorrection(
  deps: RecordDeps,
  viewer: Judge,
  entryId: Id,
  resumedBelow?: number,
): Promise<Unfinished | undefined> {
  return retryOnConflict(async () => {
    const entry = await deps.earlierAwards.find(entryId);
    if (!entry || !(await isPartlyConfirmed(deps, entry))) return undefined;

    const scope = (await loadUnitScopes(deps, [entry])).get(entry.organisationId);
    const seat = scope && findConfirmerSeat(viewer, scope, entry);
    if (!seat || (await findRecordedDuplicate(deps, entry))) return undefined;
    const left = await confirmOthersOfAnswer(deps, viewer, entry, resumedBelow);
    if (left) return left;

    await recordMove(deps, { entry, scope, viewer, seat }, confirmation);
    return undefined;
  });
}
