import * as providers from "#functions/adapters/providers.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findDeskSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadRolesBesideProposal } from "../seats/other-roles/load-other-roles.ts";
import { findWithdrawalSeat } from "./find-withdrawal-seat.ts";
import { notifyOfResult } from "./notify-of-result.ts";
import { filterOpenProposals, loadProposalState } from "./proposal-state.ts";
import { ProposalPage } from "./proposal.page.tsx";
import { proposalLogFacts } from "./propose-change.ts";
import { settleAwardRefusal } from "./settle-award-refusal.ts";
import { isSiblingProposal } from "./sibling-proposals.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

/** Shows a proposal to those who may withdraw it until it is answered. */
export function withdrawProposal(
  deps: DepsFrom<typeof dependencies>,
  { method, pageContext, params, viewer }: SignedInRequest<{ proposal: string }>,
): Promise<Reply> {
  const { clock, registry, seatChanges } = deps;
  return retryOnConflict(async () => {
    const proposal = await seatChanges.find(params.proposal);
    const seat = proposal && (await findWithdrawalSeat(deps, viewer, proposal));
    if (!seat) throw new NotFound("The viewer may withdraw no such proposal");

    const [state, from, organisation] = await Promise.all([
      loadProposalState(deps, proposal),
      proposal.from === undefined ? undefined : registry.findPerson(proposal.from),
      registry.findOrganisation(proposal.seat.organisationId),
    ]);
    const at = clock.now();

    const { answer } = proposal;
    if (method === "POST" && answer && answer.given !== "withdrawn") {
      const answered = { name: answer.by.name, at: answer.at };
      return notRecorded(pageContext, routes.registryProposal(proposal.id), { answered });
    }

    if (method === "GET") {
      const facts = { organisation: organisation?.name ?? "", fromName: from?.name, today: toLocalDate(at) };

      // A refusal's approvers depend on its dossier, whose page names them.
      const asked = state === "waiting" && !proposal.refuses ? await findSecondApprovers(deps, proposal) : [];
      const approvers = asked.map(({ person }) => person.name);
      const pageProps = { proposal, state, ...facts, approvers, ...(await loadRelated(deps, viewer, proposal)) };
      return htmlReply(pageContext, ProposalPage, { ...pageProps, isOwn: true });
    }

    const by = { personId: viewer.person.id, name: viewer.person.name };
    const withdrawn = { ...proposal, answer: proposal.answer ?? ({ given: "withdrawn", by, at } as const) };
    if (!proposal.answer) {
      const facts = proposalLogFacts(proposal, from);
      await seatChanges.save(withdrawn, { kind: "proposal-withdrawn", at, actor: actorFromSeat(seat), facts });
    }

    if (proposal.refuses) await settleAwardRefusal(deps, proposal.refuses.nominationId);
    await notifyOfResult(deps, withdrawn);
    return seeOther(findRemedyReturn(pageContext, "proposalWithdrawn") ?? routes.registryProposal(proposal.id));
  });
}

/** Loads what withdrawing a proposal leaves in place: the person's other roles, and those proposed with it. */
async function loadRelated(deps: DepsFrom<typeof dependencies>, viewer: Viewer, proposal: Proposal) {
  const [otherRoles, pending] = await Promise.all([
    findDeskSeat(viewer) && loadRolesBesideProposal(deps, proposal),
    changeKind(proposal) === "added" ? deps.seatChanges.listPending() : [],
  ]);
  const siblings = pending.filter((other) => isSiblingProposal(proposal, other));
  return { otherRoles, siblings: await filterOpenProposals(deps, siblings) };
}

export const handler = page({
  name: "withdraw-proposal",
  for: "anyone-signed-in",
  run: inject(dependencies, withdrawProposal),
});
