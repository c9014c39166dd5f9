import { recordAnswerAndResume } from "#functions/nominations/stages/answer-stage.ts";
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
  const { id, visit, route, current, refusal, decisionId } = read;
  const facts = { stage: route[current]?.name ?? "", reason, ...(refusal && { proposal: refusal.proposalId }) };
  const { nomination } = await recordAnswerAndResume(deps, {
    nominationId: id,
    visit,
    actor,
    authority,
    outcome: { outcome: "rejected", reason },
    event: { kind: "rejected", facts },
    followUpEvent: { kind: "closed", facts: { ending: "rejected", reason } },
    updateNomination: ({ holder: _holder, due: _due, wait: _wait, ...open }) => {
      if (open.version !== read.version) throw new StaleWrite(`Nomination ${id} has changed`);
      return { ...open, state: "closed", ending: "rejected", endingReason: reason, since: deps.clock.now() };
    },
    listedIn: async (latest) => {
      const decision = await findActiveDecision(deps, latest);
      if (decision?.approval) throw new StaleWrite(`The decision of nomination ${id} was approved`);
      return decision;
    },
  });
  if (decisionId !== undefined) await cancelIfNoAwardeesLeft(deps, decisionId);
  await alignSignatureDeadline(deps, decisionId);
  return nomination;
}
