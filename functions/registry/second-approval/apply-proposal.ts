import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Precondition } from "#functions/ports/registry/seat-log.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Person, SeatHolder } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { mergerLogFacts } from "#schemas/rules/registry/merger.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { followUpOnCorrection, saveCorrection } from "../people/correct-record.ts";
import { passkeysRemovedMail } from "../people/passkeys/passkey.mails.ts";
import type { PersonCorrection } from "../people/people.mails.ts";
import { assignRoles } from "../seats/assign-roles.ts";
import { endSeat } from "../seats/end-role/end-seat.ts";
import { followUpOnHandOver, handOverSeat } from "../seats/hand-over/hand-over-seat.ts";
import { notifyNewHolder } from "../seats/notify-new-holder.ts";
import { regulationAgreedMail } from "../vote-regulations/regulation.mails.ts";
import { regulationLogFacts } from "../vote-regulations/regulation.rules.ts";
import { traitsOf } from "./proposal-kinds.rules.ts";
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

const proposedHolder = ({ to }: Proposal): Person => ({
  id: to.personId,
  name: to.name,
  email: to.email,
});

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
  if (proposal.refuses) return recordProposalAnswer(deps, "refusal-approved", proposal, link, undefined, precondition);
  if (proposal.removes === "passkeys") {
    return recordProposalAnswer(deps, "passkeys-removed", proposal, link, holding?.person, precondition);
  }
  if (proposal.corrects) {
    return saveCorrection(deps, toCorrection(proposal, proposal.corrects), audit);
  }
  const approval = { proposal: proposal.id, proposedBy: proposal.by.name };
  if (proposal.merges) {
    const { heir: successor, undone } = proposal.merges;
    const mergerAudit = { ...audit, facts: { ...mergerLogFacts(proposal.merges, proposal.reason), ...approval } };
    return undone
      ? deps.registry.cancelMerger(successor.id, mergerAudit)
      : deps.registry.mergeAlliances(successor, mergerAudit);
  }
  if (proposal.regulates) {
    const regulation = { ...proposal.regulates, proposal: proposal.id };
    const facts = { ...regulationLogFacts(regulation), ...approval };
    return deps.registry.saveRegulation(regulation, { ...audit, facts });
  }
  if (proposal.ends !== undefined) {
    if (!holding) throw new IllegalMove(`Proposal ${proposal.id} ends a seat that the person does not hold`);
    return endSeat(deps, { holding, until: proposal.ends, reason: proposal.reason, ...audit });
  }
  const next = proposedHolder(proposal);
  await revokeForeignPasskeys(deps, next, proposal.id);
  // An outgoing holder who only approves did not choose the successor; the proposer always did.
  const givenBy = [proposal.by.personId, ...(link.personId === proposal.from ? [] : [link.personId])];
  const { signsAs, seat, reason, standsIn } = proposal;
  if (!holding)
    return assignRoles(deps, {
      ...seat,
      roles: [seat.role],
      next,
      reason,
      givenBy,
      standsIn,
      signsAs,
      ...audit,
    });
  await handOverSeat(deps, { holding, next, signsAs, occasion: proposal.id, givenBy, ...audit });
}

const toCorrection = (proposal: Proposal, was: NonNullable<Proposal["corrects"]>): PersonCorrection => ({
  was,
  now: proposedHolder(proposal),
  reason: proposal.reason,
  by: proposal.by.name,
  occasion: proposal.id.slice(2),
});

/** Stores the answer to a proposal that changes no registry entry. */
export const recordProposalAnswer = (
  { seatChanges }: Pick<Deps, "seatChanges">,
  kind: "refused" | "passkeys-removed" | "refusal-approved",
  proposal: Proposal,
  link: Link,
  from: Person | undefined,
  precondition?: Precondition,
): Promise<void> =>
  seatChanges.save(
    proposal,
    {
      kind,
      at: proposal.answer?.at ?? proposal.at,
      actor: actorFromSeat(link),
      facts: proposalLogFacts(proposal, from),
    },
    [],
    precondition,
  );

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
  if (proposal.regulates) {
    const proposer = await deps.registry.findPerson(proposal.by.personId);
    if (proposer) await deps.mailer.send(regulationAgreedMail({ proposal }, proposer, answer.by.name));
    return;
  }
  // A merger's follow-up runs on its effective date, and an ended seat needs none.
  if (!traitsOf(proposal).isAboutSeat || proposal.ends !== undefined) return;
  if (!from) return notifyNewHolder(deps, seat.organisationId, [seat.role], proposedHolder(proposal));
  if (corrects) return followUpOnCorrection(deps, toCorrection(proposal, corrects));
  if (proposal.removes === "passkeys") {
    const lost = (await deps.passkeys.listByPerson(from.id)).filter(({ addedAt }) => addedAt < answer.at);
    if (lost.length === 0) return;
    await deps.passkeys.remove(lost);
    const names = lost.map(({ name }) => name).join("; ");
    return deps.mailer.send(passkeysRemovedMail(from, names, id));
  }
  const holders = await deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now()));
  const next = holders.find(({ person }) => person.id === to.personId)?.person;
  if (!next) return;
  await followUpOnHandOver(deps, { seat, from, next, by: answer.by.personId, occasion: id });
}
