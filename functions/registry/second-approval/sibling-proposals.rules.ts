import type { Proposal } from "#schemas/registry/seat-change.ts";
import { isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { changeKind } from "#schemas/rules/registry/proposal-kinds.rules.ts";

/** One appointment to several roles makes a proposal for each, and each is answered or withdrawn by itself. */
export const isSiblingProposal = (proposal: Proposal, other: Proposal): boolean =>
  other.id !== proposal.id &&
  [proposal, other].every((one) => changeKind(one) === "added") &&
  other.by.personId === proposal.by.personId &&
  isSameAddress(other.to.email, proposal.to.email);
