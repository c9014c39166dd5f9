import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Precondition } from "#functions/ports/registry/seat-log.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Passkey } from "#schemas/auth/passkey.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Actor } from "#schemas/nominations/event.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Person, SeatHolder } from "#schemas/registry/registry.ts";
import type { NewSeatEvent, Proposal } from "#schemas/registry/seat-change.ts";
import { type Merger, mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { traitsOf } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { followUpOnCorrection, saveCorrection } from "../people/correct-record.ts";
import { passkeysRemovedMail } from "../people/passkeys/passkey.mails.ts";
import type { PersonCorrection } from "../people/people.mails.ts";
import { assignRoles } from "../seats/assign-roles.ts";
import { endSeat } from "../seats/end-role/end-seat.ts";
import { followUpOnHandOver, handOverSeat } from "../seats/hand-over/hand-over-seat.ts";
import { notifyNewHolder } from "../seats/notify-new-holder.ts";
import { loadStandIns } from "../seats/stand-in/load-stand-ins.ts";
import { regulationAgreedMail } from "../vote-regulations/regulation.mails.ts";
import { regulationLogFacts } from "../vote-regulations/regulation.rules.ts";
import { loadProposalState } from "./proposal-state.ts";
import { proposalLogFacts } from "./propose-change.ts";
import { revokeForeignPasskeys } from "./revoke-foreign-passkeys.ts";
import { settleAwardRefusal } from "./settle-award-refusal.ts";

export type ProposalAnswerDeps = Pick<
  Deps,
  | "ballotBoxes"
  | "clock"
  | "decisions"
  | "executions"
  | "links"
  | "mailer"
  | "mailRecords"
  | "hasher"
  | "mode"
  | "nominations"
  | "passkeys"
  | "publicUrl"
  | "registry"
  | "seatChanges"
  | "seating"
  | "sessions"
  | "stalls"
  | "taskSources"
>;

/** What the registry's write needs in order to store and log the answer with the change. */
type ApprovalAudit = { readonly actor: Actor; readonly proposal: Proposal; readonly precondition: Precondition };

/** Applies an approved proposal to the registry and stores its answer in the same write. */
export async function applyProposal(
  deps: ProposalAnswerDeps,
  proposal: Proposal,
  link: Link,
  holding: SeatHolder | undefined,
): Promise<void> {
  const { answer: _answer, ...unanswered } = proposal;
  const precondition = async () => {
    const state = await loadProposalState(deps, unanswered);
    if (state !== "waiting") throw new IllegalMove(`Proposal ${proposal.id} is ${state}`);
  };
  const audit = { actor: actorFromSeat(link), proposal, precondition };

  if (proposal.refuses) return approveAwardRefusal(deps, proposal, link, precondition);
  if (proposal.removes === "passkeys") return removeLostPasskeys(deps, proposal, link, holding?.person, precondition);
  if (proposal.corrects) return saveCorrection(deps, toCorrection(proposal, proposal.corrects), audit);
  if (proposal.merges) return applyMerger(deps, proposal.merges, audit);
  if (proposal.regulates) return applyRegulation(deps, proposal.regulates, audit);
  if (proposal.ends !== undefined) return applySeatEnd(deps, holding, proposal.ends, audit);
  return applyNewHolder(deps, holding, link, audit);
}

/** Only the answer is stored here. `followUpOnProposal` then settles the nomination. */
function approveAwardRefusal(
  { seatChanges }: ProposalAnswerDeps,
  proposal: Proposal,
  link: Link,
  precondition: Precondition,
): Promise<void> {
  const event = buildAnswerEvent("refusal-approved", proposal, link, undefined);
  return seatChanges.save(proposal, event, [], precondition);
}

function applyMerger({ registry }: ProposalAnswerDeps, merger: Merger, audit: ApprovalAudit): Promise<void> {
  const { proposal } = audit;
  const facts = { ...mergerLogFacts(merger, proposal.reason), ...approvalFacts(proposal) };
  if (merger.undone) return registry.cancelMerger(merger.heir.id, { ...audit, facts });
  return registry.mergeAlliances(merger.heir, { ...audit, facts });
}

async function applyRegulation(
  deps: ProposalAnswerDeps,
  proposed: NonNullable<Proposal["regulates"]>,
  audit: ApprovalAudit,
): Promise<void> {
  const { proposal } = audit;
  const regulation = { ...proposed, proposal: proposal.id };
  const facts = { ...regulationLogFacts(regulation), ...approvalFacts(proposal) };
  const mails = await buildRegulationAgreedMails(deps, proposal);
  await deps.registry.saveRegulation(regulation, { ...audit, facts, mails });
}

async function applySeatEnd(
  deps: ProposalAnswerDeps,
  present: SeatHolder | undefined,
  until: LocalDate,
  audit: ApprovalAudit,
): Promise<void> {
  const { id, reason, seat, from, endsTermFrom } = audit.proposal;
  const isNamedTerm = ({ role }: SeatHolder) => role.personId === from && role.from === endsTermFrom;
  const holding = endsTermFrom === undefined ? present : (await loadStandIns(deps, seat)).find(isNamedTerm);
  if (!holding) throw new IllegalMove(`Proposal ${id} ends a seat that the person does not hold`);
  await endSeat(deps, { holding, until, reason, ...audit });
}

/** Gives the seat to the proposed person: in place of `holding`, or beside the present holders if there is none. */
async function applyNewHolder(
  deps: ProposalAnswerDeps,
  holding: SeatHolder | undefined,
  link: Link,
  audit: ApprovalAudit,
): Promise<void> {
  const { proposal } = audit;
  const { signsAs, seat, reason, standsIn } = proposal;
  const next = proposedHolder(proposal);
  await revokeForeignPasskeys(deps, next, proposal.id);

  // An outgoing holder who only approves did not choose the successor; the proposer always did.
  const isApproverLeaving = link.personId === proposal.from;
  const givenBy = isApproverLeaving ? [proposal.by.personId] : [proposal.by.personId, link.personId];

  if (holding) await handOverSeat(deps, { holding, next, signsAs, occasion: proposal.id, givenBy, ...audit });
  else await assignRoles(deps, { ...seat, roles: [seat.role], next, reason, givenBy, standsIn, signsAs, ...audit });
}

const approvalFacts = ({ id, by }: Proposal) => ({ proposal: id, proposedBy: by.name });

const proposedHolder = ({ to, phone }: Proposal): Person => ({
  id: to.personId,
  name: to.name,
  email: to.email,
  ...(phone !== undefined && { phone }),
});

const toCorrection = (proposal: Proposal, was: NonNullable<Proposal["corrects"]>): PersonCorrection => ({
  was,
  now: proposedHolder(proposal),
  reason: proposal.reason,
  by: proposal.by.name,
  occasion: proposal.id.slice(2),
});

/** The answer's transaction disables the passkeys, because the sweep may not write their permanent marks. */
async function removeLostPasskeys(
  deps: ProposalAnswerDeps,
  proposal: Proposal,
  link: Link,
  owner: Person | undefined,
  precondition: Precondition,
): Promise<void> {
  const { lost, mails } = await loadLostPasskeys(deps, proposal, owner);
  const event = buildAnswerEvent("passkeys-removed", proposal, link, owner);

  await deps.seatChanges.save(proposal, event, mails, precondition, { lostPasskeys: lost });
  if (owner) await deps.passkeys.markRemovals(owner.id);
  await deps.mailer.sendQueued(...mails);
}

/** Loads the passkeys that their owner had at the answer, with the notice of their removal. */
async function loadLostPasskeys(
  { passkeys }: Pick<Deps, "passkeys">,
  { id, answer }: Proposal,
  owner: Person | undefined,
): Promise<{ readonly lost: Passkey[]; readonly mails: Mail[] }> {
  if (!owner || !answer) return { lost: [], mails: [] };
  const lost = (await passkeys.listByPerson(owner.id)).filter(({ addedAt }) => addedAt < answer.at);
  const names = lost.map(({ name }) => name).join("; ");
  return { lost, mails: lost.length > 0 ? [passkeysRemovedMail(owner, names, id)] : [] };
}

async function buildRegulationAgreedMails({ registry }: Pick<Deps, "registry">, proposal: Proposal): Promise<Mail[]> {
  const proposer = await registry.findPerson(proposal.by.personId);
  return proposer && proposal.answer ? [regulationAgreedMail({ proposal }, proposer, proposal.answer.by.name)] : [];
}

/** Builds the log event of an answer that changes no registry entry. */
export function buildAnswerEvent(
  kind: "refused" | "passkeys-removed" | "refusal-approved",
  proposal: Proposal,
  link: Link,
  from: Person | undefined,
): NewSeatEvent {
  const at = proposal.answer?.at ?? proposal.at;
  return { kind, at, actor: actorFromSeat(link), facts: proposalLogFacts(proposal, from) };
}

/**
 * Runs the follow-up of an approved proposal: notifies the people involved, removes lost passkeys, or sends the seat's
 * pending work to its new holder if they still hold it.
 */
export async function followUpOnProposal(
  deps: ProposalAnswerDeps,
  proposal: Proposal,
  from: Person | undefined,
): Promise<void> {
  const { answer, id, seat, to, corrects } = proposal;
  if (proposal.refuses) await settleAwardRefusal(deps, proposal.refuses.nominationId);
  if (answer?.given !== "agreed") return;

  if (proposal.regulates) return deps.mailer.send(...(await buildRegulationAgreedMails(deps, proposal)));
  // A merger's follow-up runs on its effective date, and an ended seat needs none.
  if (!traitsOf(proposal).isAboutSeat || proposal.ends !== undefined) return;
  if (!from) return notifyNewHolder(deps, seat.organisationId, [seat.role], proposedHolder(proposal));
  if (corrects) return followUpOnCorrection(deps, toCorrection(proposal, corrects));
  if (proposal.removes === "passkeys") return finishPasskeyRemoval(deps, proposal, from);

  const holders = await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()));
  const next = holders.find(({ person }) => person.id === to.personId)?.person;
  if (next) await followUpOnHandOver(deps, { seat, from, next, by: answer.by.personId, occasion: id });
}

async function finishPasskeyRemoval(deps: ProposalAnswerDeps, proposal: Proposal, owner: Person): Promise<void> {
  await deps.passkeys.markRemovals(owner.id);

  // An earlier release stored the answer without removing the passkeys in the same write.
  const { lost, mails } = await loadLostPasskeys(deps, proposal, owner);
  await deps.passkeys.remove(lost);
  await deps.mailer.send(...mails);
}
