import { closeAsRefused } from "#functions/decisions/record/close-as-refused.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { buildMailsForOfficers } from "#functions/nominations/dossier/recipients.ts";
import { isFrozen, resumeAfterHold } from "#functions/nominations/eligibility/freeze.rules.ts";
import { unfrozenOwnerMail } from "#functions/nominations/eligibility/unfrozen.mails.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Id } from "#schemas/primitives.ts";

export type AwardRefusalDeps = Pick<
  Deps,
  "clock" | "decisions" | "executions" | "links" | "mailer" | "nominations" | "publicUrl" | "registry" | "seatChanges"
>;

/**
 * Brings a nomination in line with the proposal to refuse it: closes it if that was approved, and ends its hold if that
 * was declined or withdrawn. Idempotent, and repeated by the sweep.
 */
export function settleAwardRefusal(deps: AwardRefusalDeps, id: Id): Promise<Nomination> {
  return retryOnConflict(async () => {
    const before = await deps.nominations.find(id);
    if (!before) throw new NotFound(`Nomination ${id} was not found`);
    const { refusal, ...released } = before;
    if (!refusal || before.state === "closed") return before;

    const proposal = await deps.seatChanges.find(refusal.proposalId);
    if (!proposal?.refuses) throw new NotFound(`Proposal ${refusal.proposalId} was not found`);
    const state = proposal.answer?.given;
    if (state === undefined) return before;

    if (state === "agreed") {
      const actor = actorFromSeat({ ...proposal.refuses.proposerSeat, personId: proposal.by.personId });
      return closeAsRefused(deps, before, actor, proposal.reason, "second-person");
    }

    const at = deps.clock.now();
    const stage = await deps.nominations.findStage(id, before.visit);
    const resumed = resumeAfterHold(before, released, stage, at);
    const mails =
      stage && !isFrozen(released)
        ? await buildMailsForOfficers(deps, resumed.after, (facts) => unfrozenOwnerMail(facts, stage, proposal.id))
        : [];

    const saved = await saveEdit(deps, {
      before,
      ...resumed,
      events: [{ kind: "refusal-dropped", at, actor: { kind: "system" }, facts: { proposal: proposal.id, state } }],
      mails,
    });

    await deps.mailer.sendQueued(...mails);
    await alignSignatureDeadline(deps, before.decisionId);
    return saved;
  });
}
