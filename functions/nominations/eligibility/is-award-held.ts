import type { Deps } from "#functions/ports/deps.ts";
import { awardScope, buildAwardClaim, holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { findAwardInScope, selectOwnAwards } from "#schemas/rules/same-award.rules.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";

/** Whether a draft's nominee has its award already, through another dossier or on record. */
export async function isAwardHeld(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  { nomination, season, owner }: Pick<DossierRecord, "nomination" | "owner" | "season">,
  { readsRecords = true } = {},
): Promise<boolean> {
  const { state, award, nominee } = nomination;
  if (state !== "draft" || !season || !owner) return false;
  const claim = buildAwardClaim(nomination, season, owner);
  const [holder, records] = await Promise.all([
    nominations.findClaimHolder(claim),
    !readsRecords || awardScope(award, season) === "season" ? [] : registry.listPastAwards(nominee.organisationId),
  ]);
  if (holder && claim.isRival(holder) && holdsAward(holder, award) && awardStanding(holder).state === "held")
    return true;
  const own = selectOwnAwards(nominee, records, [owner.name, ...(owner.calledBefore ?? [])]);
  return findAwardInScope(award, season, own) !== undefined;
}
