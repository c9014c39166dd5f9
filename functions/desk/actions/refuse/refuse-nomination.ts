import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { mayEndAlone } from "#functions/nominations/lifecycle/chosen.rules.ts";
import { findAwardRefusalSeat } from "#functions/nominations/stages/desk-actions.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { findAwardRefusalApprovers } from "#functions/registry/second-approval/ask-for-award-refusal.ts";
import { findWithdrawalSeat } from "#functions/registry/second-approval/find-withdrawal-seat.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findAwardRefusalObstacle, awardRefusalDependencies, refuseDossier } from "./refuse-dossier.ts";
import { awardRefusalForm, RefuseNominationPage } from "./refuse-nomination.page.tsx";

/** Refuses a dossier outside its reviews, or proposes that. Idempotent. */
export function refuseNomination(
  deps: DepsFrom<typeof awardRefusalDependencies>,
  request: SignedInRequest<{ id: string }>,
): Promise<Reply> {
  const { viewer, params, pageContext } = request;
  return retryOnConflict(async () => {
    const nomination = await loadReadableNomination(deps, viewer, params.id);
    const { id, refusal, ending, endingReason } = nomination;
    const seat = findAwardRefusalSeat(viewer, nomination);
    if (!seat) throw new Forbidden(`Only the desk may refuse the national nomination ${id}`);
    const by = { person: viewer.person, seat };
    const isAlone = mayEndAlone(nomination, seat.role);
    const next = isAlone || ending ? routes.nomination(id) : routes.deskNominationRefuse(id);
    const proposal = refusal && (await deps.seatChanges.find(refusal.proposalId));
    const pending = proposal && {
      proposal,
      approvers: (await findAwardRefusalApprovers(deps, proposal, nomination)).map(({ person }) => person.name),
      mayWithdraw: (await findWithdrawalSeat(deps, viewer, proposal)) !== undefined,
    };
    const props = { nomination, isAlone, pending };
    return serveForm(request, {
      form: awardRefusalForm(pageContext.language),
      show: async (form, status) => {
        const obstacle = await findAwardRefusalObstacle(deps, nomination, by);
        return htmlReply(pageContext, RefuseNominationPage, { ...props, obstacle, form }, status);
      },
      save: async ({ reason }, form) => {
        const isOwnProposal = proposal?.by.personId === seat.personId && proposal.reason === reason;
        if (isOwnProposal || (ending === "rejected" && endingReason === reason)) return next;
        const obstacle = await refuseDossier(deps, nomination, by, reason);
        if (!obstacle) return next;
        return htmlReply(pageContext, RefuseNominationPage, { ...props, obstacle, form }, 409);
      },
    });
  });
}

export const handler = page({
  name: "refuse-nomination",
  for: audiences.provinceManagers,
  run: inject(awardRefusalDependencies, refuseNomination),
});
