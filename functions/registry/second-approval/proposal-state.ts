import type { Deps } from "#functions/ports/deps.ts";
import type { ProposalState } from "#functions/who-may-act/second-approval.rules.ts";
import { loadProposalFacts, type ProposalFactDeps } from "#functions/work/records/load-proposal.ts";
import { isProposalObsolete } from "#functions/work/registry/proposal-work.rules.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { findRegulationConflict } from "#schemas/rules/votes/regulation-conflicts.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { leavesNoAdministrator } from "../seats/last-administrator.rules.ts";
import { haveProposalDetailsChanged, isProposalLogEntry } from "./proposal-binding.rules.ts";

type ProposalStateDeps = ProposalFactDeps & Pick<Deps, "seatChanges">;

/** Log entries read first; the whole log is read only for a proposal older than these. */
const recentLogEntryCount = 200;

/**
 * Loads a proposal's state: `waiting` if it can still be approved, otherwise its answer or the reason it no longer can.
 */
export async function loadProposalState(deps: ProposalStateDeps, proposal: Proposal): Promise<ProposalState> {
  if (proposal.answer) return proposal.answer.given;
  // Neither time nor a change of names may release a dossier that somebody wants refused.
  if (proposal.refuses) return (await isOvertaken(deps, proposal)) ? "overtaken" : "waiting";
  const { ends, expires, from, seat } = proposal;
  const now = deps.clock.now();
  if (expires <= now) return (await isOvertaken(deps, proposal)) ? "overtaken" : "lapsed";
  const [overtaken, changed, seats] = await Promise.all([
    isOvertaken(deps, proposal),
    isChanged(deps, proposal),
    deps.registry.listSeatsByOrganisation(seat.organisationId),
  ]);
  if (overtaken) return "overtaken";
  if (changed) return "changed";
  if (seat.role !== "administrator" || from === undefined || ends === undefined) return "waiting";
  const ending = { personId: from, until: ends };
  return leavesNoAdministrator(seats, ending, [], toLocalDate(now)) ? "lastAdministrator" : "waiting";
}

/** Returns the proposed changes to the registry that can still be approved. */
export async function filterOpenProposals(
  deps: ProposalStateDeps,
  proposals: readonly Proposal[],
): Promise<Proposal[]> {
  const unexpired = proposals.filter(({ expires, refuses }) => !refuses && deps.clock.now() < expires);
  const states = await Promise.all(unexpired.map((proposal) => loadProposalState(deps, proposal)));
  return unexpired.filter((_proposal, index) => states[index] === "waiting");
}

/**
 * Returns whether events made a proposal void: the outgoing holder has left, the alliances have merged or a conflicting
 * regulation exists.
 */
async function isOvertaken(deps: ProposalStateDeps, proposal: Proposal): Promise<boolean> {
  const { regulates } = proposal;
  return regulates
    ? findRegulationConflict(regulates, await deps.registry.listRegulations()) !== undefined
    : isProposalObsolete(await loadProposalFacts(deps, proposal), toLocalDate(deps.clock.now()));
}

async function isChanged({ registry, seatChanges }: ProposalStateDeps, proposal: Proposal): Promise<boolean> {
  const { by, from, merges, to } = proposal;
  const [people, addressOwner, alliances, recent] = await Promise.all([
    registry.findPeople([by.personId, to.personId, ...(from === undefined ? [] : [from])]),
    registry.findPersonByEmail(to.email),
    registry.findOrganisations(merges ? [merges.heir.id, ...merges.heir.predecessors] : []),
    seatChanges.listEvents(recentLogEntryCount),
  ]);
  const log = recent.some((entry) => isProposalLogEntry(proposal, entry)) ? recent : await seatChanges.listEvents();
  return haveProposalDetailsChanged(proposal, { people, addressOwner, alliances, log });
}
