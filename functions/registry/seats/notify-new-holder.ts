import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DailyDigestDeps } from "#functions/work/digest/send-daily-digest.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { forwardPendingWork } from "../people/forward-pending-work.ts";
import { forwardOpenRequests } from "../people/resend-moved-links.ts";

/** Dependencies for sending a newly appointed holder their pending work. */
export type NotifyNewHolderDeps = DailyDigestDeps & Pick<Deps, "decisions" | "hasher" | "links" | "mode">;

/**
 * Notifies a newly appointed holder of the work pending for their roles, which may have arrived
 * while the seat was vacant. A decision that another holder was already asked to sign stays with
 * that holder, unless the new one stands in. Idempotent.
 */
export async function notifyNewHolder(
  deps: NotifyNewHolderDeps,
  organisationId: string,
  roles: readonly RoleName[],
  newHolder: Person,
): Promise<void> {
  const { registry, clock, mailRecords } = deps;
  const day = toLocalDate(clock.now());
  await refreshRecusalsOfPeople(deps, [newHolder.id]);
  for (const role of roles) {
    const seat = { role, organisationId };
    const holders = await registry.listSeatHolders(seat, day);
    const holderIds = holders.map(({ person }) => person.id);
    const isStandIn = holders.some((one) => one.person.id === newHolder.id && one.role.isStandIn);
    if (!holderIds.includes(newHolder.id)) continue;
    const isUnassigned = async (decisionId: Id) =>
      isStandIn ||
      !(await mailRecords.listBySubject(decisionId)).some(
        ({ kind, personId, state }) =>
          kind === "sign-asked" && state !== "bounced" && personId !== newHolder.id && holderIds.includes(personId),
      );
    await forwardPendingWork(deps, seat, newHolder, undefined, isUnassigned);
    await forwardOpenRequests(deps, seat, newHolder);
  }
}
