import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { isOfferedTo } from "#schemas/rules/provincial.rules.ts";

type OfferDeps = Pick<Deps, "clock" | "registry">;

/** Pairs each organisation with the alliance that is responsible for it. */
export const placeOwners = (deps: OfferDeps, owners: readonly Organisation[]) =>
  mapInBatches(owners, async (owner) => ({
    ...owner,
    allianceId: (await findResponsibleAlliance(deps, owner))?.allianceId,
  }));

export function offersAward(season: Season, award: AwardCode): boolean {
  return season.awards.includes(award) && !season.removed;
}

/** Returns those of a user's organisations to which an award is offered. Throws `NotFound` if none. */
export async function requireOfferedOwners(
  deps: OfferDeps,
  { season, award }: { readonly season: Season; readonly award: AwardCode },
  owners: readonly Organisation[],
): Promise<readonly Organisation[]> {
  if (season.allianceId === undefined && isNationalAward(award)) return owners;
  const offered = (await placeOwners(deps, owners)).filter((one) => isOfferedTo(season, award, one));
  if (offered.length === 0) throw new NotFound(`The requested season was not found or does not offer award ${award}`);
  return offered;
}
