import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { alignSignatureDeadline } from "../sign/align-signature-deadline.ts";
import { cancelIfNoAwardeesLeft } from "./end-decision.ts";
import { findActiveDecision } from "./listed-nominations.ts";

/**
 * Closes a nomination in the write that answers its stage, so that no signature can follow. Throws `StaleWrite` if it
 * has changed since `read`. The workflow's last step sends the emails.
 */
export async function closeAsRefused(
  deps: Pick<Deps, "clock" | "decisions" | "executions" | "links" | "nominations" | "registry">,
  read: Nomination,
  actor: Actor,
  reason: string,
  authority?: "second-person",
): Promise<Nomination> {
  const { id, visit, decisionId } = read;
  const { nomination } = await recordAnswerAndResume(deps, {
    nominationId: id,
    visit,
    actor,
    move: { name: "refuse", reason, authority },
    listedIn: async (latest) => {
      if (latest.version !== read.version) throw new StaleWrite(`Nomination ${id} has changed`);
      const decision = await findActiveDecision(deps, latest);
      if (decision?.approval) throw new StaleWrite(`The decision of nomination ${id} was approved`);
      return decision;
    },
  });
  if (decisionId !== undefined) await cancelIfNoAwardeesLeft(deps, decisionId);
  await alignSignatureDeadline(deps, decisionId);
  return nomination;
}
