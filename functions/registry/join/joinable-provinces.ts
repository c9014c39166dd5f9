import type { SiteContact } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { compareNames } from "#schemas/values/name-order.ts";

/** Lists the provinces whose alliance can confirm join requests in this system. */
export async function listJoinableProvinces(
  { registry, clock }: Pick<Deps, "clock" | "registry">,
  { ownAlliance }: SiteContact,
): Promise<readonly string[]> {
  const today = toLocalDate(clock.now());
  const provinces = (await registry.listAlliances())
    .filter((alliance) => isInForce(alliance, today))
    .map(({ province }) => province)
    .toSorted(compareNames);
  // After a merger, the system may serve a province that no longer exists.
  return ownAlliance && provinces.includes(ownAlliance.province) ? [ownAlliance.province] : provinces;
}
