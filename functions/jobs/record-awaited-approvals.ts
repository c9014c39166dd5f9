import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { filterOpenProposals } from "#functions/registry/second-approval/proposal-state.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { seatKey } from "#schemas/work/obligation.ts";

/** Stores who must approve each open proposal that appoints, replaces or corrects a person. */
export async function recordAwaitedApprovals(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges" | "stalls">,
): Promise<void> {
  const [pending, stored] = await Promise.all([deps.seatChanges.listPending(), deps.stalls.listAwaitedApprovals()]);
  const remedies = pending.filter(({ ends, merges, regulates, removes }) => !(ends ?? merges ?? regulates ?? removes));
  const approvals = await mapInBatches(await filterOpenProposals(deps, remedies), async (proposal) => ({
    ...(!proposal.corrects && { seat: seatKey(proposal.seat) }),
    ...(proposal.from !== undefined && { personId: proposal.from }),
    approvers: [...new Set((await findSecondApprovers(deps, proposal)).map(({ person }) => person.name))],
  }));
  const answerable = approvals.filter(({ approvers }) => approvers.length > 0);
  if (canonicalJson(answerable) !== canonicalJson(stored)) await deps.stalls.saveAwaitedApprovals(answerable);
}
