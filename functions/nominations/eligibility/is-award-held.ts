import type { Deps } from "#functions/ports/deps.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardScope, buildAwardClaim, holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { findAwardInScope, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import type { HeldAward } from "./duplicates.rules.ts";

/** Finds the award that a draft's nominee has already, through another dossier or on record. */
export async function findHeldAward(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  { nomination, season, owner }: Pick<DossierRecord, "nomination" | "owner" | "season">,
  { readsRecords = true } = {},
): Promise<HeldAward | undefined> {
  const { state, award, nominee } = nomination;
  if (state !== "draft" || !season || !owner) return undefined;
  const claim = buildAwardClaim(nomination, season, owner);
  const [holder, records] = await Promise.all([
    nominations.findClaimHolder(claim),
    !readsRecords || awardScope(award, season) === "season" ? [] : registry.listPastAwards(nominee.organisationId),
  ]);
  if (holder && claim.isRival(holder) && holdsAward(holder, award) && awardStanding(holder).state === "held")
    return {
      citation: holder.decisionNumber,
      href: holder.ownerId === nomination.ownerId ? routes.nomination(holder.id) : undefined,
    };
  const own = selectOwnAwards(nominee, records, [owner.name, ...(owner.calledBefore ?? [])]);
  const record = findAwardInScope(award, season, own);
  const href = record?.dossier
    ? routes.nomination(record.dossier.id)
    : record?.entry && routes.earlierAward(record.entry.id);
  return record && { citation: record.citation, href };
}

export const isAwardHeld = async (...input: Parameters<typeof findHeldAward>): Promise<boolean> =>
  (await findHeldAward(...input)) !== undefined;
