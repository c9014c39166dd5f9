import { hasBlockedAwardee } from "#functions/decisions/record/listed-nominations.ts";
import { loadEligibleSigners } from "#functions/decisions/sign/ask-signer.ts";
import { refreshRecusalsOfPeople } from "#functions/nominations/stages/refresh-recusals.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type DailyDigestDeps, sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Person, RoleName, SeatHolder } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { hasLinkAtAddress, loadUnsignedDecisions, requestSignatures } from "../people/forward-pending-work.ts";
import { forwardOpenRequests } from "../people/resend-moved-links.ts";

/** Dependencies for sending a newly appointed holder their pending work. */
export type NotifyNewHolderDeps = DailyDigestDeps & Pick<Deps, "decisions" | "hasher" | "links" | "mode">;

/**
 * Notifies a newly appointed holder of the work pending for their roles, which may have arrived while the seat was
 * vacant. Idempotent.
 */
export async function notifyNewHolder(
  deps: NotifyNewHolderDeps,
  organisationId: string,
  roles: readonly RoleName[],
  newHolder: Person,
): Promise<void> {
  await refreshRecusalsOfPeople(deps, [newHolder.id]);
  for (const role of roles) {
    const holders = await deps.registry.listSeatHolders({ role, organisationId }, toLocalDate(deps.clock.now()));
    const terms = holders.filter(({ person }) => person.id === newHolder.id);
    if (terms.length > 0) await sendDailyDigestNow(deps, newHolder);
    for (const holder of terms) await askHolder(deps, holder);
  }
}

/** Sends a seat's current holder the open requests for which she has no link at her address. Idempotent. */
export async function askHolder(deps: NotifyNewHolderDeps, holder: SeatHolder): Promise<void> {
  const unasked = await mapInBatches(await loadUnsignedDecisions(deps, holder.role), async (decision) =>
    (await needsSigningRequest(deps, decision, holder)) ? [decision] : [],
  );
  await requestSignatures(deps, unasked.flat(), holder.person);
  await forwardOpenRequests(deps, holder.role, holder.person);
}

/** A decision that has reached another signer stays with that one, unless this holder stands in. */
async function needsSigningRequest(deps: NotifyNewHolderDeps, decision: Decision, holder: SeatHolder) {
  const links = await deps.links.listUnrevoked(decision.id, "sign");
  const hasLink = ({ person }: SeatHolder) => hasLinkAtAddress(person, links);
  if (hasLink(holder) || (await hasBlockedAwardee(deps, decision))) return false;
  if (holder.role.isStandIn) return true;
  const [{ eligible }, mails] = await Promise.all([
    loadEligibleSigners(deps, decision),
    deps.mailRecords.listBySubject(decision.id),
  ]);
  const askedIds = eligible.filter(hasLink).map(({ person }) => person.id);
  return !mails.some(
    ({ kind, personId, state }) => kind === "sign-asked" && state !== "bounced" && askedIds.includes(personId),
  );
}
