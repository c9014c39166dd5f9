import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { ProposalFacts } from "#schemas/work/work-records.ts";

/** Without `nominations`, which the registry's own pages lack, a proposed refusal counts as void. */
export type ProposalFactDeps = Pick<Deps, "clock" | "registry"> & Partial<Pick<Deps, "nominations">>;

export async function loadProposalFacts(
  { clock, nominations, registry }: ProposalFactDeps,
  proposal: Proposal,
): Promise<ProposalFacts> {
  const { from, merges, refuses, seat } = proposal;
  const isLocalAppointment = from === undefined && !refuses && seat.organisationId !== nationalAllianceId;
  const appointingIds = isLocalAppointment ? [seat.organisationId] : [];
  const [seats, alliances, nomination] = await Promise.all([
    from === undefined ? [] : registry.listCurrentAndFutureSeats(from, toLocalDate(clock.now())),
    registry.findOrganisations(merges ? [merges.heir.id, ...merges.heir.predecessors] : appointingIds),
    refuses && nominations?.find(refuses.nominationId),
  ]);
  return { proposal, seats, alliances, nomination };
}
