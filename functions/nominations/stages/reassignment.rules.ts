import type { Actor, NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { extendDeadline } from "#schemas/rules/deadline.rules.ts";
import { extendedDueDate } from "#schemas/values/working-days.ts";

/** Computes the nomination, stage and event that result from reassigning a review to `seat`. */
export function applyReassignment(
  nomination: Nomination,
  stage: StageRecord,
  seat: Seat,
  { actor, at, reason }: { readonly actor: Actor; readonly at: Instant; readonly reason: string },
  cause: "passed-on" | "reassigned" = "reassigned",
): { readonly after: Nomination; readonly stage: StageRecord; readonly event: NewEvent } {
  const due = extendedDueDate(stage, at);
  const extended = extendDeadline(nomination, { to: due, at, reason: cause });
  return {
    after: { ...extended, holder: seat, updatedAt: at },
    stage: { ...stage, holder: seat },
    event: {
      kind: "reassigned",
      at,
      actor,
      facts: {
        stage: stage.stage,
        from: stage.holder.organisationId,
        organisation: seat.organisationId,
        reason,
        due,
        ...(stage.kind === "revision" && { revision: "yes" }),
      },
    },
  };
}

/** Nobody appraises a dossier twice, so the desk needs a second person if its own appraisal is still to come. */
export function countJudgesNeeded({ route, current }: Nomination): number {
  return route.slice(current + 1).some(({ name }) => name === "appraisal") ? 2 : 1;
}
