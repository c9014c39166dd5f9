import { IllegalMove } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { EventFacts } from "#schemas/nominations/event-facts.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { awaitsDispatch } from "#schemas/rules/provincial.rules.ts";
import { isFrozen } from "../eligibility/freeze.rules.ts";
import { recordAnswerAndResume } from "../lifecycle/answer-stage.ts";

type Dispatch = {
  readonly nomination: Pick<Nomination, "id" | "visit">;
  readonly actor: Actor;
  readonly facts: EventFacts["submission-issued"];
  /** Adds the submission to the nomination in the same write. */
  readonly updateNomination: (nomination: Nomination) => Nomination;
};

/**
 * Records that a submission has sent a nomination to its grantor, so that it ends as `proposed`. Idempotent. Returns
 * false if it was returned, refused, withdrawn or frozen in the meantime.
 */
export async function completeDispatch(
  deps: Pick<Deps, "clock" | "executions" | "nominations">,
  { nomination: { id, visit }, actor, facts, updateNomination }: Dispatch,
): Promise<boolean> {
  try {
    const { stage } = await recordAnswerAndResume(deps, {
      nominationId: id,
      visit,
      actor,
      move: { name: "advance", event: { kind: "submission-issued", facts: { stage: "dispatch", ...facts } } },
      updateNomination: (current) => {
        if (!awaitsDispatch(current) || isFrozen(current))
          throw new IllegalMove(`Nomination ${id} does not await its submission`);
        return updateNomination(current);
      },
    });
    return stage.stage === "dispatch" && stage.answer?.outcome === "advanced";
  } catch (error) {
    if (!(error instanceof IllegalMove)) throw error;
    return false;
  }
}
