import { loadReadableNomination } from "#functions/nominations/dossier/find-nomination.ts";
import { mayEndAlone } from "#functions/nominations/lifecycle/chosen.rules.ts";
import { findAwardRefusalSeat } from "#functions/nominations/stages/desk-actions.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { findAwardRefusalApprovers } from "#functions/registry/second-approval/ask-for-award-refusal.ts";
import { findWithdrawalSeat } from "#functions/registry/second-approval/find-withdrawal-seat.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findAwardRefusalObstacle, awardRefusalDependencies, refuseDossier } from "./refuse-dossier.ts";
import { awardRefusalForm, RefuseNominationPage } from "./refuse-nomination.page.tsx";
import { refuseMessages } from "./refuse.messages.ts";

type RefuseDeps = DepsFrom<typeof awardRefusalDependencies>;

/** Refuses a dossier outside its reviews, or proposes that. Idempotent. */
export function refuseNomination(deps: RefuseDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  return retryOnConflict(() => serveRefusalForm(deps, request));
}

async function serveRefusalForm(deps: RefuseDeps, request: SignedInRequest<{ id: string }>): Promise<Reply> {
  const { viewer, params, pageContext } = request;
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const { id, ending, endingReason } = nomination;
  const seat = findAwardRefusalSeat(viewer, nomination);
  if (!seat) throw new Forbidden(`Only the desk may refuse the national nomination ${id}`);

  const by = { person: viewer.person, seat };
  const isAlone = mayEndAlone(nomination, seat.role);
  const nextUrl =
    isAlone || ending
      ? (findRemedyReturn(pageContext, "refused") ?? routes.nomination(id))
      : (findRemedyReturn(pageContext, "refusalProposed") ?? routes.deskNominationRefuse(id));
  const pending = await loadPendingRefusal(deps, viewer, nomination);
  const props = { nomination, isAlone, pending };

  return serveForm(request, {
    form: awardRefusalForm(pageContext.language),
    show: async (form, status) => {
      const obstacle = await findAwardRefusalObstacle(deps, nomination, by);
      return htmlReply(pageContext, RefuseNominationPage, { ...props, obstacle, form }, status);
    },
    save: async ({ reason }, form) => {
      const repeatsProposal = pending?.proposal.by.personId === seat.personId && pending.proposal.reason === reason;
      const repeatsRefusal = ending === "rejected" && endingReason === reason;
      if (repeatsProposal || repeatsRefusal) return nextUrl;

      const obstacle = await refuseDossier(deps, nomination, by, reason);
      if (!obstacle) return nextUrl;
      const why = refuseMessages[pageContext.language].obstacles[obstacle];
      return notRecorded(pageContext, routes.deskNominationRefuse(id), { form, why });
    },
  });
}

/** Loads the proposed refusal that awaits a second person, if there is one. */
async function loadPendingRefusal(deps: RefuseDeps, viewer: Viewer, nomination: Nomination) {
  const proposal = nomination.refusal && (await deps.seatChanges.find(nomination.refusal.proposalId));
  if (!proposal) return undefined;

  const approvers = await findAwardRefusalApprovers(deps, proposal, nomination);
  const withdrawalSeat = await findWithdrawalSeat(deps, viewer, proposal);
  return { proposal, approvers: approvers.map(({ person }) => person.name), mayWithdraw: withdrawalSeat !== undefined };
}

export const handler = page({
  name: "refuse-nomination",
  for: audiences.provinceManagers,
  run: inject(awardRefusalDependencies, refuseNomination),
});
