import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

/** Anyone who may enter a regulation may also approve another person's. */
export const regulationSeat = { role: "desk", organisationId: nationalAllianceId } as const;

/**
 * Returns undefined if somebody could approve this person's regulation today. Otherwise it names the colleagues who
 * could enter it instead: the first administrator has appointed everybody, but they are independent of each other.
 */
export async function findOtherProposers(
  deps: Pick<Deps, "clock" | "registry">,
  proposer: Person,
): Promise<readonly string[] | undefined> {
  const hasApprover = async ({ id: personId, name, email }: Person) => {
    const by = { personId, name, email };
    return (await findSecondApprovers(deps, { seat: regulationSeat, by, to: by })).length > 0;
  };
  if (await hasApprover(proposer)) return undefined;
  const holders = await deps.registry.listHoldersByOrganisation(nationalAllianceId, toLocalDate(deps.clock.now()));
  const names = await mapInBatches(
    holders.filter(({ role }) => role.role === "desk" || role.role === "administrator"),
    async ({ person }) => ((await hasApprover(person)) ? [person.name] : []),
  );
  return [...new Set(names.flat())];
}
