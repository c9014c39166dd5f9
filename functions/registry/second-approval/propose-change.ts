import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { NominationChange } from "#functions/ports/nominations/nominations.ts";
import type { MailboxPassing, PhoneChange } from "#functions/ports/registry/seat-log.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { SigningCapacity } from "#schemas/catalogue/documents/signing-capacities.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Person, PersonRole, Seat, SeatHolder } from "#schemas/registry/registry.ts";
import type { NewSeatEvent, Proposal } from "#schemas/registry/seat-change.ts";
import type { SeatEventFacts } from "#schemas/registry/seat-event-facts.ts";
import { routes } from "#schemas/routes/routes.ts";
import { mergerLogFacts, type Merger } from "#schemas/rules/registry/merger.rules.ts";
import { changeKind, traitsOf } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { dayBefore, endOfDay } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { seatChangeLogFacts } from "../seats/hand-over/hand-over-seat.ts";
import { markUrgent } from "../seats/seat-changes.mails.ts";
import { regulationLogFacts } from "../vote-regulations/regulation.rules.ts";
import { mailsByKind } from "./proposal-kinds.mails.ts";
import { loadProposalState } from "./proposal-state.ts";
import { proposalSentMail } from "./proposal.mails.ts";

/**
 * The change being proposed. `formVersion` identifies one rendering of the form, so that resubmitting it creates no
 * second proposal. `leaving` is absent when a holder is added.
 */
type ProposalInput = {
  readonly by: { readonly person: Person; readonly seat: PersonRole };
  readonly seat: Seat;
  readonly leaving?: Person;
  readonly next: Person;
  readonly phone?: Proposal["phone"];
  readonly signsAs: SigningCapacity | undefined;
  readonly reason: string;
  readonly formVersion: string;
  readonly removes?: "passkeys";
  readonly corrects?: Proposal["corrects"];
  readonly merges?: Merger;
  readonly regulates?: Proposal["regulates"];
  readonly refuses?: Proposal["refuses"];
  readonly ends?: Proposal["ends"];
  readonly endsTermFrom?: Proposal["endsTermFrom"];
  readonly standsIn?: Proposal["standsIn"];
  readonly duringVote?: Proposal["duringVote"];
  /** Needs no approval, and so takes effect with the proposal itself. */
  readonly phoneChange?: PhoneChange | undefined;
  /** Likewise passes with the proposal, so that its address is free when the approval comes. */
  readonly mailbox?: MailboxPassing | undefined;
  /** Builds the email to each approver, if they depend on more than the registry. */
  readonly buildRequests?: (proposal: Proposal) => Promise<Mail[]>;
  /** Builds the change of the nomination that a refusal puts on hold, for the same transaction. */
  readonly buildHold?: (proposal: Proposal, mails: readonly Mail[]) => NominationChange;
};

/** `nobody`: no second approver is available, so nothing was stored. */
type ProposeResult = { readonly outcome: "proposed"; readonly proposal: Proposal } | { readonly outcome: "nobody" };

/**
 * Stores a proposal for a registry change that needs a second approval, and emails every possible approver. Nothing
 * changes until one agrees. Idempotent: resubmitting the form creates no second proposal or email.
 */
export async function proposeChange(
  deps: Pick<Deps, "clock" | "hasher" | "mailer" | "publicUrl" | "registry" | "seatChanges">,
  input: ProposalInput,
): Promise<ProposeResult> {
  const proposal = buildProposal(deps, input);
  const { by, leaving, reason, phoneChange, mailbox, buildRequests, buildHold } = input;

  const mails = buildRequests
    ? await buildRequests(proposal)
    : await buildApprovalMails(deps, proposal, leaving, await findSecondApprovers(deps, proposal));
  if (mails.length === 0) return { outcome: "nobody" };

  // Other proposers cannot open the list of proposals, so an email gives them the link to withdraw theirs.
  const seesProposalList = by.seat.role === "desk" || by.seat.role === "administrator";
  if (!seesProposalList) mails.unshift(proposalSentMail(proposal, by.person, deps.publicUrl));

  const event: NewSeatEvent = {
    kind: "proposed",
    at: proposal.at,
    actor: actorFromSeat(by.seat),
    facts: { ...proposalLogFacts(proposal, leaving), ...(!proposal.refuses && { reason }) },
  };
  try {
    if (buildHold) await deps.seatChanges.saveWithHold(proposal, event, mails, buildHold(proposal, mails));
    else await deps.seatChanges.save(proposal, event, mails, undefined, { phoneChange, mailbox });
  } catch (error) {
    const earlier = error instanceof StaleWrite && (await deps.seatChanges.find(proposal.id));
    if (!earlier) throw error;

    // The form was resubmitted. If the earlier proposal was refused or withdrawn, or is void because its details
    // changed, this one needs a new id.
    const state = await loadProposalState(deps, earlier);
    if (state === "changed" || state === "refused" || state === "withdrawn")
      return proposeChange(deps, { ...input, formVersion: `${input.formVersion}+` });
    if (phoneChange) await deps.registry.savePhone(phoneChange.personId, phoneChange.phone);
  }

  await deps.mailer.send(...mails);
  return { outcome: "proposed", proposal };
}

/** Returns the seat log fields for a merger or regulation proposal; undefined for any other proposal. */
const nonSeatLogFacts = ({ merges, regulates, reason }: Proposal): SeatEventFacts["merged" | "regulated"] | undefined =>
  merges ? mergerLogFacts(merges, reason) : regulates && regulationLogFacts(regulates);

/** The seat log fields that every event of a proposal carries. */
export function proposalLogFacts(proposal: Proposal, from: Person | undefined): SeatEventFacts["proposed"] {
  const { id, seat, to, corrects, ends, refuses } = proposal;
  if (refuses) return { proposal: id, nomination: refuses.nominationId };
  return {
    ...(nonSeatLogFacts(proposal) ?? seatChangeLogFacts(seat, from, { ...to, id: to.personId })),
    proposal: id,
    ...(corrects && { fromEmail: corrects.email }),
    ...(ends !== undefined && { until: ends }),
  };
}

function buildProposal({ clock, hasher }: Pick<Deps, "clock" | "hasher">, input: ProposalInput): Proposal {
  const { by, leaving, next, signsAs, reason, removes, corrects, merges, regulates, ends, standsIn } = input;
  const { role, organisationId } = input.seat;
  const at = clock.now();
  const from = leaving?.id;

  const proposal: Proposal = {
    id: `h-${hasher(JSON.stringify(listIdParts(input))).slice(0, 16)}` satisfies Id,
    seat: { role, organisationId },
    reason,
    at,
    version: 0,
    ...(from !== undefined && { from }),
    ...(signsAs !== undefined && { signsAs }),
    ...(removes !== undefined && { removes }),
    ...(corrects !== undefined && { corrects }),
    ...(merges && { merges }),
    ...(regulates && { regulates }),
    ...(ends !== undefined && { ends }),
    ...(input.endsTermFrom !== undefined && { endsTermFrom: input.endsTermFrom }),
    ...(standsIn && { standsIn }),
    ...(input.refuses && { refuses: input.refuses }),
    ...(input.duringVote && { duringVote: input.duringVote }),
    to: { personId: next.id, name: next.name, email: next.email },
    ...(input.phone !== undefined && { phone: input.phone }),
    by: { personId: by.person.id, name: by.person.name, email: by.person.email },
    expires: computeExpiry(input, at),
  };
  return isRenewable(proposal) ? { ...proposal, renewal: "allowed" } : proposal;
}

/** A resubmitted form yields the same parts, and so the same id. */
function listIdParts(input: ProposalInput): (string | undefined)[] {
  const { by, seat, leaving, next, signsAs, reason, formVersion, merges, regulates, ends, standsIn } = input;
  return [
    seat.role,
    seat.organisationId,
    leaving?.id,
    next.email,
    signsAs,
    reason,
    by.person.id,
    formVersion,
    next.name,
    ...(merges ? [JSON.stringify(merges)] : []),
    ...(regulates ? [JSON.stringify(regulates)] : []),
    ...(ends === undefined ? [] : [ends]),
    ...(standsIn ? [standsIn.from, standsIn.until] : []),
  ];
}

/**
 * A stand-in must be approved by their last day, a regulation by its effective date, and a merger's cancellation before
 * the merger takes effect. If one of the latter two days has already passed, the usual period applies.
 */
export function computeExpiry(
  { standsIn, regulates, merges }: Pick<ProposalInput, "merges" | "regulates" | "standsIn">,
  at: Instant,
): Instant {
  const usualExpiry = dueAfterWorkingDays(at, seatRules.workingDaysToAgree);
  const deadlineDay = standsIn?.until ?? regulates?.from ?? (merges?.undone && dayBefore(merges.heir.from));
  const deadline = deadlineDay && endOfDay(deadlineDay);
  if (deadline === undefined || usualExpiry <= deadline) return usualExpiry;

  return standsIn || at <= deadline ? deadline : usualExpiry;
}

/** The only approver of a change to a deciding seat may be its holder, who may be gone for good. */
function isRenewable(proposal: Proposal): boolean {
  const { seat, standsIn, expires } = proposal;
  const hasDaysLeft = !standsIn || expires < endOfDay(standsIn.until);
  return isDecidingRole(seat.role) && traitsOf(proposal).changesHolders && hasDaysLeft;
}

/** Builds one email per possible second approver, each with its own link. */
export async function buildApprovalMails(
  { registry, publicUrl }: Pick<Deps, "publicUrl" | "registry">,
  proposal: Proposal,
  from: Person | undefined,
  approvers: readonly SeatHolder[],
): Promise<Mail[]> {
  const organisation = await registry.findOrganisation(proposal.seat.organisationId);
  const facts = { proposal, organisation: organisation?.name ?? "", fromName: from?.name };
  const url = `${publicUrl}${routes.seatLink(linkTokenPlaceholder)}`;
  const buildMail = (to: Person): Mail => {
    const mail = mailsByKind[changeKind(proposal)].proposed(facts, to, url);
    return proposal.duringVote ? markUrgent(mail) : mail;
  };
  return approvers.map(({ person, role }) => ({
    ...buildMail(person),
    link: {
      purpose: "seat",
      subjectId: proposal.id,
      occasion: 1,
      personId: person.id,
      email: person.email,
      expires: proposal.expires,
      role: role.role,
      organisationId: role.organisationId,
    },
  }));
}
