import * as providers from "#functions/adapters/providers.ts";
import { showDeadLink } from "#functions/auth/dead-link.ts";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { inject } from "#functions/platform/inject.ts";
import { derivePasskeyChallenge } from "#functions/platform/pure/challenge.ts";
import { IllegalMove, InvalidInput, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { invalidateRequestCache } from "#functions/platform/request-cache.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Person, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isEndedByAddressChange, isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatChangeDependencies } from "../seats/seat-change-deps.ts";
import { simulateRegulation } from "../vote-regulations/simulate-regulation.ts";
import { type ProposalAnswerDeps, applyProposal, followUpOnProposal, buildAnswerEvent } from "./apply-proposal.ts";
import { findAwardRefusalApprovers } from "./ask-for-award-refusal.ts";
import { notifyOfResult } from "./notify-of-result.ts";
import { proposalForm } from "./proposal-form.rules.ts";
import { mailsByKind } from "./proposal-kinds.mails.ts";
import { loadProposalState } from "./proposal-state.ts";
import { ProposalPage } from "./proposal.page.tsx";

type LinkRequest = Pick<PageRequest, "method" | "form" | "pageContext" | "query"> & {
  readonly token: string;
};

/** A proposal, with the link that leads to it and the records that it names. */
type LinkedProposal = Awaited<ReturnType<typeof loadLinkedProposal>>;

type Verdict = "agreed" | "refused";

/**
 * Handles the emailed link for the second approval of a registry proposal: GET shows the proposal, POST records the
 * first answer.
 */
export async function answerProposal(deps: ProposalAnswerDeps, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, token } = request;
  const linked = await loadLinkedProposal(deps, token);
  const { link, proposal, facts, state, from } = linked;
  if (state === "waiting") return serveWaitingProposal(deps, request, linked);

  const recipient = await deps.registry.findPerson(link.personId);
  const isEnded = recipient !== undefined && isEndedByAddressChange(link, recipient);
  if (isEnded && !isEndedByOwnAnswer(link, proposal, recipient))
    return showDeadLink(deps, pageContext, "address-changed");

  if (method === "GET") return htmlReply(pageContext, ProposalPage, { proposal, ...facts, state });
  // An ended link only shows the answer. The sweep finishes an interrupted change of address.
  if (isEnded) return compareWithRecorded(request, proposal);

  // A repeated POST completes any follow-up that failed after the answer was stored.
  await notifyOfResult(deps, proposal);
  await followUpOnProposal(deps, proposal, from);
  return compareWithRecorded(request, proposal);
}

function compareWithRecorded({ form, pageContext }: LinkRequest, { answer }: Proposal): Promise<Reply> {
  return answerSettled(pageContext, pageContext.path, {
    isRepeat: answer?.given === form.get("answer"),
    answered: answer && { name: answer.by.name, at: answer.at },
  });
}

/** Whether the link's recipient agreed to her present address with it. Its page then holds nothing that she had not seen. */
function isEndedByOwnAnswer(link: Link, { answer, corrects, to }: Proposal, recipient: Person): boolean {
  const hasAgreed = answer?.given === "agreed" && answer.by.personId === recipient.id;
  const isOwnRecord = corrects !== undefined && to.personId === recipient.id;
  if (!hasAgreed || !isOwnRecord) return false;

  const isNewAddress = !isSameAddress(corrects.email, to.email);
  return isNewAddress && isSameAddress(link.email, corrects.email) && isSameAddress(recipient.email, to.email);
}

async function loadLinkedProposal(deps: ProposalAnswerDeps, token: string) {
  const { registry } = deps;
  const today = toLocalDate(deps.clock.now());
  const link = await deps.links.find(token);
  if (link?.purpose !== "seat") throw new NotFound("Approval link was not found");
  const proposal = await deps.seatChanges.find(link.subjectId);
  if (!proposal) throw new NotFound(`Proposal ${link.subjectId} was not found`);

  const [holders, state, from, organisation] = await Promise.all([
    registry.listSeatHolders(proposal.seat, today),
    loadProposalState(deps, proposal),
    proposal.from === undefined ? undefined : registry.findPerson(proposal.from),
    registry.findOrganisation(proposal.seat.organisationId),
  ]);

  const facts = { organisation: organisation?.name ?? "", fromName: from ? from.name : proposal.from, today };
  const holding = holders.find(({ person }) => person.id === proposal.from);
  return { link, proposal, state, from, holding, facts };
}

async function serveWaitingProposal(
  deps: ProposalAnswerDeps,
  request: LinkRequest,
  linked: LinkedProposal,
): Promise<Reply> {
  const { pageContext, method, form, token, query } = request;
  const { link, proposal, state, facts } = linked;
  const resolved = await resolveLink(deps, token, "seat");
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);

  const [approvers, ownPasskeys] = await Promise.all([
    findApprovers(deps, proposal),
    deps.passkeys.listByPerson(link.personId),
  ]);
  const approver = approvers.find(({ person }) => person.id === link.personId);
  if (!approver) return showDeadLink(deps, pageContext, "not-approver");

  const hasPasskey = ownPasskeys.length > 0;
  const challenge = derivePasskeyChallenge(deps.hasher, token, [proposal.id, proposal.version, "agreed"]);
  const proof = { challenge, allow: ownPasskeys.map(({ id }) => id) };
  const pageProps = { proposal, ...facts, state, ...(hasPasskey && { proof }) };
  const showProposal = async (
    status: number,
    problem: { readonly passkeyFailed?: true; readonly form?: FormState } = {},
  ) => {
    const { regulates } = proposal;
    const simulation = regulates && (await simulateRegulation(deps, regulates, query.get("after") ?? ""));
    return htmlReply(pageContext, ProposalPage, { ...pageProps, rehearsal: simulation, ...problem }, status);
  };
  if (method === "GET") return showProposal(200);

  const parsed = proposalForm(pageContext.language, proposal).parse(form);
  if (form.getAll("answer").join() === "") return showProposal(422, { form: parsed });
  if (!parsed.values) throw new InvalidInput("Field `answer` must be `agreed` or `refused`");
  const verdict = parsed.values.answer;

  const needsPasskey = verdict === "agreed" && hasPasskey;
  if (needsPasskey && !(await deps.passkeys.verify(link.personId, form.getAll("proof").join(), challenge)))
    return showProposal(409, { passkeyFailed: true });

  if (await recordAnswer(deps, linked, verdict, approver.person)) return seeOther(pageContext.path);

  invalidateRequestCache();
  return compareWithRecorded(request, (await deps.seatChanges.find(proposal.id)) ?? proposal);
}

/** Returns false if the proposal was answered or overtaken meanwhile. */
async function recordAnswer(
  deps: ProposalAnswerDeps,
  { link, proposal, from, holding, facts }: LinkedProposal,
  verdict: Verdict,
  approver: Person,
): Promise<boolean> {
  const answer = { given: verdict, by: toPersonRef(approver), at: deps.clock.now() };
  const answered = { ...proposal, answer };

  try {
    if (verdict === "agreed") await applyProposal(deps, answered, link, holding);
    else await declineProposal(deps, { proposal: answered, ...facts }, { link, person: approver }, from);
  } catch (error) {
    if (error instanceof StaleWrite || error instanceof IllegalMove) return false;
    throw error;
  }

  await notifyOfResult(deps, answered);
  await followUpOnProposal(deps, answered, from);
  return true;
}

/** What the emails about a proposal say of it. */
type ProposalFacts = {
  readonly proposal: Proposal;
  readonly organisation: string;
  readonly fromName: string | undefined;
};

async function declineProposal(
  deps: ProposalAnswerDeps,
  facts: ProposalFacts,
  approver: { readonly link: Link; readonly person: Person },
  from: Person | undefined,
): Promise<void> {
  const { proposal } = facts;
  const proposer = await deps.registry.findPerson(proposal.by.personId);
  const { declined } = mailsByKind[changeKind(proposal)];
  const mails = proposer ? [declined(facts, proposer, approver.person.name)] : [];

  await deps.seatChanges.save(proposal, buildAnswerEvent("refused", proposal, approver.link, from), mails);
  await deps.mailer.sendQueued(...mails);
}

async function findApprovers(deps: ProposalAnswerDeps, proposal: Proposal): Promise<SeatHolder[]> {
  const nomination = proposal.refuses && (await deps.nominations.find(proposal.refuses.nominationId));
  return nomination ? findAwardRefusalApprovers(deps, proposal, nomination) : findSecondApprovers(deps, proposal);
}

const toPersonRef = ({ id, name }: Person) => ({ personId: id, name });

export const handler = page({
  name: "answer-proposal",
  for: "link",
  takesAnswers: true,
  run: inject(
    [
      providers.ballotBoxes,
      ...seatChangeDependencies,
      providers.executions,
      providers.passkeys,
      providers.seating,
      providers.stalls,
    ],
    answerProposal,
  ),
});
