import { aboutLink } from "#functions/nominations/dossier/dossier-work.rules.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isPendingMerger } from "#schemas/rules/registry/merger.rules.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";
import { canBeHandedOver } from "#schemas/rules/registry/seat-log.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { type Obligation, seatKey, signingSeat } from "#schemas/work/obligation.ts";
import type { ProposalFacts, WorkRecords } from "#schemas/work/work-records.ts";

export function proposalWork(
  { link, proposal: facts }: WorkRecords["link"],
  now: Instant,
): Obligation<"refusal" | "seat">[] {
  if (!facts || facts.proposal.answer || isProposalObsolete(facts, toLocalDate(now))) return [];
  const { id, by, reason, expires, duringVote, refuses } = facts.proposal;
  const isUrgent = duringVote !== undefined && duringVote.closesAt > now;
  const due = isUrgent && duringVote.closesAt < expires ? duringVote.closesAt : expires;
  const subject = { id, name: refuses?.dossier ?? by.name, detail: reason };
  return [
    { ...aboutLink(link), kind: refuses ? "refusal" : "seat", subject, deadline: { due }, needsEmail: true, isUrgent },
  ];
}

/**
 * Whether a proposal that still waits answers the request to an administrator for somebody to sign. Another person's
 * does not if it is for a later absence.
 */
export function proposesSigner(
  { answer, by, expires, seat, standsIn }: Proposal,
  administratorId: string,
  now: Instant,
): boolean {
  if (!standsIn || seatKey(seat) !== seatKey(signingSeat) || answer || expires <= now) return false;
  return by.personId === administratorId || standsIn.from <= toLocalDate(expires);
}

/** Whether a proposal that still waits would add a holder to its seat. */
export const proposesHolder = (proposal: Proposal, now: Instant): boolean =>
  changeKind(proposal) === "added" && !proposal.answer && proposal.expires > now;

/** Whether the outgoing holder has left, the alliances have merged or the dossier has ended since a change was proposed. */
export function isProposalObsolete(
  { proposal, seats, alliances, nomination }: ProposalFacts,
  today: LocalDate,
): boolean {
  const { id, from, merges, refuses } = proposal;
  if (refuses) return nomination?.state === "closed" || nomination?.refusal?.proposalId !== id;
  if (from !== undefined && !seats.some((term) => isTermConcerned(proposal, term, today))) return true;
  if (!merges) return alliances.some(({ until }) => until !== undefined && until < today);
  const successor = alliances.find((one) => one.id === merges.heir.id);
  if (merges.undone) return !successor || !isPendingMerger(successor, today);
  return alliances.some((alliance) => alliance !== successor && alliance.until !== undefined);
}

function isTermConcerned(proposal: Proposal, term: PersonRole, today: LocalDate): boolean {
  if (seatKey(term) !== seatKey(proposal.seat)) return false;
  // For a correction, a seat that has not begun yet counts too.
  if (proposal.corrects) return true;
  if (proposal.endsTermFrom !== undefined) return term.from === proposal.endsTermFrom;
  // Releases before 0.19.0 stored proposals to hand over a stand-in's term.
  return isInForce(term, today) && (changeKind(proposal) !== "holder" || canBeHandedOver(term));
}
