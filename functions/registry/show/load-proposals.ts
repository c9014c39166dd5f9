import type { Deps } from "#functions/ports/deps.ts";
import { filterOpenProposals } from "../second-approval/proposal-state.ts";
import type { PendingProposal } from "./registry-view.rules.ts";

/** Loads the proposals that can still be approved. */
export async function loadPendingProposals(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges">,
): Promise<PendingProposal[]> {
  const { registry, seatChanges } = deps;
  const open = await filterOpenProposals(deps, await seatChanges.listPending());
  const people = await registry.findPeople(open.flatMap(({ from = [] }) => from));
  return open.map((proposal) => {
    const { from } = proposal;
    const fromName = people.find(({ id }) => id === from)?.name ?? from;
    return from === undefined ? { proposal } : { proposal, fromName };
  });
}
