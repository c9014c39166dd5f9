import type { SeatProposal } from "../../schemas/seat-change.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { leavesNoAdministrator } from "./last-administrator.rules.ts";
import { isToCome } from "../../schemas/rules/merger.rules.ts";
import { hasChanged, isEntryOf } from "./proposal-binding.rules.ts";
import { standsAgainst } from "../../schemas/rules/regulation-conflicts.rules.ts";
import type { ProposalState } from "./second-word.rules.ts";

type Deps = Pick<World, "clock" | "registry" | "seatChanges">;

/** Log entries read first; the whole log is read only for a proposal older than these. */
const recentEntries = 200;

/** Whether a proposal can still be approved, and if not, why. */
export const loadProposalState = async (
  deps: Deps,
  proposal: SeatProposal,
): Promise<ProposalState> => {
  if (proposal.answer) return proposal.answer.given;
  const { ends, expires, from, seat } = proposal;
  const now = deps.clock.now();
  if (expires <= now) return (await isOvertaken(deps, proposal)) ? "overtaken" : "lapsed";
  const [overtaken, changed, seats] = await Promise.all([
    isOvertaken(deps, proposal),
    isChanged(deps, proposal),
    deps.registry.seatsAt(seat.organisationId),
  ]);
  if (overtaken) return "overtaken";
  if (changed) return "changed";
  if (seat.role !== "administrator" || from === undefined || ends === undefined) return "waiting";
  const ending = { personId: from, until: ends };
  return leavesNoAdministrator(seats, ending, [], dayOf(now)) ? "lastAdministrator" : "waiting";
};

/** The proposals that can still be approved. */
export const filterOpenProposals = async (
  deps: Deps,
  proposals: readonly SeatProposal[],
): Promise<SeatProposal[]> => {
  const unexpired = proposals.filter(({ expires }) => deps.clock.now() < expires);
  const states = await Promise.all(unexpired.map((one) => loadProposalState(deps, one)));
  return unexpired.filter((_proposal, index) => states[index] === "waiting");
};

/** Whether the leaver has left, the alliances have merged or another regulation applies already. */
const isOvertaken = async ({ registry, clock }: Deps, proposal: SeatProposal): Promise<boolean> => {
  const { corrects, from, merges, regulates, seat } = proposal;
  const today = dayOf(clock.now());
  if (regulates) return standsAgainst(regulates, await registry.regulations()) !== undefined;
  if (from !== undefined) {
    // A correction is also guarded by a seat that has not begun.
    const seats = await (corrects ? registry.seatsFrom : registry.seatsOf)(from, today);
    const holds = seats.some(
      ({ role, organisationId }) => role === seat.role && organisationId === seat.organisationId,
    );
    if (!holds) return true;
  }
  if (merges?.undone) {
    const heir = await registry.organisation(merges.heir.id);
    return !heir || !isToCome(heir, today);
  }
  const predecessors = await registry.organisations(merges?.heir.predecessors ?? []);
  return predecessors.some(({ until }) => until !== undefined);
};

const isChanged = async (
  { registry, seatChanges }: Deps,
  proposal: SeatProposal,
): Promise<boolean> => {
  const { by, from, merges, to } = proposal;
  const [people, addressOwner, alliances, recent] = await Promise.all([
    registry.people([by.personId, to.personId, ...(from === undefined ? [] : [from])]),
    registry.personByEmail(to.email),
    registry.organisations(merges ? [merges.heir.id, ...merges.heir.predecessors] : []),
    seatChanges.log(recentEntries),
  ]);
  const log = recent.some((entry) => isEntryOf(proposal, entry)) ? recent : await seatChanges.log();
  return hasChanged(proposal, { people, addressOwner, alliances, log });
};
